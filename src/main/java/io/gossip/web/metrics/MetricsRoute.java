package io.gossip.web.metrics;

import io.gossip.isolation.Workers;
import io.gossip.monitoring.health.Health;
import io.gossip.monitoring.metrics.Metric;
import io.gossip.monitoring.metrics.MetricValue;
import io.gossip.web.api.HealthMonitor;
import io.gossip.web.api.PeerRequests;
import io.gossip.web.http.Problem;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** {@code /metrics} for Prometheus, where Micrometer is on the class path. */
public final class MetricsRoute {
  public static final String PATH = "/metrics";

  private static final Metric EXPIRY =
      new Metric("gossip.tls.certificate.expiry.timestamp.seconds", Map.of());

  private final PeerRequests peer;
  private final HealthMonitor monitor;
  private final Supplier<Optional<Instant>> certificateExpiry;
  private final ActionCounts counts;

  public MetricsRoute(
      PeerRequests peer,
      HealthMonitor monitor,
      Supplier<Optional<Instant>> certificateExpiry,
      ActionCounts counts) {
    this.certificateExpiry = certificateExpiry;
    this.monitor = monitor;
    this.counts = counts;
    this.peer = peer;
  }

  public void mount(Router router) {
    if (present()) {
      router.get(PATH).handler(this::metrics);
    } else {
      router.get(PATH).handler(rc -> Problem.send(rc, 404, remedy()));
    }
  }

  /** A peer that is silent is a fact to be shown, not an error of this page. */
  private void metrics(RoutingContext rc) {
    peer.stats()
        .transform(
            (stats, silent) ->
                health(stats)
                    .map(this::withCertificateExpiry)
                    .compose(health -> Workers.HEALTH.run(rc.vertx(), () -> text(stats, health))))
        .onSuccess(text -> rc.response().putHeader("content-type", PrometheusText.TYPE).end(text))
        .onFailure(rc::fail);
  }

  private Future<List<MetricValue>> health(JsonObject stats) {
    return stats == null
        ? Future.succeededFuture(List.of())
        : monitor.current(stats).map(this::gauges).otherwise(List.of());
  }

  private List<MetricValue> gauges(Health health) {
    List<MetricValue> values = new ArrayList<>(HealthMetrics.of(health));
    values.addAll(
        MaintenanceMetrics.of(System.currentTimeMillis(), monitor.members(), health.findings()));
    return values;
  }

  private List<MetricValue> withCertificateExpiry(List<MetricValue> values) {
    List<MetricValue> all = new ArrayList<>(values);
    certificateExpiry
        .get()
        .ifPresent(at -> all.add(new MetricValue(EXPIRY, false, (double) at.getEpochSecond())));
    return all;
  }

  private String text(JsonObject stats, List<MetricValue> health) {
    return stats == null ? PrometheusText.down(counts) : PrometheusText.of(stats, health, counts);
  }

  private static String remedy() {
    String dependency =
        "/metrics needs the dependency io.micrometer:micrometer-registry-prometheus";
    return MetricsRoute.class.getModule().isNamed()
        ? dependency + " and --add-modules micrometer.registry.prometheus"
        : dependency;
  }

  private static boolean present() {
    try {
      Class<?> registry = Class.forName("io.micrometer.prometheusmetrics.PrometheusMeterRegistry");
      MetricsRoute.class.getModule().addReads(registry.getModule()); // It may be on the class path.
      return true;
    } catch (ClassNotFoundException e) {
      return false;
    }
  }
}
