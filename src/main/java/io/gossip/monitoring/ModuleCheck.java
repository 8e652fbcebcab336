package io.gossip.monitoring;

import io.gossip.isolation.Contexts;
import io.gossip.isolation.VertxModules;
import io.gossip.isolation.VertxModules.Conflict;
import io.gossip.member.internal.PeerProblems;
import io.gossip.member.internal.Problem;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports incompatible Vert.x modules: once in the log, and as a problem of each peer. It never
 * delays or fails a start, because the application may not use the code that is broken.
 */
@NullMarked
public final class ModuleCheck {
  private static final Logger LOG = LoggerFactory.getLogger(ModuleCheck.class);
  private static final AtomicBoolean STARTED = new AtomicBoolean();
  private static final AtomicBoolean USES_JDBC = new AtomicBoolean();

  private static volatile List<Problem> problems = List.of();

  private ModuleCheck() {}

  /** Starts the check, unless that has been done. The peer and the dashboard can each be alone. */
  public static void start() {
    if (STARTED.compareAndSet(false, true)) {
      // Not a worker, because Vert.x may close when the conflict fails the start.
      new Thread(ModuleCheck::check, "gossip-module-check").start();
    }
  }

  /**
   * Includes the JDBC client, which applications inherit from this library even if it is unused.
   */
  public static void startWithJdbc() {
    if (USES_JDBC.compareAndSet(false, true)) {
      STARTED.set(false);
    }
    start();
  }

  /** Lists the result among the problems of a peer, until its verticle is undeployed. */
  public static void report(Context verticle, Monitoring monitoring) {
    start();
    Runnable withdraw = monitoring.report(Monitoring.Scope.LOCAL, () -> problems);
    Contexts.onUndeploy(
        verticle,
        () -> {
          withdraw.run();
          return Future.succeededFuture();
        });
  }

  private static synchronized void check() {
    try {
      List<Conflict> conflicts =
          VertxModules.conflicts(ModuleCheck.class.getClassLoader(), USES_JDBC.get());
      if (!conflicts.isEmpty() && !problems.contains(problem(conflicts))) {
        Problem problem = problem(conflicts);
        LOG.error("{}: {}. {}", problem.title(), problem.text(), problem.advice());
        problems = List.of(problem);
      }
    } catch (IOException | RuntimeException e) {
      LOG.debug("Cannot read the versions of the Vert.x modules", e);
    }
  }

  private static Problem problem(List<Conflict> conflicts) {
    String text =
        conflicts.stream()
            .map(each -> each.module() + " does not work with " + each.dependency())
            .collect(Collectors.joining("; ", "calls can fail, because ", ""));
    String advice =
        "Import the BOM io.vertx:vertx-dependencies:"
            + VertxModules.newestVersion(conflicts)
            + ", and remove the versions of individual Vert.x modules.";
    return PeerProblems.of(PeerProblems.VERTX_MODULES, "", text, advice, List.of());
  }
}
