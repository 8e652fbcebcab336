package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.options.Cookie;
import io.gossip.WrittenPage;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.web.auth.PasswordHash;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The dashboard behind a real nginx, in a real browser. */
@Timeout(120)
class NginxIT extends InTheBrowser {
  private static final String JSON = "application/json";

  @TempDir private Path folder;
  private final Vertx vertx = Vertx.vertx();
  private final BlockingQueue<String> audit = new LinkedBlockingQueue<>();
  private FakePeer peer;

  @BeforeEach
  void open() {
    peer =
        new FakePeer(vertx, "gossip", "r1")
            .with(
                FakePeer.member("api-1", 1, MemberState.ALIVE, 400),
                FakePeer.member("api-2", 2, MemberState.ALIVE, 300));
  }

  @AfterEach
  void close() throws Exception {
    vertx.close().await(10, TimeUnit.SECONDS);
  }

  private Site site(WebOptions options) throws Exception {
    return new Site(vertx, options.setPort(0), audit::add);
  }

  /** The first block of the manual's page that matches. */
  private static String ofTheManual(String block) throws Exception {
    Matcher found =
        Pattern.compile("(?ms)^----\\n(" + block + ".*?)^----$")
            .matcher(Files.readString(WrittenPage.file("security")));
    assertTrue(found.find(), block);
    return found.group(1);
  }

  private static String replaced(String text, String... pairs) {
    String result = text;
    for (int i = 0; i < pairs.length; i += 2) {
      assertTrue(result.contains(pairs[i]), pairs[i]);
      result = result.replace(pairs[i], pairs[i + 1]);
    }
    return result;
  }

  @Test
  void theManualsConfigurationWorksWithTlsASubPathAndLogin() throws Exception {
    Path users = folder.resolve("users");
    Files.writeString(users, "ada:" + PasswordHash.of("lovelace", 10_000) + "\n");
    JsonObject agent = new JsonObject(ofTheManual("\\{\"web\": \"127.0.0.1:8080\""));
    WebOptions options =
        new WebOptions(agent.getJsonObject("webOptions"))
            .setActions(agent.getString("webActions"))
            .setUsers(users.toString());
    Site site = site(options);
    TestCertificate tls = TestCertificate.in(folder, "tls");
    String server =
        replaced(
            ofTheManual("server \\{"),
            "listen 443 ssl",
            "listen PORT ssl",
            "/etc/gossip/tls.crt",
            tls.certificate().toString(),
            "/etc/gossip/tls.key",
            tls.key().toString(),
            "http://127.0.0.1:8080/",
            site.verticle.url() + "/");
    try (Nginx nginx = new Nginx(folder, server);
        Dashboard look = new Dashboard(chromium, "https://127.0.0.1:" + nginx.port + "/gossip")) {
      look.expects("status of 401").at("");
      assertThat(look.find(".entrance #field-user")).isFocused();
      look.find("#field-user").fill("ada");
      look.find("#field-password").fill("lovelace");
      look.page.keyboard().press("Enter");
      assertThat(look.find(".picture [data-member]")).hasCount(2);
      assertTrue(audit.take().startsWith("user=ada from=127.0.0.1 action=login"));
      Cookie session = look.page.context().cookies().get(0);
      assertTrue(session.secure && session.httpOnly, session.name);
      peer.happens(
          MemberEventType.JOIN, FakePeer.member("store-3", 3, MemberState.ALIVE, 0), "news");
      assertThat(look.find(".picture [data-member]")).hasCount(3); // the live stream is proxied
      look.find(".actions-button").click();
      look.find(".actions .do", "Leave the cluster").click();
      look.find("dialog .go").click();
      assertThat(look.find(".result")).containsText("api-1 has left the cluster.");
      assertEquals(List.of("leave"), peer.commands());
      look.at("?page=history");
      assertThat(look.find(".history")).containsText("made this peer leave the cluster");
      look.find("nav a", "Members").click();
      assertThat(look.find("tr.row")).hasCount(3);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "proxy_set_header Host $host;"})
  void aLoginOverHttpsNeedsNoForwardedHost(String header) throws Exception {
    Path users = folder.resolve("users");
    Files.writeString(users, "ada:" + PasswordHash.of("lovelace", 10_000) + "\n");
    Site site =
        site(new WebOptions().setActions("on").setReading("login").setUsers(users.toString()));
    TestCertificate tls = TestCertificate.in(folder, "tls");
    String server =
        "server { listen PORT ssl; ssl_certificate %s; ssl_certificate_key %s; location / { proxy_pass %s; %s } }"
            .formatted(tls.certificate(), tls.key(), site.verticle.url(), header);
    try (Nginx nginx = new Nginx(folder, server);
        Dashboard look = new Dashboard(chromium, "https://127.0.0.1:" + nginx.port)) {
      look.expects("status of 401").at("");
      look.find("#field-user").fill("ada");
      look.find("#field-password").fill("lovelace");
      look.page.keyboard().press("Enter");
      assertThat(look.find(".picture [data-member]")).hasCount(2);
    }
  }

  /** With only proxy_pass, every client appears to the peer to be local. */
  @Test
  void readingAndActionsAreRefusedBehindABareProxy() throws Exception {
    Site site = site(new WebOptions());
    String bare = "server { listen PORT; location / { proxy_pass " + site.verticle.url() + "; } }";
    try (Nginx nginx = new Nginx(folder, bare)) {
      for (String path : List.of("members", "keys", "audit")) {
        assertTrue(detail(nginx, path, null).startsWith("This requires the owner token"), path);
      }
      assertTrue(detail(nginx, "leave", "{}").startsWith("This requires the owner token"));
      assertEquals(List.of(), peer.commands());
    }
  }

  /** These settings are the default since nginx 1.29.7. */
  @Test
  void aMountedDashboardAdmitsOnlyTheOwnerBehindAProxyWithoutHeaders() throws Exception {
    HostApplication application = new HostApplication(vertx);
    application.start(new WebOptions(), HttpVersion.HTTP_1_1, application::commonHandlers);
    String server =
        "server { listen PORT; proxy_http_version 1.1; proxy_set_header Connection '';"
            + (" location / { proxy_pass http://127.0.0.1:" + application.port() + "; } }");
    try (Nginx nginx = new Nginx(folder, server);
        Dashboard look = new Dashboard(chromium, "http://127.0.0.1:" + nginx.port)) {
      look.expects("status of 401").at("gossip/");
      assertThat(look.find(".entrance h2")).hasText("Owner token required");
      assertEquals(
          401, look.page.evaluate("fetch('api/v1/leave', {method: 'POST'}).then(r => r.status)"));
      look.at("gossip#token=" + application.dashboard().ownerToken().orElseThrow());
      assertThat(look.find(".picture [data-member]")).hasCount(2);
      peer.happens(MemberEventType.JOIN, FakePeer.member("db", 3, MemberState.ALIVE, 0), "news");
      assertThat(look.find(".picture [data-member]")).hasCount(3);
      look.find(".actions-button").click();
      look.find(".actions .do", "Leave the cluster").click();
      look.find("dialog .go").click();
      assertThat(look.find(".result")).containsText("api-1 has left the cluster.");
      assertEquals(List.of("leave"), peer.commands());
      look.at("gossip/?page=history");
      assertThat(look.find(".history")).containsText("made this peer leave the cluster");
    }
  }

  @Test
  void aStrippedPrefixNeedsNoSlashAndAnActionAsksForTheToken() throws Exception {
    Site site = site(new WebOptions().setReading("open"));
    String server =
        "server { listen PORT; location /ingress { rewrite ^/ingress(/|$)(.*) /$2 break;"
            + (" proxy_pass " + site.verticle.url() + "; } }");
    try (Nginx nginx = new Nginx(folder, server);
        Dashboard look = new Dashboard(chromium, "http://127.0.0.1:" + nginx.port)) {
      expectEarlyPreloads(look);
      for (String path : List.of("ingress/", "ingress")) {
        assertThat(look.at(path + "?page=members").find("tr.row")).hasCount(2);
      }
      look.find(".actions-button").click();
      assertThat(look.find(".permit")).containsText("Actions require the owner token.");
      look.find(".actions .do", "Leave the cluster").click();
      look.entersOwnerToken();
      look.find("dialog .go", "Leave").click();
      assertThat(look.find(".result")).containsText("api-1 has left the cluster.");
      assertTrue(audit.take().startsWith("user=owner from=127.0.0.1 action=leave"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/gossip", "/ops/gossip", "/wrong", "/ops,/gossip", "/ops /gossip"})
  void thePageLoadsBehindTwoStrippingProxies(String prefixHeaders) throws Exception {
    Site site = site(new WebOptions());
    try (Nginx inner = stripping("gossip", site.verticle.url(), prefixHeaders);
        Nginx outer = stripping("ops", url(inner), "");
        Dashboard look = new Dashboard(chromium, url(outer)).keeps(site.token())) {
      for (String page : List.of("ops/gossip/", "ops/gossip/index.html")) {
        assertThat(look.at(page + "?page=members").find("tr.row")).hasCount(2);
      }
      expectEarlyPreloads(look);
      assertThat(look.at("ops/gossip?page=members").find("tr.row")).hasCount(2);
      assertThat(look.page).hasURL(url(outer) + "/ops/gossip/?page=members");
      assertEquals(true, look.page.evaluate("document.styleSheets[0].cssRules.length > 0"));
    }
  }

  /** The second proxy either strips its prefix, or replaces it with the mount point. */
  @ParameterizedTest
  @CsvSource({"'', ops/app/gossip", "/gossip, ops/app"})
  void theOwnersLinkOpensAMountedDashboardBehindTwoProxies(String target, String page)
      throws Exception {
    HostApplication application = new HostApplication(vertx);
    application.start(new WebOptions(), HttpVersion.HTTP_1_1, application::commonHandlers);
    try (Nginx inner = stripping("app", "http://127.0.0.1:" + application.port() + target, "/app");
        Nginx outer = stripping("ops", url(inner), "/ops");
        Dashboard look = new Dashboard(chromium, url(outer))) {
      expectEarlyPreloads(look);
      look.expects("status of 401");
      look.at(page + "#token=" + application.dashboard().ownerToken().orElseThrow());
      assertThat(look.find(".picture [data-member]")).hasCount(2);
      peer.happens(MemberEventType.JOIN, FakePeer.member("db", 3, MemberState.ALIVE, 0), "news");
      assertThat(look.find(".picture [data-member]")).hasCount(3);
      assertThat(look.at(page + "/?page=members").find("tr.row")).hasCount(3);
    }
  }

  /**
   * Forwards both {@code /name} and {@code /name/} to {@code target/}, with one header per word.
   */
  private Nginx stripping(String name, String target, String prefixHeaders) throws Exception {
    String headers =
        Stream.of(prefixHeaders.split(" ", -1))
            .map("proxy_set_header X-Forwarded-Prefix '%s';"::formatted)
            .collect(Collectors.joining(" "));
    return new Nginx(
        Files.createDirectory(folder.resolve(name)),
        """
        server {
          listen PORT;
          proxy_buffering off;
          %s
          location ~ ^/%s(/|$)(.*) { proxy_pass %s/$2$is_args$args; }
          location / { return 404; }
        }
        """
            .formatted(headers, name, target));
  }

  private static String url(Nginx nginx) {
    return "http://127.0.0.1:" + nginx.port;
  }

  /** The browser may preload files from the parent path before the page has added its slash. */
  private static void expectEarlyPreloads(Dashboard look) {
    look.expects("status of 404").expects("was preloaded");
  }

  @Test
  void theManualIsFoundBelowThePathOfAProxy() throws Exception {
    String below =
        "server { listen PORT; location /gossip/ { proxy_pass "
            + site(new WebOptions()).verticle.url()
            + "/; } }";
    try (Nginx nginx = new Nginx(folder, below)) {
      URI asked = URI.create("http://127.0.0.1:" + nginx.port + "/gossip/docs");
      String location =
          HttpClient.newHttpClient()
              .send(HttpRequest.newBuilder(asked).build(), HttpResponse.BodyHandlers.discarding())
              .headers()
              .firstValue("location")
              .orElseThrow();
      assertEquals("/gossip/docs/", asked.resolve(location).getPath());
    }
  }

  private static String detail(Nginx nginx, String path, String body) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + nginx.port + "/api/v1/" + path);
    HttpRequest.Builder request = HttpRequest.newBuilder(uri).header("content-type", JSON);
    if (body != null) {
      request.POST(HttpRequest.BodyPublishers.ofString(body));
    }
    HttpResponse<String> answer =
        HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
    assertEquals(401, answer.statusCode(), answer.body());
    return new JsonObject(answer.body()).getString("detail");
  }
}
