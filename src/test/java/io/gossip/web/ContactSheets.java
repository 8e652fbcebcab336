package io.gossip.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ScreenshotAnimations;
import com.microsoft.playwright.options.ScreenshotType;
import io.gossip.web.auth.PasswordHash;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes screenshots of every page and dialog at four widths and five cluster sizes, healthy and
 * with failures. The first and the last state are also taken in dark mode. The build does not run
 * this class. Run it by name, and inspect {@code target/screenshots/all}:
 *
 * <pre>./mvnw test-compile failsafe:integration-test failsafe:verify -Dit.test=ContactSheets</pre>
 *
 * <p>{@code -Dsheets.members=5,60} selects sizes, and {@code -Dsheets.pages=map,wall} pages. After
 * all screenshots are taken, it fails if a page scrolls horizontally, clips text, logs a console
 * error or violates an accessibility rule.
 */
class ContactSheets extends InTheBrowser {
  private static final Path FOLDER = Path.of("target/screenshots/all");

  /** The largest cluster that axe checks. With more members, some pages take a minute. */
  private static final int SMALL = 5;

  private static final int PATIENCE_MILLIS = 120_000;

  /** By width of the window: its usual height, and a larger one that shows more of a page. */
  private static final Map<Integer, int[]> WINDOWS =
      new TreeMap<>(
          Map.of(
              360, new int[] {740, 1480},
              768, new int[] {1024, 1024},
              1280, new int[] {800, 960},
              1920, new int[] {1080, 1080}));

  /** The URL of each page, and a selector that matches once it is rendered. */
  private static final Map<String, List<String>> PAGES = new LinkedHashMap<>();

  static {
    PAGES.put("overview", List.of("", ".health .verdict"));
    PAGES.put("members", List.of("?page=members", "tr.row"));
    PAGES.put("tiles", List.of("?page=members&view=tiles", ".tile"));
    PAGES.put("shared", List.of("?page=members&view=shared", ".everyone tr"));
    PAGES.put("map", List.of("?page=map", ".spot"));
    PAGES.put(
        "near", List.of("?page=map&by=~rtt", ".space .spot, .map .empty:not(:text('Asking'))"));
    PAGES.put("latency", List.of("?page=latency", ".matrix td[title], main .empty"));
    PAGES.put("views", List.of("?page=views", ".views .verdict"));
    PAGES.put("events", List.of("?page=events", ".events .event, .events .empty"));
    PAGES.put("history", List.of("?page=history", ".summary"));
    PAGES.put("metrics", List.of("?page=charts", ".chart .line"));
    PAGES.put(
        "member",
        List.of("?member=NAME", ".member .steps-of-one, .member .empty:not(:text('Asking'))"));
    PAGES.put("past", List.of("?at=MOMENT", ".machine .moment"));
    PAGES.put("actions", List.of("#actions", ".of-actions .over .group"));
    PAGES.put("wall", List.of("?page=wall", ".wall .verdict"));
  }

  /** Finds text that overflows its box, or is clipped without an ellipsis. */
  private static final String CUT =
      """
      () => {
        const found = new Set();
        if (document.documentElement.scrollWidth > innerWidth) {
          found.add(`the page is ${document.documentElement.scrollWidth} px wide`);
        }
        for (const box of document.querySelectorAll("body *")) {
          const look = getComputedStyle(box);
          const apart = [...box.children].every(child => getComputedStyle(child).position === "absolute");
          if (!box.innerText?.trim() || look.display === "inline" || look.clipPath !== "none"
              || !box.checkVisibility() || box.closest(".unseen, svg, [aria-hidden=true]")) continue;
          const wide = box.scrollWidth > box.clientWidth + 1 && !apart;
          const high = box.scrollHeight > box.clientHeight + 3 && ["hidden", "clip"].includes(look.overflowY);
          const told = `${box.tagName.toLowerCase()}.${box.className} "${box.innerText.slice(0, 40)}"`;
          if (wide && look.overflowX === "visible" && box.clientWidth) found.add(`sticks out: ${told}`);
          if (wide && ["hidden", "clip"].includes(look.overflowX) && look.textOverflow !== "ellipsis") found.add(`cut: ${told}`);
          if (high) found.add(`cut below: ${told}`);
        }
        return [...found].slice(0, 8);
      }\
      """;

  @TempDir private Path folder;
  private final Vertx vertx = Vertx.vertx();
  private final Map<String, String> faults = new LinkedHashMap<>();

  @Test
  void capturesEveryPage() throws Exception {
    Files.createDirectories(FOLDER);
    try {
      for (String size : System.getProperty("sheets.members", "1,5,60,300,1000").split(",", -1)) {
        of(Integer.parseInt(size));
      }
      logins();
    } finally {
      vertx.close().await(20, TimeUnit.SECONDS);
    }
    faults.forEach((fault, where) -> System.out.println(where + ": " + fault));
    assertEquals(Map.of(), faults);
  }

  private void of(int size) throws Exception {
    TroubledGroup group = new TroubledGroup(vertx, size);
    Site site = Site.on(vertx, group.prefix()).following();
    try (Dashboard look = new Dashboard(chromium, site).asOwner()) {
      look.page.setDefaultTimeout(PATIENCE_MILLIS);
      look.page.route(
          Pattern.compile(".*/api/v1/samples.*"),
          route -> route.fulfill(new Route.FulfillOptions().setBody(ViewsIT.hour().encode())));
      for (String state : group.states()) {
        site.heard(group.comesTo(state));
        String wanted = System.getProperty("sheets.pages", String.join(",", PAGES.keySet()));
        List<String> names = Stream.of(wanted.split(",", -1)).filter(PAGES::containsKey).toList();
        String series = String.format(Locale.ROOT, "%04d-%s", size, state);
        for (String name : names) {
          String address =
              PAGES
                  .get(name)
                  .get(0)
                  .replace("NAME", group.concerned())
                  .replace("MOMENT", String.valueOf(System.currentTimeMillis() - 90_000));
          open(look, address, PAGES.get(name).get(1));
          takeAll(look, series, name, size <= SMALL);
        }
        sheets(series, names);
        if (size == SMALL && state.equals("failed")) {
          dialogs(look);
        }
      }
    }
    site.close();
  }

  /** Captures the dialog of each action, without confirming it. */
  private void dialogs(Dashboard look) throws IOException {
    List<String> names = new ArrayList<>();
    String actions = ".actions .do:enabled";
    open(look, "#actions", actions);
    int count = look.find(actions).count();
    for (int i = 0; i < count; i++) {
      open(look, "#actions", actions);
      Locator action = look.find(actions).nth(i);
      names.add(action.textContent().toLowerCase(Locale.ROOT).replaceAll("[^a-z]+", "-"));
      action.click();
      look.find("dialog[open] h2").waitFor();
      takeAll(look, "dialogs", names.get(i), true);
    }
    sheets("dialogs", names);
  }

  private static void open(Dashboard look, String address, String shown) {
    look.page.setViewportSize(1280, 800);
    look.at(address.startsWith("#") ? "" : address);
    if (address.startsWith("#")) {
      look.find(".actions-button").click();
    }
    look.find(shown).first().waitFor();
  }

  /** Captures the login page of a dashboard that requires a login for reading. */
  private void logins() throws Exception {
    Path users = folder.resolve("users");
    Files.writeString(users, "ada:" + PasswordHash.of("lovelace", 10_000));
    WebOptions options =
        new WebOptions().setPort(0).setActions("on").setReading("login").setUsers(users.toString());
    Site site = new Site(vertx, options);
    try (Dashboard look = new Dashboard(chromium, site).expects("status of 401")) {
      open(look, "", ".page button");
      takeAll(look, "login", "login", true);
      sheets("login", List.of("login"));
    }
    site.close();
  }

  private void takeAll(Dashboard look, String series, String name, boolean small) {
    for (Map.Entry<Integer, int[]> window : WINDOWS.entrySet()) {
      int width = window.getKey();
      boolean asOnTheScreen = series.equals("dialogs") || List.of("wall", "actions").contains(name);
      look.page.setViewportSize(width, window.getValue()[asOnTheScreen ? 0 : 1]);
      for (ColorScheme scheme : schemes(series)) {
        look.page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
        look.page.evaluate("new Promise(done => requestAnimationFrame(() => setTimeout(done)))");
        look.page.screenshot(
            new Page.ScreenshotOptions()
                .setPath(picture(series, width, scheme, name))
                .setType(ScreenshotType.JPEG)
                // Finishing the wall's animation would mark its data as stale.
                .setAnimations(
                    name.equals("wall")
                        ? ScreenshotAnimations.ALLOW
                        : ScreenshotAnimations.DISABLED));
        List<Object> found = new ArrayList<>();
        if (scheme == ColorScheme.LIGHT) {
          found.addAll((List<?>) look.page.evaluate(CUT));
        }
        if (small && width == (scheme == ColorScheme.LIGHT ? 360 : 1280)) {
          found.addAll(look.hindrances());
        }
        found.addAll(look.complaints());
        String where = series + " " + name + " " + width + " " + scheme;
        found.forEach(fault -> faults.putIfAbsent(name + " " + fault, where));
      }
    }
  }

  /** Adds dark mode, except for the two intermediate states. */
  private static List<ColorScheme> schemes(String series) {
    return series.matches(".*(failed|zones)")
        ? List.of(ColorScheme.LIGHT)
        : List.of(ColorScheme.LIGHT, ColorScheme.DARK);
  }

  private static Path picture(String series, int width, ColorScheme scheme, String name) {
    String file = series + "-" + width + "-" + scheme + "-" + name;
    return FOLDER.resolve(file.toLowerCase(Locale.ROOT) + (name.isEmpty() ? ".png" : ".jpg"));
  }

  /** Combines the screenshots in the browser, into one sheet for each width and color scheme. */
  private static void sheets(String series, List<String> names) throws IOException {
    try (Page page = chromium.browser().newPage()) {
      page.setDefaultTimeout(PATIENCE_MILLIS);
      for (int width : WINDOWS.keySet()) {
        for (ColorScheme scheme : schemes(series)) {
          StringBuilder html =
              new StringBuilder(
                  "<style>body{margin:4px;font:12px sans-serif;display:flex;flex-wrap:wrap;gap:6px;"
                      + "background:#777;color:#fff}figure{margin:0;width:"
                      + (width == 360 ? "216px" : "518px")
                      + "}img{width:100%;display:block}</style>");
          for (String name : names) {
            Path file = picture(series, width, scheme, name).getFileName();
            html.append("<figure>" + name + "<img src='" + file + "'></figure>");
          }
          Path sheet = FOLDER.resolve("sheet.html");
          Files.writeString(sheet, html);
          page.setViewportSize(1580, 600);
          page.navigate(sheet.toUri().toString());
          page.screenshot(
              new Page.ScreenshotOptions()
                  .setPath(picture("sheet-" + series, width, scheme, ""))
                  .setFullPage(true));
        }
      }
    }
  }
}
