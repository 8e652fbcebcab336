package io.gossip.cli.demo;

import io.gossip.config.input.Loopback;
import io.gossip.member.HostAndPort;
import io.gossip.web.WebOptions;
import io.gossip.web.WebVerticle;
import io.gossip.web.api.ExtraRoutes;
import io.gossip.web.http.Asset;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The demo's dashboard, which opens at its plain address because a demo has no secrets. Anyone can
 * read it. On loopback, its page also contains the owner token.
 */
public final class DemoPage implements ExtraRoutes {
  private static final String INDEX = "index.html";

  private final String page = readPage();
  private final @Nullable ExtraRoutes controls;
  private final boolean suppliesToken;

  private DemoPage(@Nullable ExtraRoutes controls, boolean suppliesToken) {
    this.controls = controls;
    this.suppliesToken = suppliesToken;
  }

  /**
   * Returns the verticle to deploy in this Vert.x instance.
   *
   * @param cluster {@code null} for a demo without controls
   */
  public static WebVerticle verticle(Vertx vertx, HostAndPort at, @Nullable DemoCluster cluster) {
    new DemoPage(cluster == null ? null : cluster.controls(), Loopback.is(at.host()))
        .register(vertx);
    return new WebVerticle(
        new WebOptions().setHost(at.host()).setPort(at.port()).setReading("open"));
  }

  @Override
  public void mount(
      Router router, UnaryOperator<Route> asAction, Runnable peerReplaced, String ownerToken) {
    String marks = suppliesToken ? meta("gossip-token", ownerToken) : "";
    if (controls != null) {
      controls.mount(router, asAction, peerReplaced, ownerToken);
      marks += meta("gossip-demo", "on"); // So no other dashboard has to ask for the controls.
    }
    String marked = page.replace("</head>", marks + "</head>");
    Asset index = Asset.of(INDEX, marked.getBytes(StandardCharsets.UTF_8));
    router.get("/").handler(index);
    router.get("/" + INDEX).handler(index);
  }

  private static String meta(String name, String content) {
    return "<meta name=\"" + name + "\" content=\"" + content + "\">";
  }

  private static String readPage() {
    try (InputStream in = DemoPage.class.getResourceAsStream("/io/gossip/web/page/" + INDEX)) {
      byte[] bytes = Objects.requireNonNull(in, "the build has no dashboard").readAllBytes();
      return new String(bytes, StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
