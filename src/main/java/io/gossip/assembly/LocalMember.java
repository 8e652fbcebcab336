package io.gossip.assembly;

import io.gossip.assembly.shutdown.Shutdown;
import io.gossip.assembly.shutdown.Shutdown.PeerSteps;
import io.gossip.assembly.shutdown.Shutdown.Reason;
import io.gossip.bus.internal.PeerStatus;
import io.gossip.isolation.Contexts;
import io.gossip.monitoring.Monitoring;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Shareable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Where the layers of one member meet: its peer, calls, services, shared data and monitoring. It
 * outlasts redeployments of the peer. Look it up for each use, because a relay can connect a Vert.x
 * instance to another member. Thread-safe.
 */
@NullMarked
public final class LocalMember implements Shareable {
  private record Peer(AttachedPeer attached, Promise<Void> ended) {}

  private final Monitoring monitoring;
  private final KeyChanges keyChanges = new KeyChanges();
  private final DeliveryHolds deliveryHolds = new DeliveryHolds();
  private final Map<Vertx, LocalServices> services = new ConcurrentHashMap<>();
  private final List<RunningServices> running = new CopyOnWriteArrayList<>();
  private final AtomicReference<@Nullable ServiceLink> link = new AtomicReference<>();
  private final Map<Vertx, Supplier<JsonObject>> stores = new ConcurrentHashMap<>();
  private final AtomicReference<@Nullable Peer> peer = new AtomicReference<>();
  private final AtomicReference<@Nullable MemberCalls> calls = new AtomicReference<>();
  private final AtomicReference<@Nullable MemberData> data = new AtomicReference<>();
  private final AtomicReference<@Nullable Supplier<Future<?>>> handover = new AtomicReference<>();
  private final AtomicReference<@Nullable Context> application = new AtomicReference<>();
  private volatile @Nullable MemberCalls fakeCalls;
  private volatile boolean node;
  private volatile @Nullable ServiceData serviceData;

  public LocalMember() {
    this(new Monitoring());
  }

  public LocalMember(Monitoring monitoring) {
    this.monitoring = monitoring;
    monitoring.sections().add(stats -> ServiceStats.addTo(stats, this));
    monitoring.report(() -> LocalJobs.problems(this));
  }

  /** Returns the member with this address prefix, whether or not its peer is deployed. */
  public static LocalMember of(Vertx vertx, String prefix) {
    return registry(vertx).computeIfAbsent(prefix, first -> new LocalMember());
  }

  /** Returns the services of a Vert.x instance, which stay the same if its member changes. */
  public static LocalServices servicesIn(Vertx vertx, String prefix) {
    LocalServices known = of(vertx, prefix).services.get(vertx);
    return known == null ? addServicesIn(vertx, prefix) : known;
  }

  private static synchronized LocalServices addServicesIn(Vertx vertx, String prefix) {
    LocalMember member = of(vertx, prefix);
    return member.services.computeIfAbsent(vertx, member::createServices);
  }

  private LocalServices createServices(Vertx vertx) {
    LocalServices created = new LocalServices(vertx, this);
    PeerSteps none = new PeerSteps(Future::succeededFuture);
    Contexts.onClose(vertx, () -> LocalShutdown.run(vertx, Reason.CLOSE, List.of(created), none));
    return created;
  }

  /** Becomes the member of a Vert.x instance, and takes over the services of that instance. */
  public void registerIn(Vertx vertx, String prefix) {
    synchronized (LocalMember.class) {
      LocalMember previous = registry(vertx).put(prefix, this);
      if (previous != null && !previous.equals(this)) {
        LocalServices moved = services.computeIfAbsent(vertx, previous.services::remove);
        if (moved != null) {
          moved.running().moveTo(this);
        }
      }
    }
  }

  /** Leaves the services of a Vert.x instance to a new member, which has no peer yet. */
  public void withdrawFrom(Vertx vertx, String prefix) {
    if (equals(registry(vertx).get(prefix))) {
      new LocalMember().registerIn(vertx, prefix);
      keyChanges.abandon(vertx);
    }
  }

  private static LocalMap<String, LocalMember> registry(Vertx vertx) {
    return vertx.sharedData().getLocalMap(LocalMember.class.getName());
  }

  public Monitoring monitoring() {
    return monitoring;
  }

  public KeyChanges keyChanges() {
    return keyChanges;
  }

  public DeliveryHolds deliveryHolds() {
    return deliveryHolds;
  }

  /** Returns a live view of the services in all Vert.x instances. */
  List<RunningServices> running() {
    return running;
  }

  /** Adds the services of an application. */
  public RunningServices addServices(RunningServices.Platform platform) {
    RunningServices added = new RunningServices(platform, this);
    running.add(added);
    return added;
  }

  /** Gives the services a peer, before its first event. */
  public ServiceLink connect(MemberPeer offered) {
    ServiceLink connected = new ServiceLink(this, offered, serviceData);
    link.set(connected);
    return connected;
  }

  void disconnect(ServiceLink connected) {
    if (link.compareAndSet(connected, null)) {
      running.forEach(each -> each.view.listAgain());
    }
  }

  @Nullable ServiceLink link() {
    return link.get();
  }

  /** Returns the calls to other members, or null if no peer is deployed. */
  public @Nullable MemberCalls calls() {
    return calls.get();
  }

  /** Sets the {@link #calls}, and returns an action that withdraws them. */
  public Runnable useCalls(MemberCalls offered) {
    return use(calls, offered);
  }

  /**
   * Returns a context of the Vert.x instance whose handlers take this member's direct requests, or
   * null if they go to the peer's own event bus.
   */
  public @Nullable Context application() {
    return application.get();
  }

  /** Sets the {@link #application}, and returns an action that withdraws it. */
  public Runnable useApplication(Context offered) {
    return use(application, offered);
  }

  /** Returns the shared data; empty if the member has neither that nor the cluster manager. */
  public Optional<MemberData> data() {
    return Optional.ofNullable(data.get());
  }

  /** Sets the {@link #data}, and returns an action that withdraws it. */
  public Runnable useData(MemberData offered) {
    return use(data, offered);
  }

  /** Sets the shared data for the services of the next peer; null if it has none. */
  public void sharesData(@Nullable ServiceData offered) {
    serviceData = offered;
  }

  /** Whether a real peer runs without shared data. */
  public boolean lacksSharedData() {
    return peer.get() != null && serviceData == null;
  }

  /** Passes this member's part of the data to the others, before its peer announces the leave. */
  public Future<?> handOverData() {
    Supplier<Future<?>> current = handover.get();
    return current == null ? Future.succeededFuture() : current.get();
  }

  /** Sets what {@link #handOverData} runs, and returns an action that withdraws it. */
  public Runnable useHandover(Supplier<Future<?>> offered) {
    return use(handover, offered);
  }

  private static <T> Runnable use(AtomicReference<@Nullable T> slot, T offered) {
    slot.set(offered);
    return () -> slot.compareAndSet(offered, null);
  }

  /** Like {@link #useCalls}, for a {@code FakeGossip}. */
  public Runnable useFake(MemberCalls offered) {
    fakeCalls = offered;
    return useCalls(offered);
  }

  /** Whether a running {@code FakeGossip} takes the place of the peer. */
  public boolean fake() {
    MemberCalls current = calls.get();
    return current != null && current.equals(fakeCalls);
  }

  /**
   * Attaches a peer, unless the member already has one.
   *
   * @return an action that reports the end of the peer
   */
  public Optional<Runnable> attach(AttachedPeer offered) {
    Peer attached = new Peer(offered, Promise.promise());
    if (!peer.compareAndSet(null, attached)) {
      return Optional.empty();
    }
    Runnable withdrawCalls = useCalls(offered.calls());
    return Optional.of(
        () -> {
          if (peer.compareAndSet(attached, null)) {
            withdrawCalls.run();
            monitoring.storeMissed(false);
            attached.ended.complete();
          }
        });
  }

  /** Returns the real peer, if one is deployed. */
  public Optional<AttachedPeer> peer() {
    return Optional.ofNullable(peer.get()).map(Peer::attached);
  }

  /** Asks the peer for its status, unless none is attached. The result completes on any thread. */
  public Optional<Future<PeerStatus>> status() {
    return peer().map(AttachedPeer::status);
  }

  /**
   * Lets a peer in this Vert.x instance read the problems of its store without a request.
   *
   * @param problems the fields of {@code gossip.storage.stats} that report them. It is called on
   *     any thread
   * @return an action that withdraws the store
   */
  public Runnable addStore(Vertx vertx, Supplier<JsonObject> problems) {
    stores.put(vertx, problems);
    return () -> stores.remove(vertx, problems);
  }

  /** Returns the problems of the store of {@link #addStore}; empty if there is no such store. */
  public Optional<JsonObject> storeProblems(Vertx vertx) {
    return Optional.ofNullable(stores.get(vertx)).map(Supplier::get);
  }

  /** Completes on any thread, once the peer has published its last event or if there is none. */
  public Future<Void> peerEnded() {
    Peer current = peer.get();
    return current == null ? Future.succeededFuture() : current.ended.future();
  }

  public void joinedAsNode(boolean joined) {
    node = joined;
  }

  /**
   * Whether the peer has joined for the cluster manager or for shared data, so that a node ID
   * contains its name.
   */
  public boolean joinedAsNode() {
    return node;
  }

  /** Runs the {@link Shutdown}, and fails only if its announcement does. */
  public Future<Void> stop(Vertx vertx, Reason reason, PeerSteps steps) {
    return LocalShutdown.run(vertx, reason, services.values(), steps);
  }
}
