package io.gossip.web;

import io.gossip.isolation.JsonFormat;
import io.gossip.isolation.Workers;
import io.gossip.web.http.Asset;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The files of the dashboard, each kept in memory from its first request on (about 250 KB for the
 * page). All stand in our own jar, those of others (Vue, Pico) too: the build unpacks them there.
 * So they are found however we are packaged.
 */
final class PageAssets {
  private static final String FOLDER = "/io/gossip/web/page/";
  private static final List<String> FILES =
      List.of(Asset.INDEX, Asset.SCRIPT, Asset.STYLE, Asset.ICON, Asset.VUE);

  private PageAssets() {}

  /** Serves them. Each is read and compressed when it is first asked for. */
  static void mount(Vertx vertx, Router router, boolean mounted) {
    for (String file : FILES) {
      Handler<RoutingContext> asset = kept(vertx, () -> Asset.of(file, bytes(FOLDER + file)));
      router.get("/" + file).handler(asset);
      if (file.equals(Asset.INDEX)) {
        router.get("/").handler(asset);
      }
    }
    for (String api : List.of("/api/v1", "/api")) {
      router.get(api + OpenApi.PATH).handler(kept(vertx, () -> description(api, mounted)));
    }
  }

  private static Handler<RoutingContext> kept(Vertx vertx, Callable<Asset> reading) {
    AtomicReference<@Nullable Future<Asset>> asset = new AtomicReference<>();
    return rc -> {
      Future<Asset> known = asset.get();
      if (known == null || known.failed()) {
        known = Workers.FILES.run(vertx, reading);
        asset.set(known);
      }
      known.onSuccess(read -> read.handle(rc)).onFailure(rc::fail);
    };
  }

  private static Asset description(String api, boolean mounted) throws IOException {
    JsonObject document = OpenApi.load();
    if (mounted) {
      // The server URL defaults to the application's root; this one is relative to the document.
      String mountPoint = api.substring(1).replaceAll("[^/]+", "..");
      document.put("servers", JsonArray.of(JsonObject.of("url", mountPoint)));
    }
    return Asset.of(OpenApi.PATH, JsonFormat.indented(document).getBytes(StandardCharsets.UTF_8));
  }

  private static byte[] bytes(String resource) throws IOException {
    try (InputStream in = PageAssets.class.getResourceAsStream(resource)) {
      if (in == null) {
        throw new IllegalStateException(
            "the vertx-gossip build is incomplete: missing resource " + resource);
      }
      return in.readAllBytes();
    }
  }
}
