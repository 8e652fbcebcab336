package io.gossip.integration.cluster.eventbus;

import io.gossip.bus.internal.VertxNode;
import io.gossip.isolation.JsonFormat;
import io.gossip.member.Bytes;
import io.gossip.member.HostAndPort;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberState;
import io.gossip.member.StateEntry;
import io.gossip.member.internal.Printable;
import io.gossip.member.internal.Problem;
import io.gossip.monitoring.Monitoring;
import io.gossip.node.process.ProcessWatch;
import io.gossip.node.runtime.NodeListener;
import io.gossip.shareddata.nodes.InnerPeer;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.DeliveryContext;
import io.vertx.core.json.JsonObject;
import io.vertx.core.spi.cluster.NodeInfo;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects {@link BusHealth} to the peer: sends its probes, shares its report in a state key, and
 * shows its problems and readiness. Unless noted, it is used on the peer's context.
 */
public final class BusMonitor implements NodeListener {
  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.GossipClusterManager");

  /** The state key with its owner's id, once that node has begun to close. */
  private static final String CLOSING_KEY = "vertx.closing";

  private static final long ROUND_MILLIS = 1_000;

  /** A readiness check right after the start waits this long for the first probe. */
  private static final long FIRST_PROBE_MILLIS = 2_000;

  private static final String NOT_READY =
      "this node has not reached the event bus of any other node";

  private record Started(
      InnerPeer peer, String self, BusProbe probe, BusHealth health, ConnectionCheck connections) {}

  private final BusNodes nodes;
  private final Monitoring monitoring;
  private final BusTraffic traffic;
  private final Set<String> suspects = new HashSet<>();

  /** The value of {@link BusReport#KEY} by member. */
  private final Map<String, BusReport> reports = new HashMap<>();

  /** The value of {@link #CLOSING_KEY} by member. */
  private final Map<String, String> closing = new HashMap<>();

  private final Promise<Void> firstProbe = Promise.promise();
  private BusReport shared = BusReport.NONE;
  private boolean warnedNotReady;
  private long round;
  private volatile BusTls tls = BusTls.NONE;
  private volatile List<Problem> problems = List.of();
  private volatile boolean ready;
  private volatile boolean stopped;

  public BusMonitor(BusNodes nodes, Monitoring monitoring) {
    this.nodes = nodes;
    this.monitoring = monitoring;
    this.traffic = new BusTraffic(nodes);
    monitoring.report(() -> problems);
  }

  /** Sets the TLS settings of the event bus, before {@link #start}. Called on any thread. */
  public void use(BusTls settings) {
    tls = settings;
  }

  /** Starts the rounds once the event bus runs. They end with the peer. Called on any thread. */
  public void start(InnerPeer peer, String self, BusProbe probe) {
    BusHealth health = new BusHealth(self, tls, monitoring.calls(), this::address);
    probe.onRepliesLost(node -> run(peer, () -> health.repliesLost(node)));
    run(
        peer,
        () ->
            round(new Started(peer, self, probe, health, new ConnectionCheck(peer.vertx(), tls))));
  }

  /** Whether this node has passed its {@link BusReadiness} check; called on any thread. */
  public Future<Boolean> ready() {
    return firstProbe
        .future()
        .timeout(FIRST_PROBE_MILLIS, TimeUnit.MILLISECONDS)
        .onFailure(late -> firstProbe.tryComplete())
        .transform(ended -> Future.succeededFuture(ready));
  }

  /**
   * Ends the probes in both directions before the event bus closes; called on any thread. The node
   * stays a member a little longer, and Vert.x would log each probe of its closed port as a
   * warning.
   */
  public void stop(InnerPeer peer, String self) {
    stopped = true;
    firstProbe.tryComplete();
    if (peer.member() && nodes.busIds().size() > 1) {
      Bytes value = Bytes.ofText(JsonFormat.text(new JsonObject().put("node", self)));
      peer.call(() -> peer.write(Map.of(CLOSING_KEY, value)))
          .onFailure(cause -> LOG.debug("Cannot write the state key {}", CLOSING_KEY, cause));
    }
  }

  /** Notes an outbound message; called on any thread. */
  public void sending(DeliveryContext<Object> delivery) {
    traffic.sending(delivery);
  }

  /** Notes an inbound message; called on any thread. */
  public void receiving(DeliveryContext<Object> delivery) {
    traffic.receiving(delivery);
  }

  @Override
  public void changed(MemberEvent event) {
    if (event.member().state() == MemberState.SUSPECT) {
      suspects.add(event.member().name());
    } else {
      suspects.remove(event.member().name());
    }
  }

  @Override
  public void stateChanged(StateEntry entry) {
    try {
      if (entry.key().equals(BusReport.KEY)) {
        reports.remove(entry.peer());
        if (!entry.gone()) {
          reports.put(entry.peer(), BusReport.of(entry.value()));
        }
      } else if (entry.key().equals(CLOSING_KEY)) {
        closing.remove(entry.peer());
        if (!entry.gone()) {
          closing.put(entry.peer(), JsonFormat.object(entry.value().text()).getString("node", ""));
        }
      }
    } catch (RuntimeException e) {
      LOG.warn("Ignoring the invalid state key {} of {}", entry.key(), Printable.of(entry.peer()));
    }
  }

  private void round(Started started) {
    if (stopped) {
      problems = List.of();
      return;
    }
    // A periodic timer would run all the rounds that a pause has missed at once.
    started.peer().vertx().setTimer(ROUND_MILLIS, due -> round(started));
    BusHealth health = started.health();
    BusHealth.Round next = health.next(monitoring.now(), others(started), traffic.inUse(++round));
    next.attempts().forEach(attempt -> attempt(started, attempt));
    if (next.self()) {
      started
          .probe()
          .send(started.self())
          .onComplete(
              result -> run(started.peer(), () -> health.selfProbeEnded(result.succeeded())));
    }
    evaluate(started);
  }

  private SortedMap<String, BusHealth.Other> others(Started started) {
    SortedMap<String, BusHealth.Other> others = new TreeMap<>();
    for (String node : nodes.busIds()) {
      String member = VertxNode.member(node);
      if (!node.equals(started.self()) && !node.equals(closing.get(member))) {
        others.put(
            node,
            new BusHealth.Other(
                // Behind a cut, a failed probe says nothing about the other node's port.
                nodes.respondsToProbes(node) && !monitoring.cutOff(),
                suspects.contains(member),
                reports.getOrDefault(member, BusReport.NONE).orNoneUnlessBy(node)));
      }
    }
    return others;
  }

  private void attempt(Started started, ProbeTargets.Attempt attempt) {
    String node = attempt.node();
    started
        .probe()
        .send(
            node,
            attempt.overdue() ? started.self() : null,
            ProbeTargets.TIMEOUT_ROUNDS * ROUND_MILLIS)
        .onSuccess(response -> run(started.peer(), () -> responded(started, node)));
    NodeInfo info = nodes.info(node);
    if (attempt.diagnose() && info != null) {
      started
          .connections()
          .run(info.host(), info.port())
          .onSuccess(diagnosis -> started.health().diagnosed(node, diagnosis));
    }
  }

  private void responded(Started started, String node) {
    started.health().responded(node, monitoring.now());
    if (!ready) {
      evaluate(started);
    }
  }

  private void evaluate(Started started) {
    boolean loopBlocked =
        monitoring.published().stream()
            .anyMatch(problem -> problem.code().equals(ProcessWatch.BLOCKED));
    BusHealth.Result result =
        started.health().evaluate(monitoring.now(), Instant.now(), others(started), loopBlocked);
    problems = result.problems();
    ready = result.report().status() != BusReadiness.Status.WAITING;
    if (ready) {
      firstProbe.tryComplete();
    }
    logReadiness();
    share(started.peer(), result.report());
  }

  private void logReadiness() {
    if (!ready && !warnedNotReady && connectionProblem().isPresent()) {
      warnedNotReady = true;
      LOG.warn("Not ready: {}", Printable.of(notReady()));
    } else if (ready && warnedNotReady) {
      warnedNotReady = false;
      LOG.info("The event bus no longer keeps this node from being ready");
    }
  }

  private String notReady() {
    return NOT_READY + connectionProblem().map(problem -> ". " + problem.advice()).orElse("");
  }

  private Optional<Problem> connectionProblem() {
    return monitoring.published().stream()
        .filter(each -> Set.of(BusProblems.UNREACHABLE, BusProblems.PORT).contains(each.code()))
        .findFirst();
  }

  private void share(InnerPeer peer, BusReport report) {
    if (!report.equals(shared) && peer.member()) {
      shared = report;
      peer.write(Map.of(BusReport.KEY, report.toBytes()))
          .onFailure(cause -> LOG.debug("Cannot write the state key {}", BusReport.KEY, cause));
    }
  }

  private String address(String id) {
    NodeInfo info = nodes.info(id);
    return info == null ? "an unknown address" : HostAndPort.inUrl(info.host()) + ":" + info.port();
  }

  /** Adds the section of the event bus to {@code gossip.stats}. */
  public void addTo(JsonObject stats) {

    traffic.addTo(stats);
    JsonObject gauges =
        stats
            .getJsonObject("gauges")
            .put("eventbus.unreachable", count(BusProblems.UNREACHABLE))
            .put("eventbus.unreachable.from", count(BusProblems.PORT));
    tls.expiry()
        .ifPresent(end -> gauges.put("eventbus.certificate.expiry.seconds", end.getEpochSecond()));
  }

  /** Returns why the event bus keeps this node from being ready, or "". */
  public String readiness() {
    return ready ? "" : notReady();
  }

  private int count(String code) {
    return problems.stream()
        .filter(problem -> problem.code().equals(code))
        .mapToInt(problem -> problem.members().size())
        .sum();
  }

  private static void run(InnerPeer peer, Runnable action) {
    peer.call(
        () -> {
          action.run();
          return Future.succeededFuture();
        });
  }
}
