package io.gossip.node.runtime;

import io.gossip.assembly.LocalMember;
import io.gossip.assembly.MemberCalls;
import io.gossip.bus.OthersAnswer;
import io.gossip.bus.TagUpdate;
import io.gossip.bus.internal.WatchesAnswer;
import io.gossip.core.message.Signer;
import io.gossip.core.peer.Peer;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.serf.IncomingQuery;
import io.gossip.core.wire.TagCodecs;
import io.gossip.core.wire.WireOptions;
import io.gossip.isolation.AlignedTimers;
import io.gossip.isolation.Contexts;
import io.gossip.isolation.Workers;
import io.gossip.member.Bytes;
import io.gossip.member.Dialect;
import io.gossip.member.HostAndPort;
import io.gossip.member.MemberAddress;
import io.gossip.member.StateEntry;
import io.gossip.member.internal.Printable;
import io.gossip.monitoring.Monitoring.Scope;
import io.gossip.node.GossipOptions;
import io.gossip.node.UserState;
import io.gossip.node.internal.Rule;
import io.gossip.node.stats.MemberReport;
import io.gossip.node.stats.MonotonicClock;
import io.gossip.node.stats.PeerStats;
import io.gossip.node.transport.InboundLinks;
import io.gossip.node.transport.NodeResources;
import io.gossip.node.transport.OutboundLinks;
import io.gossip.node.transport.PacketDoor;
import io.gossip.node.transport.PeerCalls;
import io.vertx.core.Completable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The peer that a {@code GossipVerticle} runs, without its event bus API. Its methods may be called
 * from any thread. All work, including calls to listeners, runs on the context on which the node
 * was started.
 */
public final class GossipNode {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.node.GossipNode");
  private static final SecureRandom SECURE = new SecureRandom();
  private static final long MAX_LINGER_MILLIS = 1_000;

  private enum Stage {
    NEW,
    STARTING,
    RUNNING,
    CLOSED
  }

  private final Vertx vertx;
  private final GossipOptions options;
  private final ProtocolConfig protocol;
  private Future<Bytes> told;
  private final List<NodeListener> listeners = new ArrayList<>();
  private final UserState userState;
  private final MonotonicClock clock;
  private final NodeResources resources;

  private final NodeCommands commands = new NodeCommands(this);
  private final NodeState state = new NodeState(this);
  private final PeerCalls calls = new PeerCalls();

  private volatile String run = newRun();
  private volatile Stage stage = Stage.NEW;
  private volatile NodeStart.Started started;
  private volatile Context context;
  private volatile Thread thread;
  private volatile Executor callbacks = Runnable::run;
  private LocalMember member = new LocalMember();
  private String fate = "the peer is not running";
  private Runnable removeEndHook = () -> {};
  private Runnable withdrawProblems = () -> {};
  private long checks = -1;
  private NodeStart start;
  private PeerSetup setup;
  private SavedStateLoader store;

  /** The last restart under a new name, for which calls wait. It never fails. */
  private Future<Void> renaming = Future.succeededFuture();

  private NodeParts parts;
  private RunningPeer peer;
  private OwnView view;
  private OwnSettings settings;
  private OutboundLinks links;

  /**
   * Creates a node without starting it.
   *
   * @throws IllegalArgumentException if two options conflict, if an address is not a loopback
   *     address and {@code encrypt} is not set, or if the dialect does not support a user state
   */
  public GossipNode(
      Vertx vertx,
      GossipOptions options,
      NodeListener listener,
      UserState userState,
      MonotonicClock clock,
      NodeResources resources) {
    this.resources = resources;
    this.vertx = vertx;
    this.clock = clock;
    this.options = new GossipOptions(options);
    this.options.checkTogether();
    NetworkRule.checkOptions(this.options);
    this.protocol = OptionValues.protocol(options);
    this.listeners.add(calls::changed);
    this.listeners.add(event -> setup.changed(event.member()));
    this.listeners.add(event -> parts.keys().changed(vertx, event.member()));
    this.listeners.add(listener);
    this.userState = userState;
    if (userState != UserState.NONE && OptionValues.dialect(options) != Dialect.MEMBERLIST) {
      throw new IllegalArgumentException(
          "dialect must be memberlist when a user state is set, was " + options.getDialect());
    }
  }

  /** What others are told of the options. Not worked out at the start, which it would hold up. */
  private synchronized Future<Bytes> told() {
    if (told == null) {
      told = Workers.COMPUTE.run(vertx, () -> EffectiveSettings.value(options));
    }
    return told;
  }

  /**
   * Adds a listener. Every listener receives all events in the same order, and listeners are called
   * in the order in which they were added.
   *
   * @throws IllegalStateException if the node has already started
   */
  public GossipNode listen(NodeListener listener) {
    if (stage != Stage.NEW) {
      throw new IllegalStateException("listeners must be added before the node is started");
    }
    listeners.add(listener);
    return this;
  }

  /**
   * Sets the executor that completes the futures, and calls the query handlers, of callers on other
   * threads. By default they run on the node's context, where a blocking handler stalls the peer.
   *
   * @param ordered must run its tasks one at a time and in order
   */
  public GossipNode callbackExecutor(Executor ordered) {
    callbacks = Objects.requireNonNull(ordered, "ordered");
    return this;
  }

  /** Connects this node to the other layers of its member, before it is started. */
  void member(LocalMember shared) {
    member = shared;
  }

  boolean present(String name) {
    return parts != null && parts.report().present(name);
  }

  /** Returns the executor for the callbacks of a call that the current thread makes. */
  Executor callbacks() {
    return Thread.currentThread() == thread ? Runnable::run : callbacks;
  }

  /** Starts the node without saved state. */
  public Future<Void> start() {
    return start(Remembered.NOTHING);
  }

  /**
   * Binds the ports, selects the advertised address and starts the peer. Succeeds even if no other
   * member is reachable.
   */
  public Future<Void> start(Remembered remembered) {
    return start(name -> Future.succeededFuture(Optional.of(remembered)));
  }

  /** The same with a memory that is asked once the ports are bound. */
  Future<Void> start(SavedStateLoader memory) {
    return start(memory, new PeerSetup(options, null));
  }

  Future<Void> start(SavedStateLoader memory, PeerSetup stored) {
    if (stage != Stage.NEW) {
      return Future.failedFuture(new IllegalStateException("a node can be started only once"));
    }
    stage = Stage.STARTING;
    setup = stored;
    store = memory;
    context = vertx.getOrCreateContext();
    return onContext(() -> startHere(memory));
  }

  private Future<Void> startHere(SavedStateLoader memory) {
    needStarting();
    Contexts.requireOpen(context, "peer");
    thread = Thread.currentThread();
    member.monitoring().stopsWith(vertx);
    // Vert.x does not call stop on a verticle that is still starting.
    removeEndHook = Contexts.onEnd(context, this::close);
    return KeyringFile.open(vertx, options)
        .compose(keys -> startHere(memory, keys, Optional.empty()))
        .recover(problem -> closeHere().transform(closed -> Future.<Void>failedFuture(problem)));
  }

  private Future<Void> startHere(
      SavedStateLoader memory, NodeKeys keys, Optional<NameChange> change) {
    needStarting();
    Function<NodeListener, MemberReport> reports =
        to ->
            new MemberReport(
                member.monitoring(),
                () -> onHost(now()),
                state::setOrDelete,
                to::recovered,
                to::sharedData);
    parts =
        NodeParts.of(
            vertx, context, clock, resources, options, protocol, keys, reports, listeners,
            userState);
    ProtocolConfig budget = ProtocolConfigs.without(parts.packets().overhead(), protocol);
    start = new NodeStart(vertx, context, options, parts, resources);
    return start
        .steps(memory, change.map(NameChange::port).orElse(options.getPort()))
        .compose(found -> setup.load().map(found))
        .compose(
            found -> {
              needStarting();
              if (change.isPresent() && !mayRename()) {
                throw new IllegalStateException("the node ID already contains the name");
              }
              started = found;
              parts.packets().attach(found.ports().socket());
              peer =
                  new RunningPeer(
                      start.config(found, budget, setup),
                      run,
                      new SplittableRandom(SECURE.nextLong()),
                      TagCodecs.of(OptionValues.dialect(options)),
                      parts,
                      peer -> {
                        found.signer().ifPresent(signer -> sign(peer, signer));
                        peer.yieldsName(this::mayRename);
                        setup.prepare(peer, parts.keys());
                      },
                      this::nameLost,
                      this::askedWhy,
                      member.monitoring());
              if (change.isEmpty()) {
                peer.deleteTransientKeys();
                calls.serve(
                    DirectMessages.ENDPOINT,
                    (from, body, timeout) -> DirectMessages.received(peer, from, body));
              }
              view =
                  peer.tellView(
                      vertx,
                      OptionValues.viewInterval(options),
                      new SplittableRandom(SECURE.nextLong()));
              if (OptionValues.state(options).enabled()) {
                settings =
                    peer.tellSettings(vertx, this::told, new SplittableRandom(SECURE.nextLong()));
              }
              withdrawProblems = member.monitoring().report(Scope.LOCAL, peer::problems);
              checks =
                  AlignedTimers.setPeriodic(
                      vertx, MemberReport.CHECK_MILLIS, due -> parts.report().check());
              startCalls();
              stage = Stage.RUNNING;
              int known = found.remembered().peers().size();
              LOG.info(
                  "{} is listening on {}, with {} other members known",
                  Printable.of(name()),
                  address(),
                  known);
              NetworkRule.notice(options).ifPresent(LOG::info);
              return Future.<Void>succeededFuture();
            });
  }

  private static String newRun() {
    return HexFormat.of().toHexDigits(SECURE.nextLong());
  }

  private void startCalls() {
    parts
        .inbound()
        .upgrade(
            calls.start(
                context,
                name(),
                parts.keys().wire(options),
                parts.counters(),
                parts.faults(),
                peer::liveAddress,
                options.getTcpTimeoutMillis()));
  }

  private void sign(Peer peer, Signer signer) {
    Map<String, Bytes> listed = new HashMap<>();
    options.getMemberKeys().forEach((name, key) -> listed.put(name, Rule.publicKey(name, key)));
    peer.signing(signer, listed);
    LOG.info("Signing enabled with public key {}", publicKey());
  }

  private void needStarting() {
    if (stage != Stage.STARTING) {
      throw new IllegalStateException("the peer was closed during startup");
    }
  }

  /** Returns the listen port, or 0 before the node has started. */
  public int actualPort() {
    return started == null ? 0 : started.ports().port();
  }

  /**
   * Returns the name of this peer, or {@code null} before the node has started. A generated name
   * changes if another live member has it.
   */
  public String name() {
    return started == null ? null : started.name();
  }

  /**
   * Returns the advertised address, or {@code null} before the node has started. An automatically
   * selected address changes when the host's addresses do.
   */
  public MemberAddress address() {
    return started == null
        ? null
        : Objects.requireNonNullElse(parts.advertised().current(), started.address());
  }

  /** Returns whether the advertised address is lost, or is loopback beside seeds on other hosts. */
  public boolean addressLost() {
    return started != null && parts.advertised().unusable();
  }

  /**
   * Returns this peer's base64-encoded public key. The result is empty if signing is disabled or
   * the node has not started.
   */
  public String publicKey() {
    return started == null
        ? ""
        : started
            .signer()
            .map(signer -> Base64.getEncoder().encodeToString(signer.key().toArray()))
            .orElse("");
  }

  /** Returns the run ID, which is generated randomly at each start. */
  public String run() {
    return run;
  }

  /** Returns this peer's current member list. */
  public Future<MemberList> members() {
    return get(peer -> peer.members());
  }

  /**
   * Resolves a host and joins the cluster through each of its addresses. After a successful join,
   * this node has the cluster's state.
   *
   * @return an empty string if at least one address was joined, otherwise the reason for the
   *     failure
   */
  public Future<String> join(HostAndPort host) {
    Optional<String> refusal = NetworkRule.joinRefusal(options, host);
    if (refusal.isPresent()) {
      return call(peer -> Future.succeededFuture(refusal.get()));
    }
    return call(
        peer ->
            peer.join(host)
                .compose(
                    problem ->
                        problem.isEmpty()
                            ? Future.succeededFuture(problem)
                            : joinIfRenamed(peer, host, problem)));
  }

  private Future<String> joinIfRenamed(RunningPeer before, HostAndPort host, String problem) {
    return call(after -> after == before ? Future.succeededFuture(problem) : join(host))
        .otherwise(problem);
  }

  /**
   * Waits until this node has joined the cluster and has all the state that another member had at
   * some time after this call. During a join, that is the member it joined through. The first call
   * also waits up to 2 s for seeds that have not responded yet. Completes immediately for a node
   * without seeds.
   *
   * <p>If no seed responds, the future stays pending until one does or the node stops, so apply a
   * {@code timeout}.
   */
  public Future<Void> inStep() {
    return call(
        peer ->
            peer.caughtUp(true)
                .recover(ended -> renaming.isComplete() ? Future.failedFuture(ended) : inStep()));
  }

  /**
   * Returns whether this peer is a seed, and no other seed runs, as far as the network tells.
   *
   * @hidden
   */
  public Future<Boolean> firstSeed() {
    return get(running -> running.peer().firstSeed());
  }

  /**
   * Replaces this peer's tags and returns them. Fails with {@link
   * io.gossip.member.internal.LimitExceeded} if they are too large.
   */
  public Future<Map<String, String>> setTags(Map<String, String> tags) {
    return get(peer -> setup.tagsChanged(peer.setTags(tags)));
  }

  /** Changes some of this peer's tags atomically, and returns all. Fails like {@link #setTags}. */
  public Future<Map<String, String>> updateTags(TagUpdate update) {
    return get(
        running ->
            setup.tagsChanged(running.setTags(update.applyTo(running.peer().tags(running.now())))));
  }

  /**
   * Waits until every live member has received this node's current tags and state. Members without
   * shared state, such as Serf agents, need only the tags. Members that fail or leave in the
   * meantime are ignored.
   *
   * @param millis the timeout in milliseconds, at least 1
   * @return the names of the members that did not confirm in time; empty if all confirmed
   */
  public Future<List<String>> everywhere(long millis) {
    return call(
        peer ->
            peer.everywhere(millis)
                .recover(
                    ended ->
                        renaming.isComplete() ? Future.failedFuture(ended) : everywhere(millis)));
  }

  /**
   * Announces a maintenance window, during which this peer's absence raises no alerts.
   *
   * @param millis the duration in milliseconds, up to seven days; 0 ends the window
   */
  public Future<Void> away(long millis) {
    return execute(peer -> peer.away(millis));
  }

  /** Leaves the cluster and waits until the leave has been broadcast. The node keeps running. */
  public Future<Void> leaveGroup() {
    return call(peer -> peer.leave());
  }

  /** Rejoins the cluster after {@link #leaveGroup}. Has no effect if the peer has not left. */
  public Future<Void> rejoin() {
    return execute(peer -> peer.rejoin());
  }

  /** Returns the API for sending to the cluster. */
  public NodeCommands commands() {
    return commands;
  }

  /** Returns the shared state API. */
  public NodeState state() {
    return state;
  }

  /** Returns the peer's counters, gauges and histograms. */
  public Future<JsonObject> stats() {
    return get(peer -> peer.stats(List.of()));
  }

  /**
   * Reports whether all members have the same view, in the format of {@code schema/agreement.json}.
   */
  public Future<JsonObject> agreement() {
    return get(running -> PeerStats.agreement(running.peer(), now()));
  }

  /**
   * Checks which of the members in use have stopped responding. They are pinged several times a
   * second until two seconds after the last call that names them, so call this about every 100 ms
   * while sending to them. The result does not affect failure detection.
   *
   * @param avoided the members that the caller currently avoids, for {@link #stats()}
   * @return the unresponsive members among {@code inUse}, longest silence first
   */
  public Future<List<String>> unresponsive(Set<String> inUse, Set<String> avoided) {
    Set<String> used = new TreeSet<>(inUse);
    Set<String> avoiding = Set.copyOf(avoided);
    return get(peer -> peer.route(used, avoiding));
  }

  /** Brings the count of datagrams that the system has dropped up to date, for {@link #stats}. */
  Future<Void> countLost() {
    return call(peer -> parts.packets().countLost(context));
  }

  /**
   * Lists the members whose configuration differs from this peer's, in the format of {@code
   * schema/drift.json}.
   */
  public Future<JsonObject> drift() {
    return call(running -> told().compose(own -> get(peer -> peer.drift(own))));
  }

  /**
   * Lists the monitoring connections to and from a member. Fails with {@code UnknownMember} if
   * there is no such member.
   */
  public Future<WatchesAnswer> watches(String member) {
    return get(peer -> peer.watches(member));
  }

  /**
   * Queries other members for their view of a member, starting with those that suspected or monitor
   * it. Late responses are omitted. Fails with {@code UnknownMember} if there is no such member.
   */
  public Future<OthersAnswer> whyOthers(String member) {
    return call(peer -> peer.whyOthers(member));
  }

  /**
   * Leaves the cluster, responds briefly to members that have not yet seen the leave, and then
   * closes the node.
   */
  public Future<Void> leave() {
    return context == null ? close() : onContext(this::leaveHere);
  }

  /** Between two names, the peer is no member, and must not wait for a slow store. */
  private Future<Void> leaveHere() {
    return renaming.isComplete()
        ? leaveGroup()
            .compose(left -> linger())
            .transform(lingered -> onContext(this::flushAndClose))
        : closeHere();
  }

  private Future<Void> flushAndClose() {
    if (stage == Stage.RUNNING) {
      peer.flush();
    }
    return closeHere();
  }

  private Future<Void> linger() {
    if (stage != Stage.RUNNING || !peer.accompanied()) {
      return Future.succeededFuture();
    }
    long millis = Math.min(2 * protocol.gossip().intervalMillis(), MAX_LINGER_MILLIS);
    return vertx.timer(millis, TimeUnit.MILLISECONDS).mapEmpty();
  }

  /** Closes the node immediately, without notifying the cluster. */
  public Future<Void> close() {
    if (context == null) {
      stage = Stage.CLOSED;
      return Future.succeededFuture();
    }
    return onContext(this::closeHere);
  }

  private Future<Void> closeHere() {
    stage = Stage.CLOSED;
    removeEndHook.run();
    return endRun();
  }

  private Future<Void> endRun() {
    vertx.cancelTimer(checks);
    withdrawProblems.run();
    if (settings != null) {
      settings.close();
    }
    if (view != null) {
      view.close();
    }
    calls.close();
    if (links != null) {
      links.close();
    }
    if (parts != null) {
      parts.close();
    }
    if (peer != null) {
      peer.reportUnsent();
    }
    commands.close();
    return start == null ? Future.succeededFuture() : start.close();
  }

  /** Runs on the node's context, and only while the peer runs. */
  <T> Future<T> call(Function<RunningPeer, Future<T>> body) {
    if (context == null) {
      return Future.failedFuture(new IllegalStateException("the peer has not started"));
    }
    return onContext(
        () ->
            renaming.compose(
                renamed -> {
                  if (stage != Stage.RUNNING) {
                    throw new IllegalStateException(fate);
                  }
                  return body.apply(peer);
                }));
  }

  /** Like {@link #call}, for a result that is available immediately. */
  <T> Future<T> get(Function<RunningPeer, T> body) {
    return call(peer -> Future.succeededFuture(body.apply(peer)));
  }

  /** Like {@link #call}, for an action without a result. */
  Future<Void> execute(Consumer<RunningPeer> action) {
    return call(
        peer -> {
          action.accept(peer);
          return Future.succeededFuture();
        });
  }

  /**
   * Stops without a word, as Serf does: to leave would be taken for a leave of the name's owner.
   * Only after the input that told of it has ended.
   */
  private void nameLost(MemberAddress rival) {
    context.runOnContext(
        later -> {
          if (stage != Stage.RUNNING) {
            return;
          }
          if (mayRename()) {
            rename(rival);
          } else {
            stopWithoutName(address(), rival);
          }
        });
  }

  private boolean mayRename() {
    return setup.generated(name()) && !parts.leave().begun() && !member.joinedAsNode();
  }

  /** Starts a new run under another generated name. */
  private void rename(MemberAddress rival) {
    String taken = name();
    MemberAddress own = address();
    NameChange change = new NameChange(peer, actualPort());
    SavedStateLoader renamed = any -> change.open(context, store, setup, SECURE).map(Optional::of);
    Promise<Void> done = Promise.promise();
    renaming = done.future();
    stage = Stage.STARTING;
    run = newRun();
    Future.fromCompletionStage(endRun().toCompletionStage(), context)
        .compose(ended -> startHere(renamed, parts.keys(), Optional.of(change)))
        .onComplete(
            (running, failure) -> {
              if (failure == null) {
                LOG.warn(
                    "The generated name {} is already used by the live member at {}, so this peer is now named {}",
                    Printable.of(taken),
                    rival,
                    Printable.of(name()));
              } else if (stage == Stage.STARTING) {
                LOG.warn("Cannot replace the generated name: {}", failure.getMessage());
                stopWithoutName(own, rival);
              }
              done.complete();
            });
  }

  private void stopWithoutName(MemberAddress own, MemberAddress rival) {
    fate =
        "the name "
            + name()
            + " is already used by the live member at "
            + rival
            + ", so this peer has stopped; restart it "
            + (setup.generated(name())
                ? "to generate another name"
                : "with a different name (option name)");
    LOG.error(Printable.of(fate));
    closeHere();
    parts.listener().nameLost(name(), own, rival);
  }

  /** Answered after the input that brought the question has ended. */
  private void askedWhy(IncomingQuery query) {
    execute(peer -> peer.testify(query, commands));
  }

  private <T> Future<T> onContext(Supplier<Future<T>> body) {
    Promise<T> promise = Promise.promise();
    Executor caller = callbacks();
    Completable<T> done =
        (result, failure) -> caller.execute(() -> promise.complete(result, failure));
    context.runOnContext(
        now -> {
          try {
            body.get().onComplete(done);
          } catch (RuntimeException e) {
            done.fail(e);
          }
        });
    return promise.future();
  }

  /** See {@link PeerSetup#tagsStored}; on the node's context only. */
  Future<?> tagsStored() {
    return setup.tagsStored();
  }

  MemberCalls calls() {
    return calls;
  }

  /** Starts to accept links, and returns the sending side. Both end with this node. */
  Future<OutboundLinks> openLinks(BiConsumer<String, Bytes> receiver) {
    return get(
        running -> {
          WireOptions wire = parts.keys().wire(options);
          BiConsumer<String, Bytes> guarded =
              (from, message) -> parts.faults().guard("link", () -> receiver.accept(from, message));
          parts.inbound().upgrade(new InboundLinks(vertx, name(), wire, parts.counters(), guarded));
          links = new OutboundLinks(context, name(), wire, parts.counters());
          return links;
        });
  }

  /** Whether a member is known to be a vertx-gossip peer; on the node's context only. */
  boolean extended(String member) {
    return stage == Stage.RUNNING && peer.extended(member);
  }

  /** Whether the list of live entries includes this one; on the node's context only. */
  boolean isLive(StateEntry entry) {
    return stage == Stage.RUNNING && peer.isLive(entry);
  }

  /** Feeds a datagram as if it had come in; on the node's context only. */
  PacketDoor packets() {
    return parts.packets();
  }

  /** The time that the peer goes by; on the node's context only. */
  long now() {
    return clock.now();
  }

  /** Converts a time of {@link #now} to the host's clock. */
  long onHost(long time) {
    return clock.onHost(time);
  }

  Context context() {
    return context;
  }
}
