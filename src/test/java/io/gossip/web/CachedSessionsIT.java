package io.gossip.web;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Response;
import io.gossip.shareddata.sessions.SiteCluster;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An application's login in a real browser, behind an nginx that even caches cookies. */
@Timeout(180)
class CachedSessionsIT extends InTheBrowser {
  private static final String ASSET = "/own/asset?cache&put=seen&value=asset";

  @TempDir private Path folder;
  private SiteCluster site;

  @AfterEach
  void stop() throws InterruptedException {
    site.stop();
  }

  private String server(String members) {
    return """
      proxy_cache_path %s keys_zone=site:1m;
      upstream members { %s }
      server {
        listen PORT;
        location / {
          proxy_pass http://members;
          proxy_cache site;
          proxy_ignore_headers Set-Cookie;
          add_header X-Cache $upstream_cache_status;
        }
      }"""
        .formatted(folder.resolve("cache"), members);
  }

  @Test
  void aCachedResponseLogsNobodyElseIn() throws Exception {
    site = new SiteCluster(SiteCluster.Store.RAFT, folder);
    site.start(false);
    String members =
        site.ports().stream().map(port -> "server 127.0.0.1:" + port + ";").collect(joining(" "));
    try (Nginx nginx = new Nginx(folder, server(members));
        BrowserContext first = chromium.browser().newContext();
        BrowserContext second = chromium.browser().newContext()) {
      String root = "http://127.0.0.1:" + nginx.port;
      Page user = first.newPage();
      Page stranger = second.newPage();

      user.navigate(root + "/own/?put=cart&value=tea");
      user.navigate(root + "/own/login?user=ada");
      assertThat(user.navigate(root + ASSET).headerValue("X-Cache")).isEqualTo("MISS");
      user.evaluate("Promise.all([1, 2, 3, 4, 5, 6].map(n => fetch(`/own/?put=k${n}&value=v`)))");
      JsonObject own = json(user.navigate(root + "/own/"));
      assertThat(own.getString("user")).isEqualTo("ada");
      assertThat(own.getJsonObject("values").fieldNames())
          .contains("cart", "seen", "k1", "k2", "k3", "k4", "k5", "k6");

      assertThat(stranger.navigate(root + ASSET).headerValue("X-Cache")).isEqualTo("HIT");
      JsonObject other = json(stranger.navigate(root + "/own/"));
      assertThat(other.getString("user")).isNull();
      assertThat(other.getJsonObject("values")).isEmpty();

      user.navigate(root + "/own/?logout");
      assertThat(json(user.navigate(root + "/own/")).getString("user")).isNull();
    }
  }

  private static JsonObject json(Response response) {
    return new JsonObject(response.text());
  }
}
