package io.gossip.node.transport;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.wire.LinkHandshake;
import io.gossip.node.HandTimers;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.dns.DnsClient;
import io.vertx.core.dns.DnsClientOptions;
import io.vertx.core.internal.ContextBuilder;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.WorkerPool;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.SharedData;
import java.lang.reflect.Proxy;
import java.net.ConnectException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Function;

/** An event loop without threads or I/O. The test completes whatever is requested from it. */
final class FakeLoop {
  /** Implements the methods of an interface by name. */
  interface Methods {
    Object call(String name, Object[] arguments);
  }

  record Dial(String address, NetClientOptions options, Promise<NetSocket> result) {}

  final HandTimers timers = new HandTimers();
  final Vertx vertx = fake(VertxInternal.class, this::vertxMethod);
  final Context context = fake(ContextInternal.class, this::contextMethod);
  final Queue<Dial> dials = new ArrayDeque<>();

  /**
   * The results of pending worker tasks. Most query the host, so only {@link #runWork} runs them.
   */
  final Queue<Promise<Object>> work = new ArrayDeque<>();

  Function<DnsClientOptions, DnsClient> dns;
  int openClients;
  private final Map<Promise<Object>, Callable<?>> workerTasks = new HashMap<>();
  private final Queue<Handler<Void>> tasks = new ArrayDeque<>();

  /** A method that returns null returns the fake instead, if its type allows that. */
  @SuppressWarnings("ReferenceEquality") // It implements equals.
  static <T> T fake(Class<T> type, Methods methods) {
    return type.cast(
        Proxy.newProxyInstance(
            FakeLoop.class.getClassLoader(),
            new Class<?>[] {type},
            (self, method, arguments) ->
                switch (method.getName()) {
                  case "equals" -> self == arguments[0];
                  case "hashCode" -> System.identityHashCode(self);
                  case "toString" -> type.getSimpleName();
                  default -> {
                    Object result = methods.call(method.getName(), arguments);
                    Class<?> returned = method.getReturnType();
                    yield result == null && returned.isInterface() && returned.isInstance(self)
                        ? self
                        : result;
                  }
                }));
  }

  @SuppressWarnings("unchecked")
  static <T> Handler<T> handler(Object argument) {
    return (Handler<T>) argument;
  }

  /** Runs the queued tasks, including those that they add. */
  void runTasks() {
    for (int i = 0; !tasks.isEmpty(); i++) {
      assertTrue(i < 10_000, "the tasks do not end");
      tasks.remove().handle(null);
    }
  }

  /** Runs the pending worker tasks, including those that their results add. */
  void runWork() {
    while (!work.isEmpty()) {
      Promise<Object> result = work.remove();
      try {
        result.complete(workerTasks.remove(result).call());
      } catch (Exception e) {
        result.fail(e);
      }
    }
  }

  /** Fires the oldest timer so many times. */
  void tick(int times) {
    runTasks();
    for (int i = 0; i < times; i++) {
      timers.fire();
      runTasks();
    }
  }

  /** Completes the oldest connection attempt. */
  FakeSocket connect() {
    FakeSocket remote = new FakeSocket(this, "127.0.0.1");
    dials.remove().result().complete(remote.socket);
    return remote;
  }

  /** Completes the oldest connection attempt and the handshake of its link. */
  FakeSocket openLink() {
    FakeSocket remote = connect();
    remote.take();
    remote.send(LinkHandshake.challenge());
    return remote;
  }

  /** Fails the oldest connection attempt. */
  void refuse() {
    dials.remove().result().fail(new ConnectException("refused"));
    runTasks();
  }

  private Object vertxMethod(String name, Object[] arguments) {
    return switch (name) {
      case "setTimer" -> timers.vertx().setTimer((Long) arguments[0], handler(arguments[1]));
      case "cancelTimer" -> timers.vertx().cancelTimer((Long) arguments[0]);
      case "runOnContext" -> tasks.add(handler(arguments[0]));
      case "getOrCreateContext" -> context;
      case "createNetClient" -> client((NetClientOptions) arguments[0]);
      case "createDnsClient" -> dns.apply((DnsClientOptions) arguments[0]);
      // Workers needs the remaining methods to create a pool.
      case "sharedData" ->
          fake(SharedData.class, (method, all) -> fake(LocalMap.class, (any, key) -> null));
      case "contextBuilder" ->
          fake(ContextBuilder.class, (method, all) -> method.equals("build") ? context : null);
      case "workerPool" -> new WorkerPool(ForkJoinPool.commonPool(), null);
      case "createSharedWorkerExecutor" ->
          fake(WorkerExecutor.class, (method, all) -> submit((Callable<?>) all[0]));
      default -> throw new UnsupportedOperationException(name);
    };
  }

  private Object contextMethod(String name, Object[] arguments) {
    return switch (name) {
      case "owner" -> vertx;
      case "runOnContext" -> tasks.add(handler(arguments[0]));
      case "beginDispatch", "endDispatch", "nettyEventLoop" -> null;
      default -> throw new UnsupportedOperationException(name);
    };
  }

  private Future<Object> submit(Callable<?> task) {
    Promise<Object> result = Promise.promise();
    work.add(result);
    workerTasks.put(result, task);
    return result.future();
  }

  private NetClient client(NetClientOptions options) {
    openClients++;
    return fake(
        NetClient.class,
        (name, arguments) -> {
          if (name.equals("close")) {
            openClients--;
            return Future.succeededFuture();
          }
          String address = arguments[1] + ":" + arguments[0];
          return Future.<NetSocket>future(result -> dials.add(new Dial(address, options, result)));
        });
  }
}
