package io.gossip.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Manual;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Links into the served manual lead to a page and to an anchor that exists. */
@Timeout(120)
class ManualAddressesIT {
  private final Vertx vertx = Vertx.vertx();
  private final HttpClient http =
      HttpClient.newBuilder().followRedirects(HttpClient.Redirect.NORMAL).build();
  private final Map<String, HttpResponse<String>> responses = new HashMap<>();
  private URI docs;

  /** Below a mount point, a redirect to an absolute path would fail. */
  @BeforeEach
  void mount() {
    Router router = Router.router(vertx);
    GossipDashboard.create(vertx, new WebOptions()).await().mount(router, "/gossip");
    int port =
        vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1").await().actualPort();
    docs = URI.create("http://127.0.0.1:" + port + "/gossip/docs/");
  }

  @AfterEach
  void close() {
    vertx.close().await();
  }

  @Test
  void eachAnchorThatAPageLinksToIsRendered() throws Exception {
    for (Path source : Manual.pages()) {
      URI page = docs.resolve(Manual.name(source) + ".html");
      String html = get(page).body();
      assertFalse(html.contains("xref:"), "Unrendered link in " + source);
      for (String link : find("href=\"([^\":]+)\"", html)) {
        assertExists(page.resolve(link), source.toString());
      }
    }
  }

  @Test
  void theLinksOfTheAlertsAndTheDashboardHaveATarget() throws Exception {
    for (String link :
        find(
            "(operate\\.html#[\\w-]+)",
            Files.readString(Path.of("deploy/prometheus/alerts.yml")))) {
      assertExists(docs.resolve(link), "alerts.yml");
    }
    String tabs =
        find("(?s)TABS = (.*?);", Files.readString(Path.of("src/main/page/filter.js"))).get(0);
    for (String page : find("key: \"(\\w*)\", label", tabs)) {
      assertExists(
          docs.resolve("dashboard.html#" + (page.isEmpty() ? "health" : page)), "the help link");
    }
  }

  private static List<String> find(String pattern, String text) {
    List<String> found =
        Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1)).toList();
    assertFalse(found.isEmpty(), pattern);
    return found;
  }

  private void assertExists(URI link, String origin) throws Exception {
    HttpResponse<String> response = get(link);
    String message = link + " from " + origin;
    assertEquals(200, response.statusCode(), message);
    assertTrue(
        link.getFragment() == null || response.body().contains(" id=\"" + link.getFragment() + '"'),
        message);
  }

  private HttpResponse<String> get(URI link) throws Exception {
    String path = link.getPath();
    if (!responses.containsKey(path)) {
      responses.put(
          path,
          http.send(
              HttpRequest.newBuilder(docs.resolve(path)).build(),
              HttpResponse.BodyHandlers.ofString()));
    }
    return responses.get(path);
  }
}
