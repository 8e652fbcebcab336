package io.gossip.bench;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.impl.EventBusImpl;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.IntFunction;

/**
 * Measures the cost of the event bus interceptors and of encryption. It is smaller than the
 * difference between two JVMs, so a plain and an encrypted cluster run in this process, and the
 * interceptors are removed and restored between turns.
 */
public final class OverheadRun {
  private static final int MAX_STARTS = 10;

  private final List<Interceptors> interceptors = new ArrayList<>();

  /** The interceptors of one direction of an event bus. Vert.x has no API to list them. */
  private record Interceptors(EventBus bus, Field field, List<Handler<?>> installed) {
    static Interceptors of(EventBus bus, String name) throws ReflectiveOperationException {
      Field field = EventBusImpl.class.getDeclaredField(name);
      field.setAccessible(true);
      Handler<?>[] installed = (Handler<?>[]) field.get(bus);
      if (installed.length == 0) {
        throw new IllegalStateException("The cluster manager has added no " + name);
      }
      return new Interceptors(bus, field, List.of(installed));
    }

    void enable(boolean enabled) {
      try {
        field.set(bus, enabled ? installed.toArray(Handler<?>[]::new) : new Handler<?>[0]);
      } catch (IllegalAccessException e) {
        throw new LinkageError("Cannot set the " + field.getName() + " of this Vert.x version", e);
      }
    }
  }

  private OverheadRun() {}

  /** Prints the figures as one line of JSON. The argument is the longest warm-up in seconds. */
  public static void main(String[] arguments) throws Exception {
    Thread.currentThread().setUncaughtExceptionHandler(ClusterRun::fail);
    long warmUpMillis = Long.parseLong(arguments[0]) * 1_000;
    ClusterPlan plan =
        new ClusterPlan(Set.of(), List.of(), 1_024, 64, 0, warmUpMillis, 3_000, Path.of(""));
    System.out.println(new OverheadRun().measure(plan).encode());
    System.exit(0);
  }

  private JsonObject measure(ClusterPlan plan) throws Exception {
    List<Vertx> plain = cluster("gossip");
    List<Vertx> encrypted = cluster("gossip-encrypted");
    for (Vertx node : plain) {
      interceptors.add(Interceptors.of(node.eventBus(), "inboundInterceptors"));
      interceptors.add(Interceptors.of(node.eventBus(), "outboundInterceptors"));
    }
    plain.get(1).eventBus().consumer("echo", message -> message.reply("")).completion().await();
    JsonObject figures = new JsonObject();
    ClusterLoad requests = load(plan, plain.get(0));
    requests.add("withInterceptors", plan.inFlight(), requests(plain.get(0), true));
    requests.add("withoutInterceptors", plan.inFlight(), requests(plain.get(0), false));
    ClusterLoad puts = load(plan, plain.get(0));
    addPuts(puts, "plain", plain.get(0), plan);
    addPuts(puts, "encrypted", encrypted.get(0), plan);
    for (ClusterLoad load : List.of(requests, puts)) {
      load.warmUp(() -> {});
      load.measure(figures, () -> {});
    }
    return figures;
  }

  private static ClusterLoad load(ClusterPlan plan, Vertx caller) {
    List<Long> pids = List.of(ProcessHandle.current().pid());
    return new ClusterLoad(plan, caller.getOrCreateContext(), pids, System.err::println);
  }

  private static void addPuts(ClusterLoad load, String name, Vertx caller, ClusterPlan plan)
      throws TimeoutException {
    ClusterLoad.Store store = ClusterNodes.store(caller.sharedData());
    load.add(name + "Put10", 1, caller.getOrCreateContext(), ClusterLoad.puts(store, "put", 10));
    load.add(
        name + "Puts",
        plan.inFlight(),
        caller.getOrCreateContext(),
        ClusterLoad.puts(store, "puts", plan.throughputBytes()));
  }

  /** Starts three nodes, of which the first is a follower. */
  private static List<Vertx> cluster(String kind) throws IOException, TimeoutException {
    for (int start = 0; start < MAX_STARTS; start++) {
      List<Integer> ports = ClusterBench.freePorts(ClusterBench.NODES);
      List<Vertx> nodes = new ArrayList<>();
      for (int number = 0; number < ports.size(); number++) {
        nodes.add(ClusterNodes.start(ClusterKind.named(kind).manager(number, ports)).await());
      }
      ClusterNodes.store(nodes.get(0).sharedData()).put("first", "").await();
      if (!ClusterNodes.leads(nodes.get(0), ports)) {
        return nodes;
      }
      nodes.forEach(node -> node.close().await());
    }
    throw new IOException("the first node became the leader in " + MAX_STARTS + " starts");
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
