package io.gossip.bench;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.impl.EventBusImpl;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * Measures requests between two nodes with and without the cluster manager's event bus
 * interceptors. The difference is smaller than that between two JVMs, so both nodes run in this
 * process, and the interceptors are removed and restored between turns.
 */
public final class InterceptorsBench {
  private final List<Interceptors> interceptors = new ArrayList<>();

  /** The interceptors of one direction of an event bus. Vert.x has no API to list them. */
  private record Interceptors(EventBus bus, Field field, Handler<?>[] installed) {
    static Interceptors of(EventBus bus, String name) throws ReflectiveOperationException {
      Field field = EventBusImpl.class.getDeclaredField(name);
      field.setAccessible(true);
      Handler<?>[] installed = (Handler<?>[]) field.get(bus);
      if (installed.length == 0) {
        throw new IllegalStateException("The cluster manager has added no " + name);
      }
      return new Interceptors(bus, field, installed);
    }

    void enable(boolean enabled) {
      try {
        field.set(bus, enabled ? installed : new Handler<?>[0]);
      } catch (IllegalAccessException e) {
        throw new LinkageError("Cannot set the " + field.getName() + " of this Vert.x version", e);
      }
    }
  }

  private InterceptorsBench() {}

  /** The argument is the file to which the results are added. */
  public static void main(String[] arguments) throws Exception {
    Thread.currentThread().setUncaughtExceptionHandler(ClusterRun::fail);
    Path file = Path.of(arguments[0]);
    ClusterPlan plan = new ClusterPlan(Set.of(), List.of(), 0, 64, 60_000, 8_000, file.getParent());
    new ClusterResults(file).add("gossip", plan, new InterceptorsBench().measure(plan));
    System.exit(0);
  }

  private JsonObject measure(ClusterPlan plan) throws Exception {
    List<Integer> ports = ClusterBench.freePorts(2);
    Vertx caller = start(0, ports);
    start(1, ports)
        .eventBus()
        .consumer("echo", message -> message.reply(message.body()))
        .completion()
        .await();
    ClusterLoad load =
        new ClusterLoad(
            plan,
            caller.getOrCreateContext(),
            List.of(ProcessHandle.current().pid()),
            System.err::println);
    load.add("withInterceptors", plan.inFlight(), requests(caller, true));
    load.add("withoutInterceptors", plan.inFlight(), requests(caller, false));
    JsonObject figures = load.warmUp(() -> {});
    load.measure(figures, () -> {});
    return figures;
  }

  private Vertx start(int number, List<Integer> ports) throws ReflectiveOperationException {
    Vertx vertx = ClusterRun.start(ClusterKind.GOSSIP.manager(number, ports)).await();
    interceptors.add(Interceptors.of(vertx.eventBus(), "inboundInterceptors"));
    interceptors.add(Interceptors.of(vertx.eventBus(), "outboundInterceptors"));
    return vertx;
  }

  /** The calls of each turn are numbered from 0. */
  private IntFunction<Future<?>> requests(Vertx caller, boolean intercepted) {
    return number -> {
      if (number == 0) {
        interceptors.forEach(each -> each.enable(intercepted));
      }
      return caller.eventBus().request("echo", "0123456789");
    };
  }
}
