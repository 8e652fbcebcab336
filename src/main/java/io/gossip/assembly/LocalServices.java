package io.gossip.assembly;

import io.gossip.assembly.shutdown.BusRequests;
import io.gossip.assembly.shutdown.Shutdown.Singleton;
import io.gossip.services.keyed.Departure;
import io.gossip.services.keyed.KeyedMember;
import io.gossip.services.singleton.Candidate;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The part of a {@link LocalMember} that runs in one Vert.x instance. Thread-safe. */
@NullMarked
public final class LocalServices {
  /** A keyed service. */
  public interface Keyed {
    /** Runs a task on the only thread that may use the {@link #member}. */
    void run(Runnable task);

    KeyedMember member();

    KeyedStats stats();

    /** Returns equal objects for one executor. */
    Departure.Service departing(Executor callbacks);
  }

  /** Connects this instance to the cluster manager's peer, which is bound to this host and port. */
  public record Relay(String host, int port, Supplier<Future<?>> release) {}

  final Map<String, Keyed> keyed = new ConcurrentHashMap<>();
  final Set<Singleton> singletons = ConcurrentHashMap.newKeySet();
  final Map<String, Candidate> candidates = new ConcurrentHashMap<>();
  final Set<LocalJobs.Offer> jobs = ConcurrentHashMap.newKeySet();
  private final Map<String, Integer> candidacies = new ConcurrentHashMap<>();
  private final AtomicReference<@Nullable Relay> relay = new AtomicReference<>();
  private final RequestPort requestPort = new RequestPort();
  private final BusRequests requests;

  LocalServices(Vertx vertx) {
    this.requests = new BusRequests(vertx);
  }

  /** Returns a keyed service, which starts with its first use. */
  public Keyed keyed(String name, Supplier<Keyed> start) {
    return keyed.computeIfAbsent(name, first -> start.get());
  }

  /** Adds an offer, and returns an action that removes it. */
  public Runnable addSingleton(Singleton offer) {
    singletons.add(offer);
    return () -> singletons.remove(offer);
  }

  /** Lists the one candidate for a singleton, and returns an action that removes it. */
  public Runnable addCandidate(String name, Candidate candidate) {
    candidates.put(name, candidate);
    return () -> candidates.remove(name, candidate);
  }

  /** Adds an offer, and returns an action that removes it. */
  public Runnable addJob(LocalJobs.Offer offer) {
    jobs.add(offer);
    return () -> jobs.remove(offer);
  }

  /** Changes the number of elections for a task, and returns the new number. */
  public int countCandidacies(String task, int change) {
    Integer count =
        candidacies.merge(
            task, change, (before, added) -> before + added == 0 ? null : before + added);
    return count == null ? 0 : count;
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
}
