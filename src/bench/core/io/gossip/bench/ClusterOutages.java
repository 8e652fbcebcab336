package io.gossip.bench;

import static io.gossip.bench.ClusterNodes.millisSince;
import static io.gossip.bench.ClusterNodes.progress;

import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.Counter;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/** Measures how long requests and writes fail when nodes of a benchmark cluster stop. */
@NullMarked
final class ClusterOutages {
  private static final int COUNTERS = 30;
  private static final int LATER_FAILOVERS = 3;
  private static final int MAX_CLUSTERS = 10;

  /** The time from a node's start to the next outage. */
  private static final long AGAIN_MILLIS = 5_000;

  /** An outage is over when no request has failed for this long. */
  private static final long QUIET_MILLIS = 1_500;

  private static final long MAX_OUTAGE_MILLIS = 60_000;
  private static final long TIMEOUT_MILLIS = 2_000;

  /** Closes or kills other nodes. */
  private interface Outage {
    void begin() throws Exception;
  }

  private final ClusterNodes nodes;
  private final ClusterPlan plan;

  ClusterOutages(ClusterNodes nodes, ClusterPlan plan) {
    this.nodes = nodes;
    this.plan = plan;
  }

  /**
   * A partitioned store keeps a single counter on the killed node only by chance, whereas the Raft
   * leader has all of them. The pause is therefore also measured for a writer of many counters.
   */
  void kill(Vertx vertx, JsonObject figures) throws Exception {
    List<Counter> counters = new ArrayList<>();
    for (int i = 0; i < COUNTERS; i++) {
      counters.add(vertx.sharedData().getCounter("kill " + i).await(30, TimeUnit.SECONDS));
    }
    Executor paced = next -> vertx.setTimer(intervalMillis(), due -> next.run());
    // Otherwise the first increment, which loads classes, could be the longest pause.
    WriteGaps warmUp = new WriteGaps(counters, paced);
    warmUp.begin();
    Thread.sleep(AGAIN_MILLIS);
    warmUp.end();
    WriteGaps one =
        new WriteGaps(
            List.of(vertx.sharedData().getCounter("kill").await(30, TimeUnit.SECONDS)),
            plan.rate() == 0 ? Runnable::run : paced);
    WriteGaps many = new WriteGaps(counters, paced);
    one.begin();
    many.begin();
    figures.put("lastLost", lastLost(vertx, () -> nodes.lastNode().kill()));
    figures.put("withoutWrites", one.longestNanos() / 1e6);
    figures.put("withoutWritesToManyCounters", many.longestNanos() / 1e6);
    one.end();
    many.end();
  }

  /**
   * Repeats the kill with the same two surviving JVMs, whose first failover has loaded classes, and
   * adds the medians. Returns this JVM's node in the last cluster.
   */
  Vertx laterFailovers(Vertx first, JsonObject figures) throws Exception {
    Map<String, Series> later = new LinkedHashMap<>();
    Vertx vertx = first;
    for (int done = 0, clusters = 0; done < LATER_FAILOVERS; clusters++) {
      if (clusters == MAX_CLUSTERS) {
        throw new IOException("the last node led only " + done + " of " + clusters + " clusters");
      }
      progress("later failover " + (done + 1) + " of " + LATER_FAILOVERS);
      vertx = nodes.newCluster(vertx);
      if (nodes.raft() && !nodes.lastNodeLeads(vertx)) {
        // The loss of a follower causes no pause, and would look like a fast failover.
        nodes.lastNode().kill();
        continue;
      }
      JsonObject one = new JsonObject();
      kill(vertx, one);
      for (String name : one.fieldNames()) {
        later.computeIfAbsent(name, absent -> new Series()).add(one.getDouble(name));
      }
      done++;
    }
    later.forEach((name, times) -> figures.put(name + "Later", times.toJson().getDouble("median")));
    return vertx;
  }

  /** Restarts the killed node, closes and restarts the other one, and then kills both. */
  void closeAndKill(Vertx vertx, JsonObject figures) throws Exception {
    vertx
        .eventBus()
        .consumer("work", message -> message.reply(""))
        .completion()
        .await(30, TimeUnit.SECONDS);
    ChildProcess closing = nodes.others().get(0);
    nodes.startOther(2);
    Thread.sleep(AGAIN_MILLIS);
    Queue<Long> lost =
        lost(
            vertx,
            () -> {
              closing.send("");
              closing.endsWithin(Duration.ofSeconds(30));
            });
    figures.put("lostAtClose", lost.size());
    nodes.startOther(1);
    Thread.sleep(AGAIN_MILLIS);
    figures.put("lastLostOfTwo", lastLost(vertx, () -> nodes.others().forEach(ChildProcess::kill)));
  }

  /** How long after a kill requests were still sent to the dead node; 0 if none was lost. */
  private double lastLost(Vertx vertx, Outage kill) throws Exception {
    AtomicLong killed = new AtomicLong();
    Queue<Long> lost =
        lost(
            vertx,
            () -> {
              killed.set(System.nanoTime());
              kill.begin();
            });
    // A request that was in flight at the kill counts as 0: it was routed correctly.
    return lost.stream().mapToLong(sent -> Math.max(0, sent - killed.get())).max().orElse(0) / 1e6;
  }

  private long intervalMillis() {
    return plan.rate() == 0 ? 2 : Math.max(1, 1_000 / plan.rate());
  }

  /** Sends requests regularly, and returns the send times of those that failed in the outage. */
  private Queue<Long> lost(Vertx vertx, Outage outage) throws Exception {
    Queue<Long> lost = new ConcurrentLinkedQueue<>();
    DeliveryOptions patience = new DeliveryOptions().setSendTimeout(TIMEOUT_MILLIS);
    long asking =
        vertx.setPeriodic(
            intervalMillis(),
            tick -> {
              long sent = System.nanoTime();
              vertx.eventBus().request("work", "", patience).onFailure(problem -> lost.add(sent));
            });
    Thread.sleep(1_000);
    lost.clear();
    outage.begin();
    long begun = System.nanoTime();
    for (long last = begun;
        millisSince(last) < TIMEOUT_MILLIS + QUIET_MILLIS && millisSince(begun) < MAX_OUTAGE_MILLIS;
        last = lost.stream().reduce(begun, Math::max)) {
      Thread.sleep(100);
    }
    vertx.cancelTimer(asking);
    return lost;
  }
}
