package io.gossip.stack;

import io.gossip.assembly.LocalMember;
import io.gossip.assembly.LocalOffer;
import io.gossip.assembly.RunningServices;
import io.gossip.assembly.shutdown.Shutdown;
import io.gossip.assembly.shutdown.Shutdown.PeerSteps;
import io.gossip.assembly.shutdown.Shutdown.Reason;
import io.gossip.bus.internal.SharedDataEvent;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEvent;
import io.gossip.member.StateEntry;
import io.gossip.monitoring.Monitoring;
import io.gossip.monitoring.Monitoring.Scope;
import io.gossip.monitoring.health.Finding;
import io.gossip.monitoring.health.Health;
import io.gossip.monitoring.health.Observation;
import io.gossip.monitoring.health.Severity;
import io.gossip.node.runtime.NodeListener;
import io.gossip.node.stats.MemberReport;
import io.gossip.node.stats.PeerStats;
import io.gossip.services.Loop;
import io.gossip.services.Scheduler;
import io.gossip.services.SeedSearch;
import io.gossip.services.ServiceLog;
import io.gossip.services.keyed.Departure;
import io.gossip.sim.SimPeer;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** One run of the application with all its layers. They share the event loop of its peer. */
final class AppProcess implements Scheduler, Shutdown.Services {
  static final int VERTICLE_INSTANCES = 4;

  private static final long READINESS_MILLIS = 500;

  final Cluster cluster;
  final Machine machine;
  final String run;
  final long startedAt;
  final GossipLayer gossip;
  final Monitoring monitoring = new Monitoring(this::monotonicTime);
  final MemberReport report;
  final ServiceLayer serviceLayer;
  final RunningServices services;

  /** The conflicts and discards that its member has published. */
  final List<SharedDataEvent> dataEvents = new ArrayList<>();

  final List<EchoService> echoes = new ArrayList<>();

  /** Null without shared data. */
  final ClusterLayer node;

  /** Null until the application has started. */
  KeyedLayer keyed;

  /** Null unless it is a server whose stop leaves too few others. */
  Faults.Fault downtime;

  /** Vert.x closes the event bus before its cluster manager leaves. No response arrives then. */
  boolean busClosed;

  boolean vertxClosing;

  private final Executor thread = this::run;
  private final SimPeer host;
  private final long clockOrigin;
  private final Consumer<String> search;
  private Future<?> started;
  private boolean up = true;
  private boolean ready;
  private boolean closing;
  private long changedAt;
  private long endedAt = Long.MAX_VALUE;

  AppProcess(Cluster cluster, Machine machine, String run) {
    this.cluster = cluster;
    this.machine = machine;
    this.run = run;
    this.host = machine.peer;
    this.startedAt = now();
    this.clockOrigin = cluster.clocks.drawOrigin();
    this.search = monitoring.beginSeedSearch();
    this.gossip = new GossipLayer(this);
    this.report =
        new MemberReport(
            monitoring, gossip::now, gossip::setOrDelete, recovery -> {}, dataEvents::add);
    this.node = cluster.setup.clustered() ? new ClusterLayer(this) : null;
    this.serviceLayer = new ServiceLayer(this);
    this.services = serviceLayer.connect(new LocalMember(monitoring));
    gossip.listen(
        new NodeListener() {
          @Override
          public void changed(MemberEvent event) {
            report.changed(event);
            changedAt = gossip.now();
          }

          @Override
          public void stateChanged(StateEntry entry) {
            report.stateChanged(entry);
          }
        });
  }

  /** Fails if the node refuses to start. */
  Future<?> start() {
    gossip.start();
    report.watchSilence(() -> gossip.peer().silentMillis(gossip.now()));
    monitoring.report(Scope.LOCAL, () -> gossip.peer().currentProblems(gossip.now()));
    after(MemberReport.CHECK_MILLIS, this::check);
    started = node == null ? Future.succeededFuture() : node.join();
    return started.onSuccess(joined -> startApplication());
  }

  private void check() {
    search.accept(gossip.peer().seeking());
    report.check();
    after(MemberReport.CHECK_MILLIS, this::check);
  }

  private void startApplication() {
    keyed = new KeyedLayer(this);
    if (machine.server) {
      cluster.singletons.offer(this);
      cluster.furtherSingletons.forEach(each -> each.offer(this));
      if (node != null) {
        cluster.jobs.offer(this);
      }
    }
    for (int i = 1; i < cluster.scale; i++) {
      echoes.add(new EchoService(this, "echo-" + i));
    }
    if (node != null) {
      cluster.writers.start(this);
    }
    (machine.server ? keyed.serve() : Future.succeededFuture()).onSuccess(serving -> probe());
  }

  /** The process gets its users' requests once its readiness probe succeeds. */
  private void probe() {
    (node == null ? Future.succeededFuture(true) : node.ready())
        .onSuccess(
            result -> {
              ready = result;
              if (ready) {
                cluster.carts.startSending(this);
              } else {
                after(READINESS_MILLIS, this::probe);
              }
            });
  }

  SeedSearch seedSearch() {
    return new SeedSearch(clockOrigin, gossip.seeking());
  }

  /** Closes Vert.x. Some applications without a cluster manager undeploy the peer instead. */
  Future<?> close() {
    closing = true;
    return started
        .compose(running -> timer(0))
        .compose(
            signaled ->
                !managed() && cluster.noise.nextInt(4) == 0
                    ? Future.succeededFuture()
                    : closeVertx())
        .compose(closed -> shutDown(Reason.UNDEPLOY));
  }

  /** Whether the cluster manager runs the member. */
  boolean managed() {
    return node != null && node.managed();
  }

  private Future<?> closeVertx() {
    vertxClosing = true;
    if (node != null) {
      node.vertxCloses();
    }
    return shutDown(Reason.CLOSE)
        .compose(drained -> machine.server ? keyed.undeploy() : Future.succeededFuture())
        .onSuccess(undeployed -> busClosed = managed());
  }

  private Future<Void> shutDown(Reason reason) {
    PeerSteps peer =
        new PeerSteps(
            node == null ? Future::succeededFuture : node::leave,
            gossip::leave,
            Future::succeededFuture);
    return new Shutdown(reason, this, peer, thread, this).run();
  }

  @Override
  public List<LocalOffer> singletons() {
    return services.offers();
  }

  @Override
  public List<Departure.Service> keyed() {
    return busClosed ? List.of() : services.departing(thread);
  }

  @Override
  public List<BusConsumer> divertSenders() {
    return !managed() || !ready
        ? List.of()
        : List.of(new BusConsumer(this, node.options.getDrainMillis()));
  }

  void end() {
    up = false;
    endedAt = now();
    cluster.hosts.crash(host);
    cluster.network.ended(this);
  }

  boolean up() {
    return up;
  }

  boolean ready() {
    return ready && active();
  }

  /** Whether it runs and has not begun to close. */
  boolean active() {
    return up && !closing;
  }

  boolean paused() {
    return cluster.hosts.paused(host);
  }

  boolean pausedWithin(long millis) {
    return cluster.faults.pausedMillis(machine, now() - millis) > 0;
  }

  long endedAt() {
    return endedAt;
  }

  String name() {
    return host.name();
  }

  MemberAddress address() {
    return host.address();
  }

  long monotonicTime() {
    return clockOrigin + now() - startedAt;
  }

  /** The true time. */
  @Override
  public long now() {
    return cluster.time.now();
  }

  @Override
  public Runnable after(long millis, Runnable task) {
    boolean[] canceled = {false};
    post(
        millis,
        () -> {
          if (!canceled[0]) {
            task.run();
          }
        });
    return () -> canceled[0] = true;
  }

  void run(Runnable task) {
    post(0, task);
  }

  private void post(long millis, Runnable task) {
    cluster.time.after(
        millis,
        () -> {
          if (up) {
            cluster.hosts.input(host, task);
          }
        });
  }

  /** The process's one thread, with its own monotonic clock. */
  Loop loop() {
    return new Loop() {
      @Override
      public long now() {
        return monotonicTime();
      }

      @Override
      public Runnable after(long millis, Runnable action) {
        return AppProcess.this.after(Math.max(1, millis), action);
      }

      @Override
      public void later(Runnable task) {
        run(task);
      }
    };
  }

  ServiceLog log() {
    return (_, message, _) -> cluster.journal.note(this + " logs: " + message);
  }

  Future<Void> timer(long millis) {
    return Future.future(due -> after(millis, due::complete));
  }

  /** The reply of {@code gossip.stats}. */
  Future<JsonObject> stats() {
    return Future.future(reply -> run(() -> reply.complete(statsNow())));
  }

  private JsonObject statsNow() {
    search.accept(gossip.peer().seeking());
    JsonObject ofPeer = PeerStats.of(gossip.peer(), gossip.now(), "", monitoring);
    return report.stats(PeerStats.addGauges(ofPeer, gossip.peer()), List.of());
  }

  /** Leaves out the findings of jobs, so that a failed run cannot hide a missing finding. */
  Future<Health> health() {
    return wholeHealth()
        .map(
            whole -> {
              List<Finding> others =
                  whole.findings().stream()
                      .filter(each -> !each.code().startsWith("job-"))
                      .toList();
              if (others.size() == whole.findings().size()) {
                return whole;
              }
              Severity status =
                  others.stream()
                      .map(Finding::severity)
                      .max(Comparator.naturalOrder())
                      .orElse(Severity.OK);
              return new Health(status, whole.headline(), whole.alive(), whole.expected(), others);
            });
  }

  /** The codes of the findings about a job. */
  Future<List<String>> jobFindings(String job) {
    return wholeHealth()
        .map(
            whole ->
                whole.findings().stream()
                    .filter(each -> each.line().contains("The job " + job + " "))
                    .map(Finding::code)
                    .toList());
  }

  /** The result of {@code /api/v1/health}, without the warnings about recent events. */
  private Future<Health> wholeHealth() {
    return stats()
        .map(
            all ->
                Health.of(
                    new Observation(
                        gossip.now(),
                        gossip.members(),
                        all,
                        new JsonObject(),
                        List.of(),
                        Set.of(),
                        changedAt,
                        List.of())));
  }

  @Override
  public String toString() {
    return name() + "@" + run;
  }
}
