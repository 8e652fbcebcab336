package io.gossip.app;

import io.gossip.integration.cluster.config.Configuration;
import io.gossip.web.WebOptions;
import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;

/** The web options of {@link Gossip}, which never trust a client for its address by default. */
final class DashboardOptions {
  private static final String TOKEN = "token";

  private DashboardOptions() {}

  /** Returns {@code null} if the dashboard has no port of its own. */
  static @Nullable WebOptions ownPort(Configuration configuration) {
    WebOptions web = configuration.options().getWeb();
    return web == null ? null : withDefaults(web, configuration);
  }

  static WebOptions mounted(Configuration configuration) {
    WebOptions web = withDefaults(configuration.access().get(), configuration);
    JsonObject json = web.setHost("0.0.0.0").toJson();
    json.fieldNames().removeIf(name -> name.startsWith("tls")); // The application owns the server.
    return new WebOptions(json);
  }

  private static WebOptions withDefaults(WebOptions given, Configuration configuration) {
    WebOptions web = new WebOptions(given).setAddress(configuration.address());
    return web.actionsChosen() ? web : web.setActions(TOKEN);
  }
}
