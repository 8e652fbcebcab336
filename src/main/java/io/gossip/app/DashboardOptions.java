package io.gossip.app;

import io.gossip.config.member.Configuration;
import io.gossip.web.WebOptions;
import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;

/** The web options of the dashboards of {@link Gossip}. */
final class DashboardOptions {
  private DashboardOptions() {}

  /** Returns {@code null} if the dashboard has no port of its own. */
  static @Nullable WebOptions ownPort(Configuration configuration) {
    WebOptions web = configuration.options().getWeb();
    return web == null ? null : withAddress(web, configuration);
  }

  static WebOptions mounted(Configuration configuration) {
    JsonObject json = withAddress(configuration.access().get(), configuration).toJson();
    json.fieldNames().removeIf(name -> name.startsWith("tls")); // The application owns the server.
    return new WebOptions(json);
  }

  private static WebOptions withAddress(WebOptions given, Configuration configuration) {
    return new WebOptions(given).setAddress(configuration.address());
  }
}
