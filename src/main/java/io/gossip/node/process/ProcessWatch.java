package io.gossip.node.process;

import io.gossip.bus.internal.Shortages;
import io.gossip.isolation.Contexts;
import io.gossip.member.internal.Problem;
import io.gossip.member.internal.SomeNames;
import io.gossip.monitoring.Monitoring;
import io.netty.util.concurrent.SingleThreadEventExecutor;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports blocked event loops, and shortages of CPU time and file descriptors. Any event loop may
 * be the blocked one, so it has a thread of its own, which all peers of a process share.
 */
public final class ProcessWatch {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.node.GossipNode");

  /** The code of the problem about a blocked event loop. */
  public static final String BLOCKED = "event-loop-blocked";

  private static final int ROUND_SECONDS = 2;
  private static final int ROUNDS_PER_CPU_PERIOD = 2;
  private static final int MAX_NAMES = 4;

  private static @Nullable ProcessWatch running;

  /** The event loops of a Vert.x instance, and the number of sources that report on them. */
  private record Watched(List<EventLoop> loops, int users) {}

  private final Map<Vertx, Watched> watched = new ConcurrentHashMap<>();
  private final CpuShortage cpu = new CpuShortage();
  private final FileDescriptors descriptors = new FileDescriptors(Path.of("/proc/self"));
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          task -> {
            Thread thread = new Thread(task, "gossip-process-watch");
            thread.setDaemon(true);
            return thread;
          });
  private long rounds;
  private long periodStart = System.nanoTime();

  private ProcessWatch() {}

  /**
   * Reports the shortages of this process and the blocked event loops of a peer's instance, until
   * the peer's verticle is undeployed.
   */
  public static void start(Context verticle, Monitoring monitoring, Supplier<String> member) {
    Vertx vertx = verticle.owner();
    ProcessWatch watch = acquire(vertx);
    Runnable withdraw = monitoring.report(() -> watch.problems(vertx, member.get()));
    Contexts.onUndeploy(verticle, () -> release(watch, vertx, withdraw));
  }

  /** Reports the blocked event loops of a further instance, until it is closed. */
  public static void addEventLoops(Vertx vertx, Monitoring monitoring, String member) {
    ProcessWatch watch = acquire(vertx);
    Runnable withdraw = monitoring.report(() -> watch.blocked(vertx, member));
    Contexts.onClose(vertx, () -> release(watch, vertx, withdraw));
  }

  private static synchronized ProcessWatch acquire(Vertx vertx) {
    ProcessWatch watch = running == null ? new ProcessWatch().schedule() : running;
    running = watch;
    watch.watched.compute(
        vertx,
        (key, old) ->
            old == null ? new Watched(loops(vertx), 1) : new Watched(old.loops, old.users + 1));
    return watch;
  }

  private static synchronized Future<Void> release(
      ProcessWatch watch, Vertx vertx, Runnable withdraw) {
    withdraw.run();
    watch.watched.computeIfPresent(
        vertx, (key, old) -> old.users == 1 ? null : new Watched(old.loops, old.users - 1));
    if (watch.watched.isEmpty()) {
      watch.timer.shutdown();
      running = null;
    }
    return Future.succeededFuture();
  }

  private static List<EventLoop> loops(Vertx vertx) {
    List<EventLoop> loops = new ArrayList<>();
    for (var each : ((VertxInternal) vertx).nettyEventLoopGroup()) {
      if (each instanceof SingleThreadEventExecutor executor) {
        loops.add(new EventLoop(executor));
      }
    }
    return List.copyOf(loops);
  }

  /** A fixed delay, because rounds that catch up after a pause would leave the loops no time. */
  private ProcessWatch schedule() {
    var _ = timer.scheduleWithFixedDelay(this::round, 0, ROUND_SECONDS, TimeUnit.SECONDS);
    return this;
  }

  private void round() {
    try {
      List<EventLoop> loops = new ArrayList<>();
      watched.values().forEach(instance -> loops.addAll(instance.loops));
      if (rounds++ % ROUNDS_PER_CPU_PERIOD == 0) {
        endCpuPeriod(loops);
      }
      loops.forEach(loop -> loop.check(cpu.present()));
      descriptors.check();
    } catch (RuntimeException e) {
      // An exception would cancel all further rounds.
      LOG.debug("Cannot check the process", e);
    }
  }

  private void endCpuPeriod(List<EventLoop> loops) {
    List<CpuShortage.Times> times = new ArrayList<>();
    loops.forEach(loop -> loop.timesSinceLastCall().ifPresent(times::add));
    long now = System.nanoTime();
    cpu.period(
        TimeUnit.SECONDS.toNanos(ROUNDS_PER_CPU_PERIOD * ROUND_SECONDS), now - periodStart, times);
    periodStart = now;
  }

  private List<Problem> problems(Vertx vertx, String member) {
    List<Problem> problems = new ArrayList<>(blocked(vertx, member));
    descriptors.shortage().ifPresent(shortage -> problems.add(descriptors(shortage, member)));
    if (cpu.present()) {
      problems.add(
          problem(
              Shortages.CPU,
              false,
              member + " is short of CPU time",
              "Its threads spend most of the time waiting to run, so its responses and disk writes"
                  + " are late",
              "Raise its CPU limit, or move other load off its host. Also check for long garbage"
                  + " collections and swapping."));
    }
    return problems;
  }

  private static Problem descriptors(FileDescriptors.Shortage shortage, String member) {
    return problem(
        Shortages.FILE_DESCRIPTORS,
        shortage.exhausted(),
        member + (shortage.exhausted() ? " has run" : " is running") + " out of file descriptors",
        shortage.exhausted()
            ? "It has reached its limit of "
                + shortage.limit()
                + ", so it cannot open files or connections, or accept any"
            : "It uses at least 90% of its limit of " + shortage.limit(),
        "Look for a leak with 'ls -l /proc/PID/fd', or raise the limit (ulimit -n, LimitNOFILE).");
  }

  private List<Problem> blocked(Vertx vertx, String member) {
    Watched instance = watched.get(vertx);
    List<String> threads = new ArrayList<>();
    if (instance != null) {
      instance.loops.forEach(loop -> loop.blockedThread().ifPresent(threads::add));
    }
    if (threads.isEmpty()) {
      return List.of();
    }
    return List.of(
        problem(
            BLOCKED,
            true,
            "An event loop of " + member + " is blocked",
            "No task has started on %s for at least %d s, so the verticles there do not respond"
                .formatted(
                    SomeNames.of(threads, MAX_NAMES), EventLoop.BLOCKED_ROUNDS * ROUND_SECONDS),
            "The log of "
                + member
                + " shows where it is stuck. Move that code to executeBlocking or a worker"
                + " verticle. Restart the process if it does not continue."));
  }

  private static Problem problem(
      String code, boolean critical, String title, String text, String advice) {
    return new Problem(code, "", critical, title, text, advice, List.of(), 0);
  }
}
