package io.gossip.client;

import io.gossip.assembly.shutdown.BusRequests;
import io.gossip.assembly.shutdown.BusRequests.Cluster;
import io.gossip.assembly.shutdown.Drain;
import io.gossip.isolation.Contexts;
import io.gossip.member.internal.Printable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets one instance of a singleton answer its event bus requests before it stops. The methods of
 * {@link Drain.Scope} are thread-safe; the others run on the instance's context.
 */
@NullMarked
final class SingletonDrain implements Drain.Scope {
  private static final Logger LOG = LoggerFactory.getLogger(SingletonDeployment.class);

  private final Context context;
  private final BusRequests requests;
  private final String name;
  private final long limitMillis;
  private final Future<?> ended;
  private final Set<String> deployedBefore;
  private volatile Set<String> deployedDuringStart = Set.of();
  private volatile String id = "";
  private volatile boolean settled;
  private boolean skipped;
  private @Nullable Drain drain;
  private Future<Void> finished = Future.succeededFuture();

  /** Create it before the instance is deployed. */
  SingletonDrain(
      Context context,
      BusRequests requests,
      String name,
      SingletonOptions options,
      Future<?> ended) {
    this.context = context;
    this.requests = requests;
    this.name = name;
    this.limitMillis =
        requests.cluster().map(Cluster::drainMillis).orElse(options.getStopTimeoutMillis() / 2);
    this.ended = ended;
    this.deployedBefore = Set.copyOf(context.owner().deploymentIDs());
    requests.observe();
  }

  void deployed(String deployment) {
    Set<String> added = new HashSet<>(context.owner().deploymentIDs());
    added.removeAll(deployedBefore);
    deployedDuringStart = added;
    id = deployment;
  }

  /** Starts the drain unless it has begun, and returns {@link #finished}. */
  Future<Void> run() {
    if (drain == null && limitMillis > 0) {
      Drain started = Drain.start(requests, this, limitMillis);
      drain = started;
      ended.onComplete(done -> started.close());
      if (skipped) {
        started.abandon();
      }
      divertSenders()
          .onComplete(
              done -> {
                started.refuseNewRequests();
                settled = true;
              });
      finished = Contexts.after(context, started.finish());
    }
    return finished;
  }

  private Future<?> divertSenders() {
    Optional<Cluster> cluster = requests.cluster();
    return cluster.isPresent()
        ? cluster.get().handOver(name, this, ended)
        : Future.succeededFuture();
  }

  /** Completes when no drain is in progress. */
  Future<Void> finished() {
    return finished;
  }

  void skip() {
    skipped = true;
    if (drain != null) {
      drain.abandon();
    }
  }

  /**
   * Vert.x does not tell whose child a verticle is. A child of another verticle that starts at the
   * same time is covered too, which can delay its messages but never loses one.
   */
  @Override
  public boolean covers(Context consumer, boolean clusterWide) {
    return owns(consumer)
        || (Contexts.mayBeChild(consumer) && deployedDuringStart.contains(consumer.deploymentID()));
  }

  @Override
  public boolean owns(Context consumer) {
    return id.equals(consumer.deploymentID());
  }

  @Override
  public boolean settled() {
    return settled;
  }

  @Override
  public void warnUnanswered(long count, long millis) {
    LOG.warn(
        "Stopping singleton {} with {} event bus requests unanswered after {} ms. Increase {} if they need longer",
        Printable.of(name),
        count,
        millis,
        requests.cluster().isPresent() ? "drainMillis" : "stopTimeoutMillis");
  }
}
