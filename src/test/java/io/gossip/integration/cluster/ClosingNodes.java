package io.gossip.integration.cluster;

import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.Arrays;
import java.util.List;

/**
 * Vert.x 5.2.3 throws when an event bus write fails on a closing connection, because {@code
 * SendContext.tryFail} always returns false. A probe can be in flight when a node closes, and the
 * suites of Vert.x fail on any unhandled exception.
 */
final class ClosingNodes {
  private ClosingNodes() {}

  /** From now on, the nodes ignore that exception. They report all others as before. */
  static List<Vertx> ignoreFailedWrites(List<Vertx> nodes) {
    for (Vertx node : nodes) {
      Handler<Throwable> report = node.exceptionHandler();
      if (report != null) {
        node.exceptionHandler(
            failure -> {
              if (!isFailedWrite(failure)) {
                report.handle(failure);
              }
            });
      }
    }
    return nodes;
  }

  private static boolean isFailedWrite(Throwable failure) {
    StackTraceElement[] stack = failure.getStackTrace();
    return stack.length > 0
        && stack[0].getClassName().equals(Promise.class.getName())
        && stack[0].getMethodName().equals("fail")
        && Arrays.stream(stack).noneMatch(frame -> frame.getClassName().startsWith("io.gossip."));
  }
}
