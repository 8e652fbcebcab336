package io.gossip.core.peer;

import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.StateDelta;
import io.gossip.core.message.StateDelta.OfOwner;
import io.gossip.core.message.StateDigest;
import io.gossip.core.message.StateMessage;
import io.gossip.core.message.StateSummary;
import io.gossip.core.protocol.LayerDoor;
import io.gossip.core.protocol.MemberChange;
import io.gossip.core.protocol.MemberRecord;
import io.gossip.core.protocol.Refusal;
import io.gossip.core.protocol.StreamFailure;
import io.gossip.core.state.StateConfig;
import io.gossip.core.state.States;
import io.gossip.core.state.Unfit;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * Spreads state among announced peers: small changes as rumours, what those missed by comparing
 * with one other member now and then, over a stream. Who holds the same exchanges eight bytes.
 */
final class SharedState {
  /** A rumour may still be on its way for so long; what differs meanwhile is no loss. */
  private static final long CALM_MILLIS = 1_000;

  /** But under changes that never stop, repair waits no longer than this many rounds. */
  private static final int MOST_ROUNDS = 6;

  /** What only time changes may be seen so much later. */
  private static final long HASH_MILLIS = 100;

  /** A packet may be lost; after that the rounds of the others reach a newcomer too. */
  private static final int JOIN_TRIES = 3;

  /** What was learned by repair is compared with another so soon, plus as much again at random. */
  private static final long SOON_MILLIS = 500;

  /**
   * Comparing goes over all members: above so many the pauses grow as their number does. 1,000
   * peers that started in one JVM did little else for a minute.
   */
  private static final int MEMBERS_OF_A_PAUSE = 100;

  /** Rounds are slower than the first look at news, and so are left as they are for longer. */
  private static final int MEMBERS_OF_A_ROUND = 200;

  /** Up to so many members a word more or less is nothing. */
  private static final int SMALL_GROUP = 8;

  /** Until who is one of ours has been seen: the first ack tells. */
  private static final long AFTER_JOIN_MILLIS = 1_000;

  /** Bounds the delay of a write while the other members are unreachable, but not failed yet. */
  private static final long HAND_OVER_MILLIS = 1_000;

  /** Between two questions to owners about what others say of them. */
  private static final long DOUBT_MILLIS = 1_000;

  /**
   * Owners whose signatures are looked at in one go: each takes the better part of a millisecond.
   */
  private static final int MOST_CHECKED = 100;

  private final List<StateEntry> changes = new ArrayList<>();
  private final LayerDoor door;
  private final StateConfig config;
  private final RandomGenerator random;
  private final States states;
  private final StateRepair repair;
  private final Confirmations confirmations;
  private final StateCatchUp catchUp;
  private final MissedWrites missed;
  private final ValueKeeper keeper;
  private long lastToken;

  /** Owners who want to know up to where we hold their state. */
  private final Set<String> curious = new TreeSet<>();

  /** The own version before the last write, and up to where the others were asked to confirm. */
  private StateVersion before = StateVersion.ZERO;

  private StateVersion asked = StateVersion.ZERO;
  private boolean comparing;
  private boolean comparingSoon;
  private long rumouredAt = Long.MIN_VALUE / 2;
  private long changedAt = Long.MIN_VALUE / 2;
  private long hashedAt = Long.MIN_VALUE / 2;
  private long doubtedAt = Long.MIN_VALUE / 2;
  private long hash;
  private long nextExpiry = Long.MAX_VALUE;

  SharedState(LayerDoor door, StateConfig config, RandomGenerator random) {
    this.door = door;
    this.config = config;
    this.random = random;
    this.states =
        new States(door.self(), config, door::present, new MemberKeys(door), changes::add);
    this.repair = new StateRepair(door, states);
    this.confirmations = new Confirmations(door, states, this::nextToken);
    this.catchUp = new StateCatchUp(door, states);
    this.missed = new MissedWrites(door, states, repair);
    this.keeper = new ValueKeeper(door, states, new KeptKeys(), random);
  }

  private final class KeptKeys implements ValueKeeper.OwnKeys {
    @Override
    public void write(long now, String key, Bytes value) {
      StateVersion last = states.known(door.self());
      OfOwner change = states.set(now, key, value, 0, "");
      before = last;
      spread(now, change, false);
    }

    @Override
    public void erase(long now, String key) {
      SharedState.this.erase(now, key);
    }
  }

  /** The keys of the registers and sets that this peer has to keep, but has no room for. */
  List<String> unkept() {
    return keeper.unkept();
  }

  States states() {
    return states;
  }

  void start(long now, List<StateEntry> remembered, Door out) {
    states.start(now, config.enabled() ? remembered : List.of());
    states.list(now).forEach(entry -> keeper.changed(now, entry));
    settle(now, out);
  }

  StateEntry set(long now, String key, Bytes value, long ttlMillis, String channel, Door out) {
    needEnabled();
    before = states.known(door.self());
    OfOwner change = states.set(now, key, value, ttlMillis, channel);
    changedAt = now;
    if (!word(key) || heardFromMost()) {
      spread(now, change, false);
    } else {
      compareSoon(out);
    }
    settle(now, out);
    return states.get(now, door.self(), key);
  }

  private void needEnabled() {
    if (!config.enabled()) {
      throw new UnsupportedOperationException(
          "shared state is disabled on this peer: enable the state option");
    }
  }

  /** A number for somebody who waits. */
  long nextToken() {
    return ++lastToken;
  }

  StateVersion setAll(
      long now, Map<String, Bytes> values, long ttlMillis, String channel, Door out) {
    needEnabled();
    before = states.known(door.self());
    OfOwner change = states.setAll(now, values, ttlMillis, channel);
    if (spread(now, change, true)) {
      asked = change.to();
      door.sendIfIdle(now, out);
    }
    settle(now, out);
    return change.to();
  }

  long confirm(long now, StateVersion version, long millis, Door out) {
    if (!config.enabled()) {
      return 0; // nothing was written
    }
    boolean wasAsked = !version.after(asked);
    return confirmations.await(now, version, millis, wasAsked, before, out);
  }

  /** See {@link StateCommands#handOver}. */
  long handOver(long now, String key, Door out) {
    return keeper.ownsPart(key)
        ? confirmations.awaitAny(now, states.known(door.self()), HAND_OVER_MILLIS, before, out)
        : 0;
  }

  /**
   * Waits until this peer holds all that another member held at a moment after this call.
   *
   * @param patient whether to wait for a group if there is none yet, and for extended peers in it
   * @return the token that {@code confirmed} comes with; 0 if there is nothing to wait for
   */
  long catchUp(long now, boolean patient, Door out) {
    if (!config.enabled() && !door.seeking() || !patient && !catchUp.accompanied()) {
      return 0;
    }
    long token = nextToken();
    catchUp.request(now, token, patient, out);
    return token;
  }

  /** Whether this peer has joined, and its first comparison of state has yet to end. */
  boolean catchingUp() {
    return catchUp.firstPending();
  }

  /** Whether a key is one that peers write by themselves, and that comparing spreads too. */
  private boolean word(String key) {
    return config.repairMillis() > 0 && key.startsWith(StateEntry.RESERVED);
  }

  /**
   * A single word may travel at once. While a group forms all have one to say, and all of them
   * together are told by comparing.
   */
  private boolean heardFromMost() {
    int present = door.present();
    return present <= SMALL_GROUP || 10 * states.totals().owners() >= 9 * present;
  }

  /** False if there is no such key. See {@link StateCommands#delete}. */
  boolean delete(long now, String key, Door out) {
    Optional<Bytes> deletion = keeper.deletion(now, key);
    if (deletion.isPresent()) {
      set(now, key, deletion.get(), 0, "", out);
      return true;
    }
    boolean erased = !keeper.ownsPart(key) && erase(now, key);
    settle(now, out);
    return erased;
  }

  private boolean erase(long now, String key) {
    StateVersion last = states.known(door.self());
    OfOwner change = states.delete(now, key);
    if (change == null) {
      return false;
    }
    before = last;
    spread(now, change, false);
    return true;
  }

  /**
   * What fits a packet travels as it is; of what does not, the version.
   *
   * @param confirm whether all who hear it shall tell the owner
   * @return whether it fits
   */
  private boolean spread(long now, OfOwner change, boolean confirm) {
    changedAt = now;
    rumouredAt = now;
    // A newer change of the same keys says all that an older one did, and replaces it.
    StringBuilder name = new StringBuilder("state of ").append(change.owner());
    change.items().forEach(item -> name.append(' ').append(item.key()));
    boolean fits = door.broadcast(name.toString(), StateDelta.of(change, confirm));
    if (!fits) {
      repair.tell(change.owner(), change.to());
    }
    return fits;
  }

  /** The clock was set forward by so much. */
  void clockSet(long now, long by, Door out) {
    states.clockSet(by);
    confirmations.clockSet(by);
    catchUp.clockSet(by);
    nextExpiry = Long.MAX_VALUE;
    settle(now, out);
  }

  void received(long now, MemberAddress from, StateMessage message, Door out) {
    if (!config.enabled()) {
      refuse(message, from, out);
      return;
    }
    if (message instanceof StateSummary summary) {
      if (calm(now)
          && repair.due(now, config.repairMillis())
          && summary.hash() != hash(now)
          && door.met(from, out)) {
        repair.ask(now, from, out);
      }
    } else if (message instanceof StateDigest told) {
      confirmed(now, told, from, out);
      if (states.behind(now, told) && door.met(from, out)) {
        repair.askFor(now, told, from, out);
      }
    } else {
      rumours(now, (StateDelta) message, from, out, true);
    }
    settle(now, out);
  }

  /** Who shares no state says so when an owner wants to know what we hold. */
  private void refuse(StateMessage message, MemberAddress from, Door out) {
    if (message instanceof StateDelta delta && delta.confirm()) {
      door.tell(from, new StateDigest(List.of()), out);
    }
  }

  private void confirmed(long now, StateDigest told, MemberAddress from, Door out) {
    String member = door.nameAt(from);
    if (member != null && told.owners().isEmpty()) {
      confirmations.stateless(now, member, out);
    }
    for (StateDigest.Known known : told.owners()) {
      if (member != null && known.owner().equals(door.self())) {
        confirmations.heard(now, member, known.version(), out);
      }
    }
  }

  /** After each input: tells the owners who want to know it what we hold of theirs. */
  void after(long now, Door out) {
    if (config.enabled()) {
      catchUp.noticeArrival(now);
      missed.update(now, out);
    }
    catchUp.look(now, out);
    keeper.schedule(out);
    for (String owner : curious) {
      MemberRecord member = door.member(now, owner);
      if (member != null) {
        StateDigest.Known known = new StateDigest.Known(owner, states.known(owner));
        door.tell(member.address(), new StateDigest(List.of(known)), out);
      }
    }
    curious.clear();
  }

  /** What came by repair is told on the same way, and soon: all is over the sooner. */
  private void compareSoon(Door out) {
    if (!comparingSoon && config.repairMillis() > 0) {
      comparingSoon = true;
      long pause = SOON_MILLIS * times(MEMBERS_OF_A_PAUSE);
      out.wakeAfter(pause + random.nextLong(pause), new StateWakeup.SoonDue());
    }
  }

  /** How often so many members are in the group, at least once. */
  private int times(int members) {
    return Math.max(1, door.present() / members);
  }

  /** It goes over all owners: whoever sends many summaries shall not make us do that for each. */
  private long hash(long now) {
    if (now - hashedAt >= HASH_MILLIS || changedAt >= hashedAt) {
      hash = states.hash(now);
      hashedAt = now;
    }
    return hash;
  }

  private boolean calm(long now) {
    return now - rumouredAt >= CALM_MILLIS
        || repair.silentMillis(now) >= MOST_ROUNDS * config.repairMillis();
  }

  /** Takes in what others wrote; true if any of it was news. */
  private boolean rumours(
      long now, StateDelta delta, MemberAddress from, Door out, boolean passOn) {
    boolean news = false;
    for (OfOwner change : delta.owners()) {
      Unfit why = passOn && states.forged(change) ? Unfit.UNSIGNED : states.unfit(now, change);
      if (delta.confirm() && delta.owners().size() == 1 && concerns(change, from)) {
        curious.add(change.owner());
      }
      if (why != null) {
        out.refused(refusal(why), from);
        if (why == Unfit.TOO_MUCH) {
          states.refused(change);
        }
        if (why == Unfit.UNSIGNED && passOn) {
          askOwner(now, change, out);
        }
      } else if (change.owner().equals(door.self())) {
        keeper.inherit(now, change);
        states.received(now, change);
      } else if (states.received(now, change)) {
        changedAt = now;
        news = true;
        boolean word = false;
        for (StateDelta.Item item : change.items()) {
          word |= word(item.key());
        }
        if (passOn && written(change) && (!word || door.passing())) {
          spread(now, change, delta.confirm());
        }
      }
    }
    return news;
  }

  /** Requests a change from its owner, because it has arrived without its signature. */
  private void askOwner(long now, OfOwner change, Door out) {
    MemberRecord owner = door.member(now, change.owner());
    if (owner != null
        && owner.state().present()
        && !owner.name().equals(door.self())
        && now - doubtedAt >= DOUBT_MILLIS) {
      doubtedAt = now;
      StateDigest told =
          new StateDigest(List.of(new StateDigest.Known(change.owner(), change.to())));
      repair.askFor(now, told, owner.address(), out);
    }
  }

  /** So much of what came over a stream as is taken in at once; the rest is asked for again. */
  private StateDelta portion(StateDelta delta) {
    return door.signs() && delta.owners().size() > MOST_CHECKED
        ? new StateDelta(delta.owners().subList(0, MOST_CHECKED), delta.wanted(), true)
        : delta;
  }

  /** Whether it is what the owner wrote at once, and no summary of what somebody lacked. */
  private static boolean written(OfOwner change) {
    return change.items().size() == 1
        || !change.items().isEmpty()
            && change.items().stream().allMatch(item -> item.version().equals(change.to()));
  }

  /** Of several copies the first is confirmed, and what the owner itself has sent. */
  private boolean concerns(OfOwner change, MemberAddress from) {
    return change.to().after(states.known(change.owner()))
        || change.owner().equals(door.nameAt(from));
  }

  private static Refusal refusal(Unfit why) {
    return switch (why) {
      case AHEAD -> Refusal.STATE_AHEAD;
      case MALFORMED -> Refusal.MALFORMED;
      case TOO_MUCH -> Refusal.STATE_FULL;
      case UNSIGNED -> Refusal.UNSIGNED;
    };
  }

  void streamReceived(long now, long token, MemberAddress from, StateMessage request, Door out) {
    if (request instanceof StateDigest digest && config.enabled()) {
      keeper.prepareAnswer(now, digest);
      out.reply(token, states.answer(now, digest));
      settle(now, out);
    } else {
      out.closeStream(token);
      if (request instanceof StateDelta delta && config.enabled()) {
        if (rumours(now, portion(delta), from, out, false)) {
          compareSoon(out);
        }
        settle(now, out);
      }
    }
  }

  /** The answer to a stream of ours; false if it is not ours. */
  boolean streamEnded(long now, long token, GossipMessage message, Door out) {
    GossipMessage answer = message instanceof StateDelta all ? portion(all) : message;
    if (answer instanceof StateDelta delta) {
      Optional<MemberAddress> compared = confirmations.answered(now, token, delta, out);
      if (compared.isPresent()) {
        rumours(now, delta, compared.get(), out, false);
        settle(now, out);
        return true;
      }
      Optional<MemberAddress> caughtUp = catchUp.ended(token);
      if (caughtUp.isPresent()) {
        boolean news = rumours(now, delta, caughtUp.get(), out, false);
        settle(now, out);
        catchUp.answered(now, caughtUp.get(), delta, news, out);
        return true;
      }
    }
    MemberAddress to = repair.ended(token);
    if (to == null) {
      return false;
    }
    if (answer instanceof StateDelta delta) {
      boolean news = rumours(now, delta, to, out, false);
      if (news) {
        compareSoon(out);
      }
      repair.answered(now, to, delta, news, out);
      settle(now, out);
    }
    return true;
  }

  /** A stream came to nothing; false if it is not ours. */
  boolean streamFailed(long now, long token, StreamFailure why, Door out) {
    boolean closed = why == StreamFailure.RESET;
    if (catchUp.ended(token).isPresent()) {
      catchUp.failed(now, closed, out);
      return true;
    }
    return confirmations.failed(now, token, closed, out) || repair.ended(token) != null;
  }

  void woken(long now, StateWakeup wakeup, Door out) {
    if (wakeup instanceof StateWakeup.ExpiryDue due) {
      if (due.at() == nextExpiry) {
        nextExpiry = Long.MAX_VALUE;
      }
    } else if (wakeup instanceof StateWakeup.RepairDue) {
      out.wakeAfter(config.repairMillis() * times(MEMBERS_OF_A_ROUND), wakeup);
      compare(now, out);
    } else if (wakeup instanceof StateWakeup.ConfirmationsDue) {
      confirmations.due(now, before, out);
    } else if (wakeup instanceof StateWakeup.SoonDue) {
      comparingSoon = false;
      compare(now, out);
    } else if (wakeup instanceof StateWakeup.JoinedDue due) {
      joined(due, now, out);
    } else if (wakeup instanceof StateWakeup.ReviewDue) {
      keeper.review(now, !door.seeking() && !catchingUp());
    }
    states.pass(now);
    settle(now, out);
  }

  private void joined(StateWakeup.JoinedDue due, long now, Door out) {
    compare(now, out);
    if (due.tries() > 1 && states.isEmpty()) {
      out.wakeAfter(AFTER_JOIN_MILLIS, new StateWakeup.JoinedDue(due.tries() - 1));
    }
  }

  /** Tells one other what we hold; who holds something else asks. */
  private void compare(long now, Door out) {
    List<MemberRecord> other = door.pick(now, 1, member -> door.announced(member.name()));
    if (!other.isEmpty()) {
      StateSummary summary = new StateSummary(hash(now));
      door.tell(other.get(0).address(), summary, out);
    }
  }

  void joined(long now, MemberAddress by, Door out) {
    if (!config.enabled()) {
      return;
    }
    catchUp.joined(now, by);
    out.wakeAfter(AFTER_JOIN_MILLIS, new StateWakeup.JoinedDue(JOIN_TRIES));
  }

  void changedCluster(long now, Door out) {
    states.forgetUnconfirmed(now);
    changes.forEach(entry -> keeper.changed(now, entry));
    keeper.abandonDropped();
    settle(now, out);
  }

  void changed(long now, MemberChange change) {
    confirmations.changed(change.record().name());
    keeper.memberChanged(now, change.record().name());
    if (config.enabled()) {
      catchUp.changed(now, change);
      missed.changed(change);
    }
    if (change.record().state().present()) {
      states.present(change.record().name());
    } else {
      states.absent(now, change.record().name());
      if (!states.withoutRoom().isEmpty()) {
        repair.resetBackoff();
      }
    }
  }

  /**
   * Publishes the changes of this input. The parts that replace lost ones come first, so that
   * neither a listener nor the store is ever without them.
   */
  private void publishChanges(long now, Door out) {
    List<StateEntry> made = takeChanges(now);
    keeper.restore(now);
    List<StateEntry> restored = takeChanges(now);
    restored.forEach(out::stateChanged);
    for (StateEntry entry : made) {
      if (restored.stream()
          .noneMatch(own -> own.peer().equals(entry.peer()) && own.key().equals(entry.key()))) {
        out.stateChanged(entry);
      }
    }
  }

  private List<StateEntry> takeChanges(long now) {
    List<StateEntry> taken = List.copyOf(changes);
    changes.clear();
    taken.forEach(entry -> keeper.changed(now, entry));
    return taken;
  }

  /**
   * Tells what has changed, and asks to be woken when the next key expires. Rounds begin with the
   * first key: a group without state has none.
   */
  private void settle(long now, Door out) {
    publishChanges(now, out);
    if (!comparing && config.enabled() && config.repairMillis() > 0 && !states.isEmpty()) {
      comparing = true;
      out.wakeAfter(random.nextLong(config.repairMillis()), new StateWakeup.RepairDue());
    }
    long next = states.nextDeadline().orElse(Long.MAX_VALUE);
    if (next < nextExpiry) {
      nextExpiry = next;
      out.wakeAfter(Math.max(1, next - now), new StateWakeup.ExpiryDue(next));
    }
  }
}
