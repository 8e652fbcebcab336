package io.gossip.stack;

import io.gossip.client.SingletonOptions;
import io.gossip.member.MemberState;
import io.gossip.services.singleton.CandidateOffer;
import io.gossip.services.singleton.Grant;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The application's singleton, which reads its store when it starts, and the checks of it. */
final class Singletons {
  private static final long STOP_MILLIS = 20;
  private static final long CHECK_MILLIS = 250;

  /** The time in which the members of a healed cluster find that they have two instances. */
  private static final long MERGE_MILLIS = 5_000;

  /** The part of it that may remain once they see each other. */
  private static final long CATCH_UP_MILLIS = 1_000;

  private record Token(long value, Groups.Source source) {}

  private final Cluster cluster;
  private final String name;
  private final boolean usesStore;
  private final List<Instance> instances = new ArrayList<>();
  private final List<Token> tokens = new ArrayList<>();

  /** Since when the members of two instances have been connected and have listed each other. */
  private final Map<Set<AppProcess>, Long> metAt = new HashMap<>();

  /** Whether every stop finds a slow request in progress, instead of one in ten. */
  boolean slowHandlers;

  Singletons(Cluster cluster, String name, boolean usesStore) {
    this.name = name;
    this.usesStore = usesStore;
    this.cluster = cluster;
    cluster.every(CHECK_MILLIS, this::checkOverlap);
    Coverage coverage = cluster.journal.coverage;
    coverage.add(
        Rule.ONE_INSTANCE,
        cluster.setup.clustered() ? "exclusive singleton" : "plain singleton",
        process -> cluster.running().stream().anyMatch(other -> mayOverlap(process, other)));
    if (cluster.setup.clustered()) {
      coverage.add(
          Rule.TOKENS_RISE,
          "singleton",
          process -> mayStartLate(process) || cluster.groups.diverged());
    }
  }

  /** Offers the singleton, as each of several verticle instances would. */
  void offer(AppProcess process) {
    var terms =
        new CandidateOffer.Terms(
            process.node != null,
            SingletonOptions.DEFAULT_RETRY_MILLIS,
            SingletonOptions.DEFAULT_TAKEOVER_DELAY_MILLIS);
    for (int i = 0; i < AppProcess.VERTICLE_INSTANCES; i++) {
      process.services.offerSingleton(name, terms, new Instance(process), process.log());
    }
  }

  /**
   * The processes with an instance that has started, and whose {@code stop} has not been called.
   */
  List<AppProcess> running() {
    return instances.stream().map(instance -> instance.process).filter(AppProcess::up).toList();
  }

  private void starting(AppProcess process, Grant grant) {
    if (grant.agreed()) {
      checkToken(new Token(grant.fence(), cluster.groups.source(process)));
    }
    if (!grant.agreed()
        && running().stream()
            .anyMatch(other -> cluster.faults.cutBetween(process, other).isPresent())) {
      cluster.journal.broken(Rule.MINORITY_WAITS, process + " starts the singleton");
    }
  }

  private void checkToken(Token token) {
    AppProcess process = token.source.holder();
    for (Token earlier : tokens) {
      if (token.value <= earlier.value
          && !mayStartLate(process)
          && !cluster.groups.unrelated(earlier.source, token.source)) {
        cluster.journal.broken(
            Rule.TOKENS_RISE,
            "%s starts the singleton with %d after %s with %d"
                .formatted(process, token.value, earlier.source.holder(), earlier.value));
      }
    }
    tokens.add(token);
  }

  /** A process that was paused after it got its mandate starts with the token from before. */
  private boolean mayStartLate(AppProcess process) {
    return process.pausedWithin(1_000);
  }

  private void checkOverlap() {
    List<AppProcess> running = running();
    metAt.keySet().removeIf(pair -> !running.containsAll(pair));
    for (int i = 0; i < running.size(); i++) {
      for (AppProcess other : running.subList(0, i)) {
        if (!mayOverlap(running.get(i), other) || metLongAgo(running.get(i), other)) {
          cluster.journal.broken(Rule.ONE_INSTANCE, "the singleton runs on " + running);
        }
      }
    }
  }

  /** The member lists only narrow the excuse. */
  private boolean metLongAgo(AppProcess one, AppProcess other) {
    Set<AppProcess> pair = Set.of(one, other);
    if (cluster.setup.clustered() || !sees(one, other) || !sees(other, one)) {
      metAt.remove(pair);
      return false;
    }
    long since = metAt.computeIfAbsent(pair, first -> one.now());
    return one.now() - since >= CATCH_UP_MILLIS + cluster.setup.lateMillis();
  }

  private boolean sees(AppProcess process, AppProcess other) {
    return !cluster.reach.disturbed(process, CHECK_MILLIS)
        && process.machine.peer.stateOf(other.name()) == MemberState.ALIVE;
  }

  private boolean mayOverlap(AppProcess one, AppProcess other) {
    // Nothing can stop an instance whose process is paused.
    return cluster.setup.clustered()
        ? one.pausedWithin(100) || other.pausedWithin(100) || cluster.groups.apart(one, other)
        : cluster.reach.disturbed(one, MERGE_MILLIS)
            || cluster.reach.disturbed(other, MERGE_MILLIS);
  }

  final class Instance implements CandidateOffer.Service {
    private final AppProcess process;
    private Consumer<Optional<Throwable>> ended;
    private boolean stopping;
    private boolean drainSkipped;

    /** Null until the instance is told to stop. */
    private BusConsumer consumer;

    Instance(AppProcess process) {
      this.process = process;
    }

    @Override
    public void start(Grant grant, Consumer<String> started, Consumer<Optional<Throwable>> end) {
      starting(process, grant);
      ended = end;
      stopping = false;
      drainSkipped = false;
      consumer = null;
      if (!usesStore) {
        instances.add(this);
        process.run(() -> started.accept(name));
        return;
      }
      Calls.Call call = cluster.calls.begin(process, Calls.Kind.SINGLETON_START);
      cluster
          .store
          .execute(process, () -> null)
          .onComplete(
              (read, cause) -> {
                call.ended(cause == null ? null : cause.getMessage());
                if (cause != null || stopping) {
                  end.accept(Optional.ofNullable(cause));
                } else {
                  instances.add(this);
                  started.accept(name);
                }
              });
    }

    @Override
    public void stop() {
      stopping = true;
      if (instances.contains(this)) {
        consumer = drainSkipped || !usesStore ? null : new BusConsumer(process, drainMillis());
        drained().onComplete(idle -> undeploy());
      }
    }

    private long drainMillis() {
      return !process.managed()
          ? SingletonOptions.DEFAULT_STOP_TIMEOUT_MILLIS / 2
          : process.node.options.getDrainMillis();
    }

    @Override
    public void skipDrain() {
      drainSkipped = true;
      if (consumer != null) {
        consumer.abandon();
      }
    }

    @Override
    public void drained(Runnable done) {
      drained().onComplete(_ -> done.run());
    }

    private Future<Void> drained() {
      return consumer == null ? Future.succeededFuture() : consumer.idle();
    }

    /** An orderly stop ends with a request to a cart, for which the verticle does not wait. */
    private void undeploy() {
      instances.remove(this);
      process.after(
          STOP_MILLIS,
          () -> {
            if (!drainSkipped && usesStore) {
              cluster.carts.sendWhileStopping(process, false);
            }
            ended.accept(Optional.empty());
          });
    }
  }
}
