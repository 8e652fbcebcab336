package io.gossip.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.PlaywrightException;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ReducedMotion;
import com.microsoft.playwright.options.ScreenshotAnimations;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The page in a browser that reaches its own server and nothing else; complaints are kept. */
final class Dashboard implements AutoCloseable {
  private static final Path SCREENSHOTS = Path.of("target/screenshots");
  private static final int PHONE = 360;
  private static final String AXE = axe();

  final Page page;
  private final String url;
  private final String ownerUrl;
  private final BrowserContext context;
  private final List<String> complaints = new ArrayList<>();
  private final List<String> strangers = new ArrayList<>();

  /** The browser has the token that the site's client has. */
  Dashboard(SystemChromium chromium, Site site) {
    this(chromium, site.verticle.url(), site.verticle.ownerUrl());
    keeps(site.token());
  }

  /** At an address of its own, whose certificate nobody knows. */
  Dashboard(SystemChromium chromium, String url) {
    this(chromium, url, url);
  }

  private Dashboard(SystemChromium chromium, String url, String ownerUrl) {
    this.url = url;
    this.ownerUrl = ownerUrl;
    context =
        chromium
            .browser()
            .newContext(
                new Browser.NewContextOptions()
                    .setViewportSize(1280, 900)
                    .setLocale("en-GB")
                    // Without a GPU, the pulsing connection indicator keeps a core busy.
                    .setReducedMotion(ReducedMotion.REDUCE)
                    .setIgnoreHTTPSErrors(url.startsWith("https")));
    page = context.newPage();
    page.route(
        asked -> !asked.startsWith(url + "/") && !asked.startsWith("file:"),
        route -> {
          strangers.add(route.request().url());
          route.abort();
        });
    page.onConsoleMessage(
        message -> {
          if (!message.type().equals("log")) {
            complaints.add(message.text());
          }
        });
    page.onPageError(complaints::add);
  }

  /** Gives the browser a token, as an earlier visit would have. */
  Dashboard keeps(String token) {
    keep(context, token);
    return this;
  }

  static void keep(BrowserContext context, String token) {
    context.addInitScript(
        "if (location.host && !localStorage['gossip-token']) localStorage['gossip-token'] = '%s'"
            .formatted(token));
  }

  /** Fails on whatever hinders people with assistive technology, as axe finds it. */
  void isAccessible() {
    assertEquals(List.of(), hindrances(), page.url());
  }

  /** The same at desktop and phone width, in both color schemes. */
  void isAccessibleInEveryLayout() {
    for (int width : List.of(390, 1280)) {
      page.setViewportSize(width, 900);
      for (ColorScheme scheme : List.of(ColorScheme.DARK, ColorScheme.LIGHT)) {
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
        assertEquals(List.of(), hindrances(), page.url() + " at " + width + " px, " + scheme);
      }
    }
  }

  /** What axe finds. */
  List<?> hindrances() {
    page.evaluate(AXE);
    return (List<?>)
        page.evaluate(
            // Colours on their way from one to another have no contrast of their own.
            "async () => { await Promise.allSettled(document.getAnimations()"
                + ".filter(each => each instanceof CSSTransition).map(each => each.finished));"
                + " const found = await axe.run();"
                + " return found.violations"
                + ".map(rule => rule.id + ': ' + rule.nodes.map(node => node.html).join(' '))"
                + ".concat(found.passes.length ? [] : ['nothing was looked at']); }");
  }

  /** What the browser's console has said since the last call. */
  List<String> complaints() {
    List<String> since = List.copyOf(complaints);
    complaints.clear();
    return since;
  }

  Dashboard at(String query) {
    return open(url + "/" + query);
  }

  /** Chromium aborts its requests when another test adds a network interface to this host. */
  private Dashboard open(String address) {
    try {
      page.navigate(address);
    } catch (PlaywrightException e) {
      if (!e.getMessage().contains("ERR_NETWORK_CHANGED")) {
        throw e;
      }
      page.navigate(address);
    }
    return this;
  }

  /** By the link that the peer's start prints for the user who runs it. */
  Dashboard asOwner() {
    return open(ownerUrl);
  }

  /** The file that the prompt's command prints, in a container or not. */
  Path tokenFile() {
    return Path.of(find("form .command").textContent().replaceFirst("^(\\w+ exec .+ )?cat ", ""));
  }

  /** Answers the prompt with the content of the file that it names. */
  void entersOwnerToken() throws IOException {
    Path file = tokenFile();
    find("#field-token").fill(Files.readString(file).strip());
    page.keyboard().press("Enter");
  }

  /** The browser notes each answer that is a failure; this text is no complaint. */
  Dashboard expects(String text) {
    page.onConsoleMessage(message -> complaints.removeIf(noted -> noted.contains(text)));
    return this;
  }

  /** Responds in place of the member that the request names. */
  static void respond(Route route, String body) {
    String member = "x-gossip-member";
    route.fulfill(
        new Route.FulfillOptions()
            .setHeaders(Map.of(member, route.request().headers().get(member)))
            .setBody(body));
  }

  Locator find(String selector) {
    return page.locator(selector);
  }

  Locator find(String selector, String text) {
    return page.locator(selector, new Page.LocatorOptions().setHasText(text));
  }

  /**
   * Fails if the page scrolls sideways at desktop or phone width. Saves pictures with {@code
   * -Dscreenshots}.
   */
  void shots(String name) {
    shots(name, true);
  }

  /** The same of what the window shows, such as a dialog over the page. */
  void shotsOfWindow(String name) {
    shots(name, false);
  }

  private void shots(String name, boolean fullPage) {
    // A picture of the whole page is taken without scrolling: what is below is drawn all the same.
    page.evaluate(
        "document.styleSheets[0].insertRule('.event {content-visibility: visible !important}')");
    for (int width : List.of(1280, PHONE)) {
      page.setViewportSize(width, width == PHONE ? 740 : 900);
      assertEquals(width, page.evaluate("document.documentElement.scrollWidth"), name);
      if (!Boolean.getBoolean("screenshots")) {
        continue;
      }
      for (ColorScheme scheme : List.of(ColorScheme.LIGHT, ColorScheme.DARK)) {
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
        String file = name + (width == PHONE ? "-phone-" : "-") + scheme;
        Path path = SCREENSHOTS.resolve(file.toLowerCase(Locale.ROOT) + ".png");
        page.screenshot(
            new Page.ScreenshotOptions()
                .setPath(path)
                .setFullPage(fullPage)
                .setAnimations(ScreenshotAnimations.DISABLED));
        assertTrue(path.toFile().length() > 0, name);
      }
    }
    page.setViewportSize(1280, 900);
    page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.LIGHT));
  }

  /** Ends the look; fails if the page complained or asked anybody but its server. */
  @Override
  public void close() {
    // Playwright throws if it handles an intercepted request while the context closes.
    context.pages().forEach(Page::unrouteAll);
    context.close();
    assertEquals(List.of(), complaints, "the browser's console");
    assertEquals(List.of(), strangers, "asked of others");
  }

  private static String axe() {
    try (InputStream script = Dashboard.class.getResourceAsStream("/axe.min.js")) {
      return new String(script.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
