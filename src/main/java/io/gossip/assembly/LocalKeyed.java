package io.gossip.assembly;

import io.gossip.bus.internal.KeyedJson;
import io.gossip.services.ServiceHost;
import io.gossip.services.keyed.Departure;
import io.gossip.services.keyed.KeyedEndpoint;
import io.gossip.services.keyed.KeyedHost;
import io.gossip.services.keyed.KeyedMember;
import io.gossip.services.keyed.Settings;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** One keyed service of a member, on a thread of its own. Thread-safe. */
@NullMarked
public final class LocalKeyed {
  private final String service;
  private final ServiceHost host;
  private final KeyedHost application;
  private final KeyedMember member;
  private volatile KeyedStats stats;

  LocalKeyed(
      String service,
      Settings defaults,
      ServiceHost host,
      Function<LocalKeyed, KeyedHost> application) {
    this.service = service;
    this.host = host;
    this.application = application.apply(this);
    this.member = new KeyedMember(service, defaults, host, this.application, KeyedJson.JSON);
    this.stats = KeyedStats.of(service, member);
  }

  LocalKeyed start() {
    run(member::start);
    run(this::tick);
    return this;
  }

  private void tick() {
    host.after(KeyedEndpoint.TICK_MILLIS, this::tick);
    updateStats();
  }

  /** Runs a task on the only thread that may use the {@link #member}. */
  public void run(Runnable task) {
    host.later(task);
  }

  public KeyedMember member() {
    return member;
  }

  public KeyedHost application() {
    return application;
  }

  public KeyedStats stats() {
    return stats;
  }

  /** Call it on the service's thread, before reporting a change that the caller may look for. */
  public void updateStats() {
    stats = KeyedStats.of(service, member);
  }

  Departure.Service departing(Executor callbacks) {
    return new Departing(this, member, callbacks);
  }

  private record Departing(LocalKeyed service, KeyedMember member, Executor callbacks)
      implements Departure.Service {
    @Override
    public void drain(Runnable done) {
      Runnable drained =
          () -> {
            service.updateStats();
            callbacks.execute(done);
          };
      service.run(() -> member.drain(drained));
    }

    @Override
    public void awaitRequests(Consumer<Boolean> done) {
      service.run(() -> member.awaitRequests(quiet -> callbacks.execute(() -> done.accept(quiet))));
    }

    @Override
    public void refuseRequests() {
      service.run(member::refuseRequests);
    }

    @Override
    public void endDrain() {
      service.run(member::endDrain);
    }
  }
}
