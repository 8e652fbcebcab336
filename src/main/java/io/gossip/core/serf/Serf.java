package io.gossip.core.serf;

import io.gossip.core.message.TagCodec;
import io.gossip.core.message.serf.SerfPayloads;
import io.gossip.core.message.serf.UserEvent;
import io.gossip.core.protocol.Lane;
import io.gossip.core.protocol.Layer;
import io.gossip.core.protocol.LayerDoor;
import io.gossip.core.protocol.MemberChange;
import io.gossip.core.protocol.Wakeup;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEventType;
import io.gossip.member.internal.EventReasons;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Serf's layer of one peer. Like SWIM below it single-threaded and without clock, socket or logger;
 * it only routes, each rule has its own class beside it.
 */
public final class Serf implements Layer, DialectRules {
  /** Coordinates kept: as many as the table of members holds at the default. */
  private static final int MAX_COORDINATES = 20_000;

  private final Ground ground;
  private final Intents intents;
  private final UserEvents events;
  private final ClockCheck clockCheck;
  private final EventSender sender;
  private final Inquiries inquiries = new Inquiries();
  private final Answers answers;
  private final Queries queries;
  private final Asker asker;
  private final StateExchange exchange;
  private final EventRepair eventRepair;
  private final SerfLeaver leaver;
  private final KeyRotation rotation;
  private final ConflictVote vote;
  private final Vivaldi vivaldi;
  private final Coordinates coordinates;

  public Serf(
      LayerDoor door,
      SerfConfig config,
      SerfPayloads codec,
      TagCodec tags,
      Keys keys,
      RandomGenerator random) {
    Clocks clocks = new Clocks();
    ground = new Ground(door, codec, config, random);
    intents = new Intents(ground, clocks.members());
    events = new UserEvents(ground, clocks.events());
    clockCheck = new ClockCheck(door);
    sender = new EventSender(ground, clocks.events(), events, clockCheck);
    answers = new Answers(ground, inquiries);
    InternalQueries internal = new InternalQueries(ground, answers, keys, tags);
    queries = new Queries(ground, clocks.queries(), answers, internal);
    asker = new Asker(ground, clocks.queries(), inquiries, queries);
    exchange = new StateExchange(ground, clocks, intents, events);
    eventRepair = new EventRepair(ground, events, exchange);
    leaver = new SerfLeaver(ground, intents);
    rotation = new KeyRotation(ground, asker);
    vote = new ConflictVote(ground, asker);
    vivaldi = new Vivaldi(random, MAX_COORDINATES);
    coordinates = new Coordinates(door.self(), vivaldi::own, MAX_COORDINATES);
  }

  @Override
  public Bytes localState() {
    return exchange.local();
  }

  @Override
  public Bytes ackPayload() {
    return ground.codec().encode(vivaldi.own(), events.digest());
  }

  /** An agent that hears of a second owner of its name may end itself. */
  @Override
  public boolean guardsName() {
    return true;
  }

  @Override
  public long beside() {
    return exchange.beside();
  }

  @Override
  public Bytes stateOf(Set<String> names) {
    return exchange.of(names);
  }

  /** A Serf message of a packet; what is no Serf message is counted and dropped. */
  @Override
  public void received(long now, MemberAddress from, Bytes payload, SerfEffects out) {
    SerfDelivery.deliver(this, now, from, payload, out);
  }

  @Override
  public void remoteState(long now, Bytes state, SerfEffects out) {
    SerfDelivery.merge(this, now, state, out);
    asker.joined(now, out);
    eventRepair.start(out);
  }

  @Override
  public void changed(long now, MemberChange change, SerfEffects out) {
    String name = change.record().name();
    MemberChange shown = change;
    switch (change.type()) {
      case JOIN, ALIVE -> {
        // Members that joined during a pause or a cut are no sign of another cluster.
        if (change.type() == MemberEventType.JOIN
            && !intents.lost(name)
            && !clockCheck.doubtful()) {
          events.met(now);
        }
        // A refuted suspicion is no return: the intents of the member still hold.
        if (change.type() == MemberEventType.JOIN || intents.lost(name)) {
          intents.appeared(name, out);
          shown =
              new MemberChange(
                  change.type(),
                  ground.door().member(now, name),
                  change.reason(),
                  change.evidence());
        }
      }
      case FAILED -> {
        if (intents.gone(name)) {
          shown =
              new MemberChange(
                  MemberEventType.LEAVE,
                  ground.door().left(now, name),
                  change.reason().equals(EventReasons.AFTER_RESTART) ? change.reason() : "left",
                  change.evidence());
        }
      }
      case LEAVE -> intents.gone(name);
      case REAP -> {
        intents.forget(name);
        vivaldi.forget(name);
        coordinates.forget(name);
      }
      case SUSPECT, UPDATE -> {}
    }
    out.shown(shown);
  }

  /** A direct ping was answered, perhaps with a coordinate. */
  @Override
  public void measured(String member, double rttMillis, Bytes payload) {
    eventRepair.heard(member, ground.codec().decodeEvents(payload));
    ground
        .codec()
        .decodeCoordinate(payload)
        .ifPresent(
            theirs -> {
              vivaldi.update(member, theirs, rttMillis / 1_000);
              coordinates.heard(member, theirs);
            });
  }

  @Override
  public void clockSet(long by) {
    inquiries.clockSet(by);
    answers.clockSet(by);
    events.clockSet(by);
    intents.clockSet(by);
  }

  @Override
  public void joined(long now) {
    clockCheck.confirm(now);
    intents.join();
  }

  @Override
  public boolean woken(long now, Wakeup.OfLayer wakeup, SerfEffects out) {
    if (wakeup instanceof SerfWakeup.QueryOver over) {
      inquiries.over(now, over.token(), out);
    } else if (wakeup instanceof SerfWakeup.PruneDue due) {
      intents.pruneDue(now, due.name(), out);
    } else if (wakeup instanceof SerfWakeup.LeaveOutdated outdated) {
      intents.leaveOutdated(now, outdated.name(), out);
    } else if (wakeup instanceof SerfWakeup.StillThere still) {
      intents.stillThere(now, still, out);
    } else if (wakeup instanceof SerfWakeup.AskAnyway late) {
      asker.askAnyway(now, late.token(), out);
    } else if (wakeup instanceof SerfWakeup.EventsDue) {
      eventRepair.due(now, out);
    } else if (wakeup instanceof SerfWakeup.HistoryDue) {
      events.historyDue(now, out);
    } else if (wakeup instanceof SerfWakeup.EventHeld held) {
      events.release(now, held.event(), out);
    }
    return wakeup instanceof SerfWakeup.IntentSpread spread && leaver.intentSpread(spread.leave());
  }

  /** The intent to leave has to spread before SWIM leaves, if there is anybody to hear it. */
  @Override
  public boolean leave(long now, SerfEffects out) {
    if (!ground.door().accompanied()) {
      return true;
    }
    leaver.start(now, out);
    return false;
  }

  @Override
  public void rejoined() {
    if (!leaver.cancel()) {
      events.restart();
    }
    intents.join();
  }

  /** See {@link EventSender#draft}. */
  public UserEvent draftEvent(String name, Bytes payload, boolean coalesce) {
    return sender.draft(name, payload, coalesce);
  }

  /** See {@link EventSender#offer}. */
  public Optional<BooleanSupplier> offerEvent(
      long now, UserEvent draft, Consumer<UserEvent> accepted, SerfEffects out) {
    return sender.offer(now, draft, accepted, out);
  }

  @Override
  public void pushPullEnded(long token, boolean merged) {
    clockCheck.pushPullEnded(token, merged);
  }

  @Override
  public void inputEnded(long now) {
    events.inputEnded(now);
    clockCheck.update(now);
  }

  /** This peer starts as a member of a formed cluster, without a join. */
  public void startAmong(long now) {
    events.startAmong(now);
    clockCheck.confirm(now);
  }

  /**
   * Asks everybody; answers come as effects under the returned token.
   *
   * @throws io.gossip.member.internal.LimitExceeded if the query is too long
   */
  public long ask(long now, Question question, SerfEffects out) {
    return asker.ask(now, question, ToApplication.INSTANCE, out);
  }

  /**
   * Asks some members what they know of another; answers come as effects under the returned token.
   *
   * @throws io.gossip.member.internal.LimitExceeded if the name is too long
   */
  public long askWhy(
      long now, String name, List<MemberAddress> members, long timeoutMillis, SerfEffects out) {
    Question question =
        new Question(InternalQueries.WHY, Bytes.ofText(name), List.of(), false, 0, timeoutMillis);
    return asker.askThese(now, question, members, ToApplication.INSTANCE, out);
  }

  /**
   * Answers a query that came in, once.
   *
   * @throws io.gossip.member.internal.LimitExceeded if the answer is too long
   */
  public void answer(long now, long token, Bytes payload, SerfEffects out) {
    answers.answer(now, token, payload, out);
  }

  /** Does not answer a query that came in. */
  public void decline(long token) {
    answers.decline(token);
  }

  /** Says that a failed member has left for good; a live one will object. */
  public void forceLeave(long now, String name, boolean prune, SerfEffects out) {
    if (name.equals(ground.self())) {
      intents.join(); // we are alive
    } else {
      intents.leave(now, name, prune, out);
    }
  }

  /** Asks all members to change or list their keys. */
  public void keys(
      long now, KeyOperation operation, Bytes key, KeyResults results, SerfEffects out) {
    rotation.ask(now, operation, key, results, out);
  }

  /**
   * The node that uses our name elsewhere is alive: the others decide, or if we know none of them
   * yet, he who was there first.
   */
  @Override
  public void rivalAnswered(long now, MemberAddress rival, SerfEffects out) {
    if (ground.door().seeking()) {
      out.nameLost(rival);
    } else {
      vote.call(now, rival, out);
    }
  }

  /** Another node uses our name: see first whether it is there at all. */
  @Override
  public void contested(String name, MemberAddress rival, SerfEffects out) {
    if (name.equals(ground.door().self())) {
      ground.door().pingRival(rival, out);
    }
  }

  /** Our tags, which the filters of queries look at. */
  @Override
  public void tags(Map<String, String> own) {
    queries.tags(own);
  }

  /** The expected round trip between two members in seconds; empty if one is unknown. */
  public OptionalDouble rttSeconds(String a, String b) {
    return coordinates.rttSeconds(a, b);
  }

  /** How many user events of the group we have never heard, at least. */
  public long missedEvents() {
    return events.missed().total();
  }

  /** The number of missed events that is still reported as a problem, or 0. */
  public long recentlyMissedEvents(long now) {
    return events.missed().recent(now);
  }

  Intents intents() {
    return intents;
  }

  UserEvents events() {
    return events;
  }

  Queries queries() {
    return queries;
  }

  Inquiries inquiries() {
    return inquiries;
  }

  Answers answers() {
    return answers;
  }

  StateExchange exchange() {
    return exchange;
  }

  Ground ground() {
    return ground;
  }

  /** Gossips on that a member means to leave, as it came. */
  void passOnLeave(String member, Bytes payload) {
    ground.door().broadcastLeave(member, payload);
  }

  /** Gossips on what was news, as it came. */
  void passOn(Lane lane, Bytes payload) {
    ground.door().broadcast(lane, payload);
  }
}
