package io.gossip.node;

import io.gossip.bus.OthersAnswer;
import io.gossip.bus.WatchesAnswer;
import io.gossip.member.Bytes;
import io.gossip.member.Dialect;
import io.gossip.member.HostAndPort;
import io.gossip.member.MemberAddress;
import io.gossip.message.Signer;
import io.gossip.peer.Peer;
import io.gossip.protocol.ProtocolConfig;
import io.gossip.serf.IncomingQuery;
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
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One peer on real sockets, without the event bus. Its methods may be called from any thread;
 * everything runs on the context in which it was started, and so does the listener.
 */
public final class GossipNode {
  private static final Logger LOG = LoggerFactory.getLogger(GossipNode.class);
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
  private final String run = HexFormat.of().toHexDigits(SECURE.nextLong());
  private final NodeCommands commands = new NodeCommands(this);
  private final NodeState state = new NodeState(this);
  private volatile Stage stage = Stage.NEW;
  private volatile NodeStart.Started started;
  private volatile Context context;
  private String fate = "the peer is not running";
  private AtEnd end;
  private NodeStart start;
  private NodeParts parts;
  private RunningPeer peer;
  private OwnView view;
  private OwnSettings settings;

  /**
   * A node that is not started yet.
   *
   * @throws IllegalArgumentException if two options do not go together
   */
  public GossipNode(Vertx vertx, GossipOptions options, NodeListener listener) {
    this(vertx, options, listener, UserState.NONE);
  }

  /**
   * A node whose push/pulls carry the application's state.
   *
   * @throws IllegalArgumentException if two options do not go together, or the dialect is Serf's,
   *     which has no room for it
   */
  public GossipNode(
      Vertx vertx, GossipOptions options, NodeListener listener, UserState userState) {
    this(
        vertx,
        options,
        listener,
        userState,
        new MonotonicClock(),
        new GossipVerticle.SocketAndTimer(vertx));
  }

  /** A node of a host with this clock. */
  GossipNode(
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
    this.protocol = options.toProtocolConfig();
    this.listeners.add(listener);
    this.userState = userState;
    if (userState != UserState.NONE && options.toDialect() != Dialect.MEMBERLIST) {
      throw new IllegalArgumentException(
          "dialect must be memberlist when a user state is set, was " + options.getDialect());
    }
  }

  /** What others are told of the options. Not worked out at the start, which it would hold up. */
  private synchronized Future<Bytes> told() {
    if (told == null) {
      told = vertx.executeBlocking(() -> EffectiveSettings.value(options), false);
    }
    return told;
  }

  /**
   * Adds a listener; before the start. Each hears all events, in the same order, and for each event
   * they are called in the order in which they were added.
   *
   * @throws IllegalStateException if the node has started: what was before would be missing
   */
  public GossipNode listen(NodeListener listener) {
    if (stage != Stage.NEW) {
      throw new IllegalStateException("listeners must be added before the node is started");
    }
    listeners.add(listener);
    return this;
  }

  /** Starts without anything remembered. */
  public Future<Void> start() {
    return start(Remembered.NOTHING);
  }

  /**
   * Binds the ports, chooses the address to advertise and starts the peer. It has started whether
   * or not it reaches anybody.
   */
  public Future<Void> start(Remembered remembered) {
    return start(name -> Future.succeededFuture(Optional.of(remembered)));
  }

  /** The same with a memory that is asked once the ports are bound. */
  Future<Void> start(Memory memory) {
    if (stage != Stage.NEW) {
      return Future.failedFuture(new IllegalStateException("a node can be started only once"));
    }
    stage = Stage.STARTING;
    context = vertx.getOrCreateContext();
    return onContext(() -> startHere(memory));
  }

  private Future<Void> startHere(Memory memory) {
    needStarting();
    end = AtEnd.of(context, this::close);
    return KeyringFile.open(vertx, options)
        .compose(keys -> startHere(memory, keys))
        .recover(problem -> closeHere().transform(closed -> Future.<Void>failedFuture(problem)));
  }

  private Future<Void> startHere(Memory memory, NodeKeys keys) {
    needStarting();
    parts =
        NodeParts.of(
            vertx, context, clock, resources, options, protocol, keys, listeners, userState);
    ProtocolConfig budget = ProtocolConfigs.without(parts.packets().overhead(), protocol);
    start = new NodeStart(vertx, context, options, parts, resources);
    return start
        .steps(memory)
        .compose(
            found -> {
              needStarting();
              started = found;
              parts.packets().attach(found.ports().socket());
              peer =
                  new RunningPeer(
                      start.config(found, budget),
                      run,
                      new SplittableRandom(SECURE.nextLong()),
                      NodeStart.tagCodec(options.toDialect()),
                      parts,
                      peer -> found.signer().ifPresent(signer -> sign(peer, signer)),
                      this::nameLost,
                      this::askedWhy);
              view =
                  peer.tellView(
                      vertx, options.toViewInterval(), new SplittableRandom(SECURE.nextLong()));
              if (options.toStateConfig().enabled()) {
                settings =
                    peer.tellSettings(vertx, this::told, new SplittableRandom(SECURE.nextLong()));
              }
              stage = Stage.RUNNING;
              int known = found.remembered().peers().size();
              LOG.info(
                  "{} is listening on {}, with {} other members known", name(), address(), known);
              return Future.<Void>succeededFuture();
            });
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

  /** The port listened on; 0 before the start. */
  public int actualPort() {
    return started == null ? 0 : started.ports().port();
  }

  /** The name of this peer; {@code null} before the start. */
  public String name() {
    return started == null ? null : started.name();
  }

  /** Where others are told to reach this peer; {@code null} before the start. */
  public MemberAddress address() {
    return started == null ? null : started.address();
  }

  /**
   * The public key that others know this peer by, in base64; empty if it signs nothing, or before
   * the start.
   */
  public String publicKey() {
    return started == null
        ? ""
        : started
            .signer()
            .map(signer -> Base64.getEncoder().encodeToString(signer.key().toArray()))
            .orElse("");
  }

  /** Random id of this start. */
  public String run() {
    return run;
  }

  /** All members as this peer sees them now. */
  public Future<MemberList> members() {
    return call(peer -> Future.succeededFuture(peer.members()));
  }

  /**
   * Looks a host up afresh and joins each of its addresses. When it has joined, this node holds the
   * state of the group.
   *
   * @return why none of them could be joined; empty if at least one could
   */
  public Future<String> join(HostAndPort host) {
    return call(peer -> peer.join(host));
  }

  /**
   * Waits until this node has joined its group and holds all the state that another member held at
   * a moment after this call; on a join that is the member that took it in. A node without seeds is
   * the first of its group, and in step at once. Where no seed answers this ends when one does, or
   * with the node: give it a {@code timeout}.
   */
  public Future<Void> inStep() {
    return call(peer -> peer.state().caughtUp(true));
  }

  /**
   * Replaces the own tags and returns them. Fails with {@link io.gossip.member.LimitExceeded} if
   * they do not fit.
   */
  public Future<Map<String, String>> setTags(Map<String, String> tags) {
    return call(peer -> Future.succeededFuture(peer.setTags(tags)));
  }

  /**
   * Waits until every member that is present has the tags and the state that this node has written
   * until now. Serf agents and others that hold no state have to know the tags alone. Who fails or
   * leaves meanwhile does not count.
   *
   * @param millis to wait at most, 1 or more
   * @return the names of the members that have not confirmed it in time; empty if all have it
   */
  public Future<List<String>> everywhere(long millis) {
    return call(peer -> peer.everywhere(millis));
  }

  /**
   * Announces a maintenance: this peer's absence raises no alarm until then.
   *
   * @param millis for how long, up to seven days; 0 ends it
   */
  public Future<Void> away(long millis) {
    return call(
        peer -> {
          peer.away(millis);
          return Future.succeededFuture();
        });
  }

  /** Leaves the group, waits until that has been spread, and goes on answering. */
  public Future<Void> leaveGroup() {
    return call(peer -> peer.leave());
  }

  /** Comes back after {@link #leaveGroup}; without effect on a peer that has not left. */
  public Future<Void> rejoin() {
    return call(
        peer -> {
          peer.rejoin();
          return Future.succeededFuture();
        });
  }

  /** What it can be asked to say to its group. */
  public NodeCommands commands() {
    return commands;
  }

  /** The state that it shares with its group. */
  public NodeState state() {
    return state;
  }

  /** Counters, gauges and histograms. */
  public Future<JsonObject> stats() {
    return call(peer -> Future.succeededFuture(peer.stats()));
  }

  /** Whether all hold the same view, as {@code schema/agreement.json} describes it. */
  public Future<JsonObject> agreement() {
    return call(peer -> Future.succeededFuture(peer.agreement()));
  }

  /** Brings the count of datagrams that the system has dropped up to date, for {@link #stats}. */
  Future<Void> countLost() {
    return call(peer -> parts.packets().countLost(context));
  }

  /** Which members are set otherwise than this one, as {@code schema/drift.json} has it. */
  public Future<JsonObject> drift() {
    return told().compose(own -> call(peer -> Future.succeededFuture(peer.drift(own))));
  }

  /** Who watches a member and whom it watches; UnknownMember if there is none of that name. */
  public Future<WatchesAnswer> watches(String member) {
    return call(peer -> Future.succeededFuture(peer.watches(member)));
  }

  /**
   * Asks some other members what they know of one: first who accused it and who watches it. Answers
   * that do not come within moments are left out. UnknownMember if there is none of that name.
   */
  public Future<OthersAnswer> whyOthers(String member) {
    return call(peer -> peer.whyOthers(member));
  }

  /**
   * Leaves the group, answers a little longer for those who have not heard of it, and closes
   * everything.
   */
  public Future<Void> leave() {
    return leaveGroup().compose(left -> linger()).transform(lingered -> close());
  }

  private Future<Void> linger() {
    if (stage != Stage.RUNNING || !peer.accompanied()) {
      return Future.succeededFuture();
    }
    long millis = Math.min(2 * protocol.gossip().intervalMillis(), MAX_LINGER_MILLIS);
    return vertx.timer(millis, TimeUnit.MILLISECONDS).mapEmpty();
  }

  /** Closes everything at once, without a word to the group. */
  public Future<Void> close() {
    if (context == null) {
      stage = Stage.CLOSED;
      return Future.succeededFuture();
    }
    return onContext(this::closeHere);
  }

  private Future<Void> closeHere() {
    stage = Stage.CLOSED;
    if (settings != null) {
      settings.close();
    }
    if (view != null) {
      view.close();
    }
    if (parts != null) {
      parts.close();
    }
    if (peer != null) {
      peer.close();
    }
    if (end != null) {
      end.forget();
    }
    return start == null ? Future.succeededFuture() : start.close();
  }

  /** Runs on the node's context, and only while the peer runs. */
  <T> Future<T> call(Function<RunningPeer, Future<T>> body) {
    if (context == null) {
      return Future.failedFuture(new IllegalStateException("the peer has not started"));
    }
    return onContext(
        () -> {
          if (stage != Stage.RUNNING) {
            throw new IllegalStateException(fate);
          }
          return body.apply(peer);
        });
  }

  /**
   * Stops without a word, as Serf does: to leave would be taken for a leave of the name's owner.
   * Only after the input that told of it has ended.
   */
  private void nameLost(MemberAddress rival) {
    fate =
        "the name "
            + name()
            + " is already used by the live member at "
            + rival
            + ", so this peer has stopped; restart it with a different name (option name)";
    LOG.error(fate);
    context.runOnContext(
        later -> {
          if (stage == Stage.RUNNING) {
            closeHere();
            parts.listener().nameLost(name(), address(), rival);
          }
        });
  }

  /** Answered after the input that brought the question has ended. */
  private void askedWhy(IncomingQuery query) {
    call(
        peer -> {
          peer.testify(query);
          return Future.succeededFuture();
        });
  }

  private <T> Future<T> onContext(Supplier<Future<T>> body) {
    Promise<T> promise = Promise.promise();
    context.runOnContext(
        now -> {
          try {
            body.get().onComplete(promise);
          } catch (RuntimeException e) {
            promise.fail(e);
          }
        });
    return promise.future();
  }

  /** Feeds a datagram as if it had come in; on the node's context only. */
  PacketDoor packets() {
    return parts.packets();
  }

  /** The time that the peer goes by; on the node's context only. */
  long now() {
    return clock.now();
  }

  Context context() {
    return context;
  }
}
