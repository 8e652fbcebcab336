package io.gossip.integration.cluster;

import io.gossip.app.Gossip;
import io.gossip.harness.Application;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.shareddata.SharedData;
import java.lang.management.ManagementFactory;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.IntFunction;

/**
 * A member that repeats one kind of call until it fails. A command names the call, and has the
 * number of calls, how many of them may be open, and the size of the part that is large.
 */
public final class FillingNode {
  private final Gossip gossip;
  private final SharedData data;
  private final Deque<Lock> held = new ArrayDeque<>();
  private int windows;

  private FillingNode(Gossip gossip) {
    this.gossip = gossip;
    this.data = gossip.sharedData();
  }

  public static void main(String[] arguments) {
    Vertx vertx = Vertx.vertx();
    FillingNode node = new FillingNode(Gossip.start(vertx, new JsonObject(arguments[0])).await());
    Application.serve(vertx.getOrCreateContext(), node::run);
    System.exit(0);
  }

  private Future<?> run(String command, JsonArray arguments) {
    return switch (command) {
      case "stats" -> gossip.client().stats();
      case "heap" -> {
        System.gc();
        yield Future.succeededFuture(
            ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
      }
      default ->
          new Repetition(call(command, "x".repeat(arguments.getInteger(2))), arguments).start();
    };
  }

  private IntFunction<Future<?>> call(String command, String large) {
    return switch (command) {
      case "values" -> i -> data.getAsyncMap("m").compose(map -> map.put(i, large));
      case "remove" -> i -> data.getAsyncMap("m").compose(map -> map.remove(i));
      case "expect" -> i -> data.getAsyncMap("m").compose(map -> map.replaceIfPresent(i, large, 1));
      case "keys" -> i -> data.getAsyncMap("m").compose(map -> map.put(large + i, 1));
      case "get" -> i -> data.getAsyncMap("m").compose(map -> map.get(large + i));
      case "removeKeys" -> i -> data.getAsyncMap("m").compose(map -> map.remove(large + i));
      case "maps" -> i -> data.getAsyncMap(large + i).compose(map -> map.put("k", 1));
      case "clearMaps" -> i -> data.getAsyncMap(large + i).compose(map -> map.clear());
      case "counters" -> i -> data.getCounter(large + i).compose(Counter::incrementAndGet);
      case "reset" ->
          i ->
              data.getCounter(large + i)
                  .compose(counter -> counter.get().compose(n -> counter.compareAndSet(n, 0)));
      case "windows" -> _ -> gossip.increment(large + windows++, 1_000);
      case "longWindows" -> i -> gossip.increment(large + i, 3_600_000);
      case "locks" -> i -> data.getLock(large + i).onSuccess(held::add);
      case "lock" -> i -> data.getLock(large + i).onSuccess(Lock::release);
      case "wait" -> _ -> data.getLock(large).onSuccess(Lock::release);
      case "release" ->
          i -> {
            FencedLock lock = (FencedLock) held.remove();
            lock.release();
            return lock.held();
          };
      default -> throw new IllegalArgumentException(command);
    };
  }

  /** Completes with the numbers of calls that were made and that succeeded, and the first error. */
  private static final class Repetition {
    private final IntFunction<Future<?>> call;
    private final int count;
    private final int window;
    private final Promise<JsonObject> done = Promise.promise();
    private int made;
    private int open;
    private int succeeded;
    private String failure = "";
    private boolean calling;

    Repetition(IntFunction<Future<?>> call, JsonArray arguments) {
      this.call = call;
      this.count = arguments.getInteger(0);
      this.window = arguments.getInteger(1);
    }

    Future<JsonObject> start() {
      advance();
      return done.future();
    }

    private void advance() {
      if (calling) {
        return;
      }
      calling = true;
      while (open < window && made < count && failure.isEmpty()) {
        open++;
        call.apply(made++).onComplete((_, cause) -> ended(cause));
      }
      calling = false;
      if (open == 0) {
        done.tryComplete(JsonObject.of("made", made, "succeeded", succeeded, "failure", failure));
      }
    }

    private void ended(Throwable cause) {
      open--;
      if (cause == null) {
        succeeded++;
      } else if (failure.isEmpty()) {
        failure = cause.toString();
      }
      advance();
    }
  }
}
