package io.gossip.cli.demo;

import io.gossip.assembly.AttachedPeer;
import io.gossip.assembly.LocalMember;
import io.gossip.bus.FailureCode;
import io.gossip.bus.internal.Addresses;
import io.gossip.cli.demo.PeerKind.Run;
import io.gossip.client.GossipClient;
import io.gossip.client.MemberFollower;
import io.gossip.client.MemberView;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.node.GossipOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The peers of the demo, and the actions that break and repair them. An action changes the peer's
 * state at once, and does its blocking work on a thread of its own. Thread-safe.
 */
public final class DemoCluster {
  /** A pause or a cut ends after this time, which is enough for the peer to be declared failed. */
  static final long FAULT_MILLIS = 15_000;

  /** Only this many peers run the application and can be broken. Further ones are bystanders. */
  private static final int MAX_PEERS = 9;

  /** Peers that stop together can wait long for each other, and nothing of theirs is kept. */
  private static final long STOP_MILLIS = 3_000;

  private static final Logger LOG = LoggerFactory.getLogger(DemoCluster.class);
  private static final String HOST = "127.0.0.1";
  private static final List<String> VERSIONS = List.of("2.4.1", "2.4.1", "2.4.0");

  private enum State {
    STARTING,
    RUNNING,
    PAUSED,
    CUT_OFF,
    CRASHED,
    RESTARTING;

    String text() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    List<Action> actions() {
      return switch (this) {
        case RUNNING -> List.of(Action.CRASH, Action.PAUSE, Action.CUT, Action.RESTART);
        case PAUSED, CUT_OFF -> List.of(Action.CRASH);
        case CRASHED -> List.of(Action.RESTART);
        case STARTING, RESTARTING -> List.of();
      };
    }
  }

  @FunctionalInterface
  private interface Step {
    void run() throws TimeoutException;
  }

  /** A peer over all its runs. */
  private static final class Peer {
    final int index;
    final String name;
    volatile State state = State.STARTING;
    volatile @Nullable Run run;
    volatile Runnable stopLoad = () -> {};
    volatile int port;
    volatile long healsAt;
    volatile String problem = "";

    /** Its steps run in order, so a restart waits until the crashed run has freed its files. */
    CompletableFuture<?> steps = CompletableFuture.completedFuture(true);

    Peer(int index, String name) {
      this.index = index;
      this.name = name;
    }
  }

  private final Vertx vertx;
  private final PeerKind kind;
  private final boolean clustered;
  private final Bystanders bystanders;
  private final Viewpoint viewpoint;
  private final Measurements measurements =
      new Measurements(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
  private final AtomicLong turns = new AtomicLong();
  private final List<Peer> peers = new ArrayList<>();
  private final Set<Action> tried = EnumSet.noneOf(Action.class);
  private boolean started;
  private volatile boolean stopping;

  /**
   * Creates a cluster without peers. A dashboard that is deployed in the given instance afterwards
   * shows it, and has its controls.
   *
   * @param folder for the peers' files
   */
  public DemoCluster(Vertx vertx, Path folder, boolean clustered) {
    this.vertx = vertx;
    this.kind = clustered ? new DemoNodes(folder) : new DemoPeers(folder);
    this.clustered = clustered;
    this.bystanders = new Bystanders(folder);
    this.viewpoint = new Viewpoint(vertx);
  }

  DemoRoutes controls() {
    return new DemoRoutes(this, viewpoint);
  }

  /** Starts one of the initial peers, and blocks until it runs. */
  public void startPeer() throws TimeoutException {
    if (all().size() == MAX_PEERS) {
      startBystander();
      return;
    }
    Peer peer = newPeer();
    start(peer);
    if (peer.index == 0) {
      await(viewpoint.show(runOf(peer).vertx()));
    }
  }

  private void startBystander() throws TimeoutException {
    GossipOptions options =
        options(MAX_PEERS + bystanders.count()).setSeeds(List.of(HOST + ":" + all().get(0).port));
    String name = options.getName();
    await(
        bystanders
            .start(options)
            .onSuccess(client -> client.follow(new Witness(name, () -> false))));
    measurements.intact(name, true);
  }

  /** Deploys the application on the initial peers, and then accepts actions. Blocks. */
  public void startApplication() throws TimeoutException {
    List<Peer> initial = all();
    await(deployApplication(initial.get(0)));
    await(Future.all(initial.stream().skip(1).map(this::deployApplication).toList()));
    for (Peer peer : initial) {
      running(peer);
    }
    synchronized (this) {
      started = true;
    }
  }

  /** Lets all peers leave at once. Succeeds within a few seconds, whether or not they have. */
  public Future<Void> stop() {
    stopping = true;
    List<Future<Void>> stopped = new ArrayList<>(List.of(bystanders.stop()));
    for (Peer peer : all()) {
      Run run = peer.run;
      if (run != null) {
        peer.stopLoad.run();
        run.machine().heal();
        stopped.add(run.stop().get());
      }
    }
    return Future.join(stopped)
        .timeout(STOP_MILLIS, TimeUnit.MILLISECONDS)
        .<Void>mapEmpty()
        .otherwiseEmpty();
  }

  /** Begins an action, and returns the name of its peer. An added peer gets a name of its own. */
  synchronized String act(Action action, @Nullable Object name) {
    if (!started || stopping) {
      throw FailureCode.CONFLICT.failure("the demo is " + (stopping ? "stopping" : "starting"));
    }
    Peer peer = action == Action.ADD ? added() : target(action, name);
    tried.add(action);
    peer.problem = "";
    switch (action) {
      case CRASH -> submit(peer, State.CRASHED, () -> crash(peer));
      case PAUSE -> interrupt(peer, action, State.PAUSED, Machine::pause);
      case CUT -> interrupt(peer, action, State.CUT_OFF, Machine::cutOff);
      case RESTART -> submit(peer, State.RESTARTING, () -> restart(peer, action));
      case ADD -> submit(peer, State.STARTING, () -> restart(peer, action));
    }
    return peer.name;
  }

  private Peer added() {
    if (peers.size() >= MAX_PEERS) {
      throw FailureCode.CONFLICT.failure(
          "peers can be added only while there are fewer than " + MAX_PEERS);
    }
    return newPeer();
  }

  private Peer target(Action action, @Nullable Object name) {
    if (!(name instanceof String)) {
      throw FailureCode.BAD_REQUEST.failure("peer must be the name of a peer, was " + name);
    }
    Peer peer =
        find(each -> each.name.equals(name))
            .orElseThrow(() -> FailureCode.NOT_FOUND.failure("the demo has no peer named " + name));
    if (!peer.state.actions().contains(action)) {
      throw FailureCode.CONFLICT.failure(
          "the action %s is not possible while %s is %s"
              .formatted(action.text(), name, peer.state.text()));
    }
    return peer;
  }

  private synchronized Peer newPeer() {
    Peer peer = new Peer(peers.size(), kind.name(peers.size()));
    peers.add(peer);
    return peer;
  }

  private synchronized void submit(Peer peer, State state, Step step) {
    peer.state = state;
    peer.steps =
        peer.steps.thenRunAsync(
            () -> attempt(peer, step),
            task -> {
              Thread thread = new Thread(task, "demo-" + peer.name);
              thread.setDaemon(true);
              thread.start();
            });
  }

  private void attempt(Peer peer, Step step) {
    try {
      step.run();
    } catch (Exception e) { // Vert.x throws the cause as it is, checked or not.
      if (!stopping) {
        LOG.warn("An action on {} has failed, so it counts as crashed", peer.name, e);
        peer.problem = Objects.requireNonNullElse(e.getMessage(), e.toString());
        peer.state = State.CRASHED;
        peer.port = 0; // Another socket may have taken it.
        Run run = peer.run;
        if (run != null) {
          kill(peer, run);
        }
      }
    }
  }

  private void crash(Peer peer) throws TimeoutException {
    Run run = runOf(peer);
    begin(Action.CRASH, peer);
    await(kill(peer, run));
  }

  /** The rest of the run ends without a network, so the others learn nothing from it. */
  private Future<Void> kill(Peer peer, Run run) {
    peer.run = null;
    run.machine().crash();
    peer.stopLoad.run();
    measurements.singleton(peer.name, false);
    return LocalMember.of(run.vertx(), Addresses.DEFAULT_PREFIX)
        .peer()
        .map(AttachedPeer::abort)
        .orElseGet(Future::succeededFuture)
        .eventually(run.closeFiles())
        .onComplete(closed -> run.vertx().close());
  }

  private void interrupt(Peer peer, Action action, State state, Consumer<Machine> fault) {
    Run run = runOf(peer);
    peer.healsAt = measurements.now() + FAULT_MILLIS;
    submit(
        peer,
        state,
        () -> {
          begin(action, peer);
          fault.accept(run.machine());
          peer.healsAt = measurements.now() + FAULT_MILLIS;
          vertx.setTimer(FAULT_MILLIS, due -> heal(peer, run, state));
        });
  }

  private synchronized void heal(Peer peer, Run run, State fault) {
    if (peer.state == fault && run.equals(peer.run)) {
      submit(
          peer,
          fault,
          () -> {
            measurements.returning(peer.name);
            run.machine().heal();
            running(peer);
          });
    }
  }

  private void restart(Peer peer, Action action) throws TimeoutException {
    begin(action, peer);
    Run previous = peer.run;
    if (previous != null) {
      peer.stopLoad.run();
      await(previous.stop().get());
      peer.run = null;
    }
    measurements.returning(peer.name);
    start(peer);
    await(deployApplication(peer));
    running(peer);
  }

  /** The dashboard moves to another peer first, so that it sees the whole effect. */
  private void begin(Action action, Peer peer) throws TimeoutException {
    await(chooseViewpoint());
    measurements.begin(action, peer.name);
  }

  private void running(Peer peer) throws TimeoutException {
    synchronized (this) {
      if (peer.state == State.CRASHED) {
        return;
      }
      peer.state = State.RUNNING;
      measurements.intact(peer.name, true);
    }
    await(chooseViewpoint());
  }

  /** Keeps the dashboard's peer for as long as it runs. */
  private synchronized Future<?> chooseViewpoint() {
    List<Vertx> running =
        peers.stream()
            .filter(peer -> peer.state == State.RUNNING)
            .map(peer -> runOf(peer).vertx())
            .toList();
    return running.stream().anyMatch(viewpoint::shows)
        ? Future.succeededFuture()
        : viewpoint.show(running.isEmpty() ? null : running.get(0));
  }

  private void start(Peer peer) throws TimeoutException {
    if (stopping) {
      throw new IllegalStateException("the demo is stopping");
    }
    Run run = kind.start(options(peer.index).setPort(peer.port).setSeeds(seedsFor(peer)));
    peer.port = run.port();
    peer.run = run;
    viewpoint.listenTo(run.vertx());
    GossipClient.create(run.vertx()).follow(new Witness(peer.name, run.machine()::crashed));
  }

  private GossipOptions options(int index) {
    String zone = "zone-" + "abc".charAt(index % 3);
    String version = VERSIONS.get(index % VERSIONS.size());
    return new GossipOptions()
        .setName(kind.name(index))
        .setHost(HOST)
        .setPort(0)
        .setTags(Map.of("role", kind.role(index), "zone", zone, "version", version));
  }

  /**
   * Returns one running peer as the seed. If none is running after the demo's start, returns all
   * others, because any of them may be restarted first.
   */
  private synchronized List<String> seedsFor(Peer starting) {
    List<Peer> others = peers.stream().filter(peer -> peer != starting && peer.port != 0).toList();
    List<Peer> running = others.stream().filter(peer -> peer.state == State.RUNNING).toList();
    return (running.isEmpty() ? others : running)
        .stream()
            .limit(started && running.isEmpty() ? MAX_PEERS : 1)
            .map(peer -> HOST + ":" + peer.port)
            .toList();
  }

  private Future<?> deployApplication(Peer peer) {
    Vertx own = runOf(peer).vertx();
    DemoCarts application = new DemoCarts(peer.name, runOf(peer).machine(), measurements, turns);
    peer.stopLoad = application::stopSending;
    Future<?> carts = own.deployVerticle(application);
    return clustered ? Future.all(carts, own.deployVerticle(new DemoShop())) : carts;
  }

  /** The response of {@code GET /api/v1/demo}. */
  synchronized JsonObject toJson() {
    JsonArray list = new JsonArray();
    for (Peer peer : peers) {
      JsonObject json =
          measurements
              .ofPeer(peer.name)
              .put("name", peer.name)
              .put("state", peer.state.text())
              .put("problem", peer.problem)
              .put("actions", peer.state.actions().stream().map(Action::text).toList());
      if (peer.state == State.PAUSED || peer.state == State.CUT_OFF) {
        json.put("leftMillis", Math.max(0, peer.healsAt - measurements.now()));
      }
      list.add(json);
    }
    return measurements
        .toJson()
        .put("peers", list)
        .put("canAdd", started && peers.size() < MAX_PEERS)
        .put("suggestion", suggestion());
  }

  /** Suggests the viewer's next action, preferring those that have not been tried. */
  private JsonObject suggestion() {
    Optional<Peer> crashed = find(peer -> peer.state == State.CRASHED);
    Optional<Peer> busiest =
        find(peer -> peer.state == State.RUNNING && measurements.runsSingleton(peer.name))
            .or(() -> find(peer -> peer.state == State.RUNNING));
    if (crashed.isPresent()) {
      return suggest(crashed.get(), "Restart %s. It rejoins and takes back its carts.");
    }
    if (!started || busiest.isEmpty() || find(peer -> peer.state != State.RUNNING).isPresent()) {
      return JsonObject.of(
          "text", started ? "Watch the other peers react." : "Starting the peers…");
    }
    Peer peer = busiest.get();
    if (peers.size() == 1) {
      return suggest(peer, "Add a peer, so that another one can take over from %s.");
    }
    if (!tried.contains(Action.CRASH)) {
      return suggest(peer, "Crash %s, and watch the other peers take over its work.");
    }
    if (!tried.contains(Action.PAUSE)) {
      return suggest(peer, "Pause %s. Silence takes longer to detect than a crash.");
    }
    if (!tried.contains(Action.CUT)) {
      return suggest(peer, "Cut off %s. It keeps running, but no packet gets through.");
    }
    if (!tried.contains(Action.ADD) && peers.size() < MAX_PEERS) {
      return suggest(peer, "Add a peer. Only its share of the carts moves.");
    }
    return suggest(
        peer,
        clustered
            ? "Crash two Raft voters to lose the quorum, and then restart them."
            : "Restart %s while it runs. It hands over its carts first.");
  }

  private static JsonObject suggest(Peer peer, String text) {
    return JsonObject.of("peer", peer.name, "text", text.formatted(peer.name));
  }

  private Optional<Peer> find(Predicate<Peer> wanted) {
    return peers.stream().filter(wanted).findFirst();
  }

  private synchronized List<Peer> all() {
    return List.copyOf(peers);
  }

  private static Run runOf(Peer peer) {
    return Objects.requireNonNull(peer.run, "the peer is not running");
  }

  private static void await(Future<?> future) throws TimeoutException {
    future.await(PeerKind.START_SECONDS, TimeUnit.SECONDS);
  }

  /** Reports one peer's view. A crashed run can outlast the start of the next one. */
  private final class Witness implements MemberFollower {
    private final String peer;
    private final BooleanSupplier crashed;

    Witness(String peer, BooleanSupplier crashed) {
      this.crashed = crashed;
      this.peer = peer;
    }

    @Override
    public void listed(MemberView view) {
      if (!crashed.getAsBoolean()) {
        measurements.view(
            peer, view.members().stream().collect(Collectors.toMap(Member::name, Member::state)));
      }
    }

    @Override
    public void changed(MemberEvent event, MemberView view) {
      if (!crashed.getAsBoolean()) {
        measurements.saw(peer, event.member().name(), event.member().state());
      }
    }

    @Override
    public void lost(Throwable why) {
      if (!crashed.getAsBoolean()) {
        measurements.view(peer, Map.of());
      }
    }
  }
}
