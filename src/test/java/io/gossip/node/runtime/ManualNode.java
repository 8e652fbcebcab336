package io.gossip.node.runtime;

import static io.gossip.Futures.await;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Origin;
import io.gossip.core.protocol.Identity;
import io.gossip.node.GossipOptions;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.SilentMember;
import io.gossip.node.UserState;
import io.gossip.node.stats.MonotonicClock;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.VertxInternal;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A node named "a" whose clock and timers move only when the test advances them. It does not probe,
 * so its silent members stay alive.
 */
final class ManualNode implements AfterEachCallback {
  static final long START_MILLIS = 1_700_000_000_000L;

  private record Due(long at, long period, Handler<Long> handler) {}

  final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
  final GossipOptions options =
      LoopbackPeers.quick("a").setWatchers(0).setTcpPings(false).setTcpTimeoutMillis(600_000);

  /** The delays requested from {@link Vertx#timer}, which end at once. */
  final List<Long> delays = new CopyOnWriteArrayList<>();

  private final Map<String, SilentMember> members = new HashMap<>();
  private final Map<Long, Due> timers = new ConcurrentSkipListMap<>();
  private final AtomicLong elapsed = new AtomicLong();
  private final AtomicLong lastTimer = new AtomicLong();
  private GossipNode node;

  GossipNode create() {
    Vertx manual =
        (Vertx)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {VertxInternal.class},
                (self, method, arguments) -> intercept(method, arguments));
    MonotonicClock clock =
        new MonotonicClock(() -> START_MILLIS + elapsed.get(), () -> elapsed.get() * 1_000_000);
    node =
        new GossipNode(
            manual,
            options,
            event -> {},
            UserState.NONE,
            clock,
            LoopbackPeers.socketAndTimer(manual));
    return node;
  }

  GossipNode start(String... others) throws Exception {
    await(create().start());
    for (String name : others) {
      join(name);
    }
    return node;
  }

  SilentMember member(String name) throws IOException {
    if (!members.containsKey(name)) {
      members.put(name, new SilentMember());
    }
    return members.get(name);
  }

  void join(String name) throws Exception {
    join(name, Announcement.PLAIN);
  }

  void join(String name, Announcement announcement) throws Exception {
    Identity own = await(node.get(running -> running.peer().identity()));
    receive(
        name, new Alive(1, name, member(name).address, own.meta(), own.versions(), announcement));
  }

  void receive(String from, GossipMessage message) throws Exception {
    Origin origin = new Origin(member(from).address, 100);
    await(node.execute(running -> running.parts().inputs().received(origin, message)));
  }

  /** Leaves the cluster, and advances the clock beyond the leave timeout. */
  void leaveGroup() throws Exception {
    Future<Void> left = node.leaveGroup();
    advance(10_000);
    await(left);
  }

  void advance(long millis) throws Exception {
    await(node.execute(running -> advanceTo(elapsed.get() + millis)));
  }

  int timers() {
    return timers.size();
  }

  long counter(String name) throws Exception {
    return await(node.stats()).getJsonObject("counters").getLong(name, 0L);
  }

  private void advanceTo(long end) {
    for (int i = 0; i < 100_000; i++) {
      Long id =
          timers.keySet().stream()
              .min(Comparator.comparingLong(each -> timers.get(each).at))
              .orElse(null);
      if (id == null || timers.get(id).at > end) {
        elapsed.set(end);
        return;
      }
      Due due = timers.remove(id);
      elapsed.set(due.at);
      if (due.period > 0) {
        timers.put(id, new Due(due.at + due.period, due.period, due.handler));
      }
      due.handler.handle(id);
    }
    throw new IllegalStateException("the timers do not let the clock advance");
  }

  private Object intercept(Method method, Object[] arguments) throws ReflectiveOperationException {
    return switch (method.getName()) {
      case "setTimer" -> schedule(arguments, 0);
      // Only the protocol period has an initial delay.
      case "setPeriodic" -> arguments.length == 3 ? 0L : schedule(arguments, (Long) arguments[0]);
      case "cancelTimer" -> timers.remove((Long) arguments[0]) != null;
      case "timer" -> {
        delays.add((Long) arguments[0]);
        yield vertx.timer(1);
      }
      default -> method.invoke(vertx, arguments);
    };
  }

  @SuppressWarnings("unchecked")
  private long schedule(Object[] arguments, long period) {
    long id = lastTimer.incrementAndGet();
    timers.put(
        id, new Due(elapsed.get() + (Long) arguments[0], period, (Handler<Long>) arguments[1]));
    return id;
  }

  @Override
  public void afterEach(ExtensionContext context) throws Exception {
    try {
      await(vertx.close());
    } finally {
      for (SilentMember member : members.values()) {
        member.close();
      }
    }
  }
}
