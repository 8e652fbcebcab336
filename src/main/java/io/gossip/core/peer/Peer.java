package io.gossip.core.peer;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Notice;
import io.gossip.core.message.Origin;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Run;
import io.gossip.core.message.Signer;
import io.gossip.core.message.StateMessage;
import io.gossip.core.message.TagCodec;
import io.gossip.core.message.Versions;
import io.gossip.core.protocol.Hash64;
import io.gossip.core.protocol.Identity;
import io.gossip.core.protocol.Lane;
import io.gossip.core.protocol.StreamFailure;
import io.gossip.core.protocol.Swim;
import io.gossip.core.protocol.Transport;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.serf.DialectRules;
import io.gossip.core.serf.Keys;
import io.gossip.core.serf.Serf;
import io.gossip.core.serf.SerfConfig;
import io.gossip.member.Bytes;
import io.gossip.member.Dialect;
import io.gossip.member.Evidence.Attempt;
import io.gossip.member.Member;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberCounts;
import io.gossip.member.internal.PeerProblems;
import io.gossip.member.internal.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * One whole peer. Single-threaded; owns no socket, clock, thread or logger. {@code now} is in epoch
 * milliseconds and must never go back: give it a monotonic clock that was set once.
 */
public final class Peer {
  private final PeerConfig config;
  private final Swim swim;
  private final InputProcessor inputs;
  private final FirstJoin firstJoin;
  private final Publisher publisher;
  private final Roster roster;
  private final Messages messages;
  private final Outbox eventOutbox;
  private final Outbox messageOutbox;
  private final TagCodec tags;
  private final SharedState state;
  private final DialectRules dialect;
  private final SerfCommands serf;
  private final WatchInputs watches;
  private final Canary canary;
  private final long runId;
  private final Partitions partitions;
  private final Replacements replacements;
  private final PeerDiagnosis standing;
  private final Reachability reachability;
  private final TagConfirmations tagConfirmations;

  /**
   * A peer that stands still until {@link #start}.
   *
   * @param run random id of this start of the peer
   * @param keys the keyring that key queries work on
   */
  public Peer(PeerConfig config, String run, RandomGenerator random, PeerCodecs codecs, Keys keys) {
    this.config = config;
    this.tags = codecs.tags();
    Bytes versions = Versions.of(config.dialect());
    this.swim =
        new Swim(
            config.name(), versions, config.protocol(), config.seeds(), random, codecs.encoder());
    this.runId = runId(run);
    swim.runId(runId);

    int percent = config.protocol().operations().partitionPercent();
    this.reachability =
        new Reachability(swim.door(), new SplittableRandom(config.name().hashCode()));
    Responders responders = new Responders(swim.door());
    this.state = new SharedState(swim.door(), config.state(), random);
    this.partitions = new Partitions(swim.door(), reachability, responders, percent, this::suspect);
    this.replacements = new Replacements(swim, responders, partitions::there, config.remembered());
    swim.replaceUnseenWith(replacements::replaceUnseen);
    this.standing = new PeerDiagnosis(swim, config, reachability, responders, replacements, state);
    reachability.onCrash(partitions::crashed);
    this.publisher = new Publisher(run, swim, tags, partitions);
    this.firstJoin = new FirstJoin(swim, state);
    this.eventOutbox = new Outbox(swim.door(), Lane.EVENT);
    this.messageOutbox = new Outbox(swim.door(), Lane.NOTICE);
    swim.leaveWaitsWhile(() -> unsent() > 0);
    this.tagConfirmations = new TagConfirmations(swim.door());
    this.messages = new Messages(swim.door(), config.dialect(), random, state.states()::channels);
    this.canary = new Canary(swim.door(), canaryMillis(), new SplittableRandom(run.hashCode()));
    this.roster = new Roster(run, codecs.encoder(), swim, publisher);
    if (config.dialect() == Dialect.SERF) {
      SerfConfig limits =
          SerfConfig.defaults(config.protocol().gossip().intervalMillis())
              .replaying(config.replayEvents());
      Serf layer = new Serf(swim.door(), limits, codecs.serf(), tags, keys, random);
      swim.under(layer);
      layer.tags(config.tags());
      dialect = layer;
    } else {
      PlainRules plain = new PlainRules(swim.door());
      swim.under(plain);
      dialect = plain;
    }
    this.inputs =
        new InputProcessor(
            swim, dialect, List.of(eventOutbox, messageOutbox), state, firstJoin, this::door);
    this.watches = new WatchInputs(swim, inputs);
    this.serf = dialect instanceof Serf layer ? new SerfCommands(layer, inputs, eventOutbox) : null;
  }

  /**
   * Lets each push/pull carry the application's state, which is asked for each time.
   *
   * @throws UnsupportedOperationException in Serf's dialect, where that place is Serf's
   */
  public void carry(Supplier<Bytes> userState) {
    if (dialect instanceof PlainRules plain) {
      plain.carry(userState);
    } else {
      throw new UnsupportedOperationException("user state requires the memberlist dialect");
    }
  }

  /** Shares with other peers of the process what members say of themselves; before the start. */
  public void sharing(Identity.Pool identities) {
    swim.sharing(identities);
  }

  /**
   * Signs what it says of itself, and believes others that sign only with their key; before the
   * start.
   *
   * @param listed public keys of members that are believed with no other, by name
   */
  public void signing(Signer signer, Map<String, Bytes> listed) {
    swim.signing(signer, listed);
  }

  /** See {@link Swim#yieldsName}. */
  public void yieldsName(BooleanSupplier yields) {
    swim.yieldsName(yields);
  }

  /** See {@link Swim#ignore}. */
  public void ignore(List<MemberAddress> addresses) {
    swim.ignore(addresses);
  }

  /** See {@link Swim#resume}. */
  public void resume(
      List<String> oldSeeds, boolean labeled, Consumer<List<MemberAddress>> settled) {
    swim.resume(oldSeeds, labeled, settled);
  }

  /** See {@link Swim#leftBefore}. */
  public void leftBefore() {
    swim.leftBefore();
  }

  /**
   * Restores which stored members had been {@link #replaced}; before the start.
   *
   * @param changed is given the names for the next run whenever they change
   */
  public void resumeReplaced(List<String> before, Consumer<List<String>> changed) {
    replacements.resume(before, changed);
  }

  /** The same for the replacements that are not final yet; before the start. */
  public void resumeProbations(PendingReplacements before, Consumer<PendingReplacements> changed) {
    replacements.resume(before, changed);
  }

  /** Returns the {@link Run#id} under which a run is announced. */
  public static long runId(String run) {
    return new Hash64().add(run).value() >>> Integer.SIZE;
  }

  /** Returns the last known run of each alive or suspect member, including this one. */
  public Map<String, Run> liveRuns() {
    return swim.door().liveRuns();
  }

  /** Returns the last known run of a member, if it is alive or suspect. */
  public Optional<Run> liveRun(String name) {
    return swim.door().liveRun(name);
  }

  /** What it says of itself at its start. */
  public Identity identity() {
    return new Identity(
            config.name(),
            config.address(),
            tags.encode(config.tags()),
            Versions.of(config.dialect()))
        .withRun(new Run(runId, config.incarnation()));
  }

  /**
   * Starts as one of a group that has been there for long: it holds all of them alive and has
   * nothing to tell. For simulations of groups that take long to form.
   *
   * @param group all members, this one included, each at its first incarnation
   */
  public void startAmong(long now, List<Identity> group, PeerEffects out) {
    inputs.run(
        now,
        out,
        door -> {
          standing.start(now);
          swim.startAmong(now, identity(), group, door);
          if (serf != null) {
            serf.layer().startAmong(now);
          }
          state.start(now, config.rememberedState(), door);
          canary.start(door);
        });
  }

  /** Sets the fine clock that round trips are measured with; called before each input. */
  public void at(long nanos) {
    swim.at(nanos);
  }

  /** Announces itself and starts to probe, gossip and look for its group. */
  public void start(long now, PeerEffects out) {
    inputs.run(
        now,
        out,
        door -> {
          for (Member member : config.remembered()) {
            swim.remember(publisher.record(member));
          }
          Bytes meta = tags.encode(config.tags());
          standing.start(now);
          swim.start(now, config.address(), meta, config.incarnation(), door);
          state.start(now, config.rememberedState(), door);
          canary.start(door);
          reachability.start(now, out);
        });
  }

  /** A message of a datagram. */
  public void received(long now, Origin origin, GossipMessage message, PeerEffects out) {
    inputs.run(
        now,
        out,
        door -> {
          if (message instanceof Ping ping
              && ping.node().isEmpty()
              && ping.announcement().field(Announcement.ListRequest.class) != null) {
            roster.answer(now, origin, ping, out);
          } else {
            swim.received(now, origin, message, door);
          }
        });
  }

  /** The request of a stream that somebody opened; answered under this token, or closed. */
  public void streamReceived(
      long now, long token, MemberAddress from, GossipMessage request, PeerEffects out) {
    inputs.run(
        now,
        out,
        door -> {
          if (swim.refuses(from, request)) {
            out.closeStream(token);
          } else if (request instanceof Notice notice) {
            out.closeStream(token);
            messages.received(notice, from, out);
          } else if (request instanceof StateMessage about) {
            state.streamReceived(now, token, from, about, door);
          } else {
            swim.streamReceived(now, token, from, request, door);
          }
        });
  }

  /** The answer to a stream that we opened. */
  public void streamAnswered(long now, long token, GossipMessage answer, PeerEffects out) {
    inputs.run(
        now,
        out,
        door -> {
          standing.answered(now);
          if (!reachability.answered(now, token, out)
              && !state.streamEnded(now, token, answer, door)) {
            swim.streamAnswered(now, token, answer, door);
          }
        });
  }

  /** What concerns the idle streams that tell of deaths. */
  public WatchInputs watches() {
    return watches;
  }

  /** Reports that an outgoing stream has failed. The detail is for operators and may be empty. */
  public void streamFailed(
      long now, long token, StreamFailure why, String detail, PeerEffects out) {
    inputs.run(
        now,
        out,
        door -> {
          if (!reachability.failed(now, token, why, out)
              && !state.streamFailed(now, token, why, door)) {
            swim.streamFailed(now, token, why, detail, door);
          }
        });
  }

  /**
   * This peer has stood still for so many milliseconds, up to now, as its late timers say; comes
   * before the first wakeup that was late.
   */
  public void lagged(long now, long millis, PeerEffects out) {
    inputs.run(now, out, door -> stalled(now, millis, door));
  }

  /**
   * The clock that {@code now} comes from was set forward by so many milliseconds: to the protocol
   * it is as if the peer had stood still, but whatever lasts for a while ends no sooner.
   */
  public void clockSet(long now, long by, PeerEffects out) {
    inputs.run(
        now,
        out,
        door -> {
          swim.clockSet(now, by, door);
          state.clockSet(now, by, door);
          tagConfirmations.clockSet(by);
          dialect.clockSet(by);
          standing.clockSet(by);
          stalled(now, by, door);
        });
  }

  public void woken(long now, Wakeup wakeup, PeerEffects out) {
    inputs.run(now, out, door -> dispatch(now, wakeup, door, out));
  }

  /** All addresses of a seed; empty if it could not be looked up. */
  public void resolved(long now, String seed, List<MemberAddress> addresses, PeerEffects out) {
    inputs.run(
        now,
        out,
        door -> {
          standing.resolved(now, seed, addresses);
          swim.resolved(now, seed, addresses, door);
        });
  }

  /**
   * Reports the members that the application sends traffic to. They are pinged frequently until two
   * seconds after the last call that names them.
   *
   * @return those that have stopped responding, longest silence first
   */
  public List<String> inUse(long now, Set<String> names, PeerEffects out) {
    return inputs.call(now, out, door -> swim.inUse(now, names, door));
  }

  /** Joins one address; {@code joinEnded} comes with the returned token. */
  public long join(long now, MemberAddress address, PeerEffects out) {
    return inputs.call(now, out, door -> swim.join(address, door));
  }

  /** Returns this peer's current tags. */
  public Map<String, String> tags(long now) {
    return tags.decode(swim.door().member(now, swim.door().self()).meta());
  }

  /**
   * Replaces the own tags.
   *
   * @throws io.gossip.member.internal.LimitExceeded if they do not fit the metadata; nothing is
   *     changed
   */
  public void setTags(long now, Map<String, String> newTags, PeerEffects out) {
    inputs.run(
        now,
        out,
        door -> {
          swim.setMeta(now, tags.encode(newTags), door);
          dialect.tags(newTags);
        });
  }

  /**
   * Waits until all present members have heard the own tags; {@link PeerEffects#confirmed} comes
   * then, or when the time is over.
   *
   * @return the token that it comes with; 0 if nobody else is there, and then it does not come
   */
  public long confirmTags(long now, long millis, PeerEffects out) {
    long token = state.nextToken();
    return inputs.call(now, out, door -> tagConfirmations.await(now, token, millis, door))
        ? token
        : 0;
  }

  /**
   * Sends an opaque message to all others of whom the members of one channel alone are given it.
   *
   * @param channel empty for all
   * @param succeeded is run when the call succeeds
   * @throws io.gossip.member.internal.LimitExceeded if it does not fit a packet
   */
  public void sendToChannel(
      long now, Bytes payload, String channel, Runnable succeeded, PeerEffects out) {
    inputs.run(
        now, out, door -> messageOutbox.add(now, messages.toAll(payload, channel, succeeded)));
  }

  /**
   * Sends an opaque message to one member, over a stream if it fits no packet; nothing is heard of
   * it again.
   *
   * @throws io.gossip.member.internal.LimitExceeded if it is longer than 1 MiB
   * @throws io.gossip.member.internal.UnknownMember if no such member is present
   * @throws UnsupportedOperationException if it is a stranger, in Serf's dialect
   */
  public void sendToOne(long now, Bytes payload, String to, PeerEffects out) {
    inputs.run(now, out, door -> messages.sendToOne(now, payload, to, door, out));
  }

  /**
   * Announces a maintenance of this peer: its absence raises no alarm until then.
   *
   * @param millis for how long, up to seven days; 0 ends it
   * @throws IllegalArgumentException if it is longer
   */
  public void away(long now, long millis, PeerEffects out) {
    inputs.run(now, out, door -> swim.away(now, millis, door));
  }

  /** Leaves the group and goes on answering; {@code leaveEnded} comes when it has been spread. */
  public void leave(long now, PeerEffects out) {
    inputs.run(
        now,
        out,
        door -> {
          if (dialect.leave(now, door)) {
            swim.leave(now, door);
          }
        });
  }

  /** Comes back after a leave, without a restart. */
  public void rejoin(long now, PeerEffects out) {
    inputs.run(
        now,
        out,
        door -> {
          swim.rejoin(now, door);
          dialect.rejoined();
        });
  }

  /** Advertises another address from now on, and rejoins the cluster with it. */
  public void move(long now, MemberAddress address, PeerEffects out) {
    inputs.run(now, out, door -> swim.move(now, address, door));
  }

  /** All members that are shown, this one included, in no particular order. */
  public List<Member> members(long now) {
    return swim.members(now).stream().map(publisher::member).toList();
  }

  /** The members that are alive, suspect or leaving, this one included. */
  public List<Member> presentMembers(long now) {
    return swim.door().presentMembers(now).stream().map(publisher::member).toList();
  }

  /** Number of the last published event, 0 before the first. */
  public long seq() {
    return publisher.seq();
  }

  /** Names and incarnations of all that are shown as alive; cheaper than {@link #members}. */
  public void forEachAlive(ObjLongConsumer<String> visitor) {
    swim.forEachAlive(visitor);
  }

  /** Its own incarnation. */
  public long incarnation() {
    return swim.incarnation();
  }

  public MemberCounts counts() {
    return swim.counts();
  }

  /** Whether a member of this name is shown. */
  public boolean knows(String name) {
    return swim.door().shows(name);
  }

  /** Whether a member is a peer of ours, of any version, and no program of Serf or memberlist. */
  public boolean ours(String name) {
    return swim.door().ours(name);
  }

  /** The name of the other live vertx-gossip peer at an address, or {@code null}. */
  public String peerAt(MemberAddress address) {
    return swim.door().peerAt(address);
  }

  /** Whether another broadcast of the application must be refused, because too many wait. */
  public boolean full(Lane lane) {
    return switch (lane) {
      case EVENT -> eventOutbox.full();
      case NOTICE -> messageOutbox.full();
      // A peer that is alone drops older ones instead, because no member is waiting for them.
      default -> swim.door().others() > 0 && swim.door().full(lane);
    };
  }

  /** Returns the address of a member, or {@code null} if it is not a live member. */
  public MemberAddress liveAddress(long now, String name) {
    return swim.door().present(name) ? swim.door().member(now, name).address() : null;
  }

  /** Whether it has left, or is about to. */
  public boolean leaving() {
    return swim.leaving();
  }

  /**
   * Why its view must not be relied on yet; empty if it may. Alive is not ready: a peer that has
   * just started knows nobody. One without seeds is the first of its group.
   */
  public String notReady() {
    String name = swim.awaitedName();
    return name.isEmpty() ? standing.notReady() : name;
  }

  /** Whether it is a seed, and no other seed runs, as far as the network tells. */
  public boolean firstSeed() {
    return swim.firstSeed();
  }

  /** Whether it counts as ready only because it is a seed and no other seed ran. */
  public boolean startedAlone() {
    return swim.startedAlone();
  }

  /**
   * What this peer waits for before it knows whether it has a cluster. Empty once it has joined and
   * has the cluster's state, or every seed has refused the connection or is this peer itself.
   */
  public String seeking() {
    return firstJoin.reason();
  }

  /** What is wrong between this peer and its group, a line each with what comes next. */
  public List<String> problems(long now) {
    return currentProblems(now).stream()
        .filter(problem -> !PeerProblems.isNotice(problem))
        .map(PeerProblems::line)
        .toList();
  }

  /** The same problems as {@link #problems}, each with its code, and the notices. */
  public List<Problem> currentProblems(long now) {
    List<Problem> problems = standing.problems(now, partitions);
    if (serf != null) {
      serf.missedEvents(now).ifPresent(problems::add);
    }
    return problems;
  }

  /** For how long nothing has arrived from any member; 0 while that is no longer than usual. */
  public long silentMillis(long now) {
    return standing.silentMillis(now);
  }

  /** The sorted names of the running members that this peer cannot reach over a transport. */
  public List<String> blocked(Transport transport) {
    return swim.blocked(transport);
  }

  /** Members of the previous run that are not accounted for yet, sorted by name. */
  public List<String> unseen() {
    return swim.unseen();
  }

  /** The failed members whose place a new member has taken, sorted by name. */
  public List<String> replaced() {
    return replacements.names();
  }

  /** Whether all hold the same view, and if not, what speaks against it. */
  public ViewAgreement agreement(long now) {
    return standing.agreement(now);
  }

  /** Lifeguard's health score, 0 (healthy) up to the awareness maximum less one. */
  public int healthScore() {
    return swim.healthScore();
  }

  /** Rumours waiting to be sent. */
  public int queued() {
    return swim.queued() + messageOutbox.size();
  }

  /** Names of the announced members that were last heard with another view than ours. */
  public List<String> differing() {
    return swim.differing();
  }

  /** What we hold, as two numbers that peers with the same view share. */
  public Announcement.Digest digest() {
    return swim.digest();
  }

  /** Sizes of all tables, by name. */
  public Map<String, Integer> sizes() {
    return swim.sizes();
  }

  /**
   * What only Serf's dialect has: events, queries, keys.
   *
   * @throws UnsupportedOperationException in the plain dialect
   */
  public SerfCommands serf() {
    if (serf == null) {
      throw new UnsupportedOperationException(
          "the memberlist dialect does not support events, queries, keys or coordinates");
    }
    return serf;
  }

  /** How many user events of the group this peer has never heard, at least. */
  public long missedEvents() {
    return serf == null ? 0 : serf.layer().missedEvents();
  }

  /** Ends the batching of broadcasts before a stop. */
  public void flush(long now, PeerEffects out) {
    inputs.run(now, out, door -> swim.door().flush(now, door));
  }

  /** The number of accepted user events and broadcast messages that have not been sent yet. */
  public int unsent() {
    return eventOutbox.size() + messageOutbox.size();
  }

  /** The shared state of the group. */
  public StateCommands state() {
    return new StateCommands(state, swim, inputs);
  }

  private void dispatch(long now, Wakeup wakeup, Door door, PeerEffects out) {
    if (wakeup instanceof StateWakeup due) {
      state.woken(now, due, door);
    } else if (wakeup instanceof OutboxWakeup(Outbox outbox)) {
      outbox.woken();
    } else if (wakeup instanceof TagsWakeup) {
      tagConfirmations.due(now, door);
    } else if (wakeup instanceof CanaryWakeup due) {
      canary.woken(now, due, door);
    } else if (wakeup instanceof DiagnosisWakeup.SidesDue) {
      partitions.woken(now, out);
    } else if (wakeup instanceof DiagnosisWakeup.SampleDue) {
      partitions.sample(now, out);
    } else if (wakeup instanceof DiagnosisWakeup.MomentOver) {
      partitions.oneLess(now, out);
    } else if (wakeup instanceof DiagnosisWakeup.ReachabilityDue) {
      reachability.woken(now, out);
    } else if (wakeup instanceof Wakeup.OfLayer ofLayer) {
      if (dialect.woken(now, ofLayer, door)) {
        swim.leave(now, door);
      }
    } else {
      swim.woken(now, wakeup, door);
      if (wakeup instanceof Wakeup.ProbeDue) {
        standing.look(now, out);
      }
    }
  }

  private void stalled(long now, long millis, Door door) {
    standing.stoodStill(now);
    swim.lagged(now, millis, door);
  }

  /** Runs within an input, which {@link InputProcessor} finishes. */
  private void suspect(long now, String name, Attempt attempt, PeerEffects out) {
    swim.door().suspect(now, name, attempt, door(now, out));
  }

  private Door door(long now, PeerEffects out) {
    return new Door(
        now,
        dialect,
        publisher,
        messages,
        state,
        tagConfirmations,
        canary,
        partitions,
        standing,
        reachability,
        out);
  }

  private long canaryMillis() {
    return config.protocol().operations().canaryMillis();
  }
}
