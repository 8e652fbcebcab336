package io.gossip.integration.metrics;

import io.gossip.bus.internal.Addresses;
import io.gossip.client.GossipClient;
import io.gossip.monitoring.metrics.MetricValue;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/**
 * Binds a peer's metrics to a Micrometer registry, with the same names as in {@code /metrics}:
 * {@code new GossipMetrics(vertx).bindTo(registry)}. The peer is polled every few seconds, and
 * meters are added as the peer starts to report them. No web verticle is required.
 *
 * <p>A histogram such as {@code probe.rtt} is exported as the timer {@code gossip.probe.rtt} and
 * one {@code gossip.probe.rtt.buckets} counter per bucket, whose {@code le} tag is the upper bound
 * in seconds. While the peer is unavailable, the only meter is {@code gossip.up}, with the value 0.
 */
public final class GossipMetrics implements MeterBinder, AutoCloseable {
  /** The default polling interval. */
  public static final int DEFAULT_INTERVAL_MILLIS = 5_000;

  private static final int MIN_INTERVAL_MILLIS = 100;
  private static final int MAX_INTERVAL_MILLIS = 3_600_000;
  private static final JsonObject NONE = new JsonObject();

  private final Vertx vertx;
  private final GossipClient client;
  private final Tags tags;
  private final int intervalMillis;
  private final List<BoundRegistry> registries = new ArrayList<>();
  private long timer = -1;
  private boolean closed;

  /** Creates a binder for the peer with the default address, without additional tags. */
  public GossipMetrics(Vertx vertx) {
    this(vertx, Addresses.DEFAULT_PREFIX, List.of(), DEFAULT_INTERVAL_MILLIS);
  }

  /**
   * Creates a binder for the peer with the given address.
   *
   * @param address the peer's {@code address} option
   * @param tags tags added to each meter, to distinguish several peers in one registry
   * @param intervalMillis the polling interval, 100 to 3,600,000 ms
   */
  public GossipMetrics(Vertx vertx, String address, Iterable<Tag> tags, int intervalMillis) {
    if (intervalMillis < MIN_INTERVAL_MILLIS || intervalMillis > MAX_INTERVAL_MILLIS) {
      throw new IllegalArgumentException(
          "intervalMillis must be between %d and %d, was %d"
              .formatted(MIN_INTERVAL_MILLIS, MAX_INTERVAL_MILLIS, intervalMillis));
    }
    this.vertx = vertx;
    this.client = GossipClient.create(vertx, address);
    this.tags = Tags.of(tags);
    this.intervalMillis = intervalMillis;
  }

  /** Starts polling. Meters appear after the peer's first reply. */
  @Override
  public synchronized void bindTo(MeterRegistry registry) {
    if (closed) {
      throw new IllegalStateException("closed");
    }
    BoundRegistry bound = new BoundRegistry(registry, tags);
    bound.show(List.of(MetricValue.up(false)), NONE);
    registries.add(bound);
    if (timer < 0) {
      timer = vertx.setPeriodic(0, intervalMillis, due -> read());
    }
  }

  /** Polls the peer immediately. The future succeeds once the meters are updated. */
  public Future<Void> read() {
    Promise<Void> shown = Promise.promise();
    client
        .stats()
        .onComplete(
            stats -> show(MetricValue.of(stats), stats.getJsonObject("histograms"), shown),
            why -> show(List.of(MetricValue.up(false)), NONE, shown));
    return shown.future();
  }

  private synchronized void show(
      List<MetricValue> values, JsonObject histograms, Promise<Void> shown) {
    if (!closed) {
      registries.forEach(registry -> registry.show(values, histograms));
    }
    shown.complete();
  }

  /** Stops polling and removes the meters from their registries. */
  @Override
  public synchronized void close() {
    closed = true;
    vertx.cancelTimer(timer);
    registries.forEach(registry -> registry.show(List.of(), NONE));
    registries.clear();
  }
}
