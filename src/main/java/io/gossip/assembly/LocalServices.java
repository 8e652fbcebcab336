package io.gossip.assembly;

import io.gossip.assembly.shutdown.BusRequests;
import io.gossip.isolation.ContextLoop;
import io.gossip.isolation.Contexts;
import io.gossip.member.internal.Printable;
import io.gossip.services.Loop;
import io.gossip.services.ServiceLog;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.security.SecureRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The part of a {@link LocalMember} that runs in one Vert.x instance. Thread-safe. */
@NullMarked
public final class LocalServices {
  /** Connects this instance to the cluster manager's peer, which is bound to this host and port. */
  public record Relay(String host, int port, Supplier<Future<?>> release) {}

  private static final SecureRandom RANDOM = new SecureRandom();

  private final RunningServices running;
  private final AtomicReference<@Nullable Relay> relay = new AtomicReference<>();
  private final RequestPort requestPort = new RequestPort();
  private final BusRequests requests;

  LocalServices(Vertx vertx, LocalMember member) {
    this.requests = new BusRequests(vertx);
    this.running = member.addServices(new VertxPlatform(vertx));
  }

  /** Returns a log of services, whose messages can contain the names that users have chosen. */
  public static ServiceLog logOf(Class<?> api) {
    Logger logger = LoggerFactory.getLogger(api);
    return (level, message, cause) -> {
      String line = Printable.of(message);
      switch (level) {
        case ERROR -> logger.error(line, cause);
        case WARNING -> logger.warn(line, cause);
        default -> logger.info(line, cause);
      }
    };
  }

  public RunningServices running() {
    return running;
  }

  public BusRequests requests() {
    return requests;
  }

  public RequestPort requestPort() {
    return requestPort;
  }

  public AtomicReference<@Nullable Relay> relay() {
    return relay;
  }

  private record VertxPlatform(Vertx vertx) implements RunningServices.Platform {
    @Override
    public Loop newLoop() {
      return new ContextLoop(Contexts.detached(vertx));
    }

    @Override
    public MemberClock clock() {
      return MemberClock.SYSTEM;
    }

    @Override
    public long random() {
      return RANDOM.nextLong();
    }

    @Override
    public boolean stopping() {
      return Contexts.closing(vertx);
    }
  }
}
