package io.gossip.core.state;

import io.gossip.core.message.StateDelta;
import io.gossip.core.message.StateDelta.OfOwner;
import io.gossip.core.message.StateDigest;
import io.gossip.member.Bytes;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Everybody's state as one peer holds it: writes the own, takes in others', says what is missing
 * where. Single-threaded. Nothing is sent here: what others have to be told is returned.
 */
public final class States {
  private final String self;
  private final Owners owners;
  private final Quota quota;
  private final OwnState own;
  private final Exchange exchange;
  private final Announcer announcer;
  private final StateAuthenticator proofs;

  /**
   * @param present whether a member of this name is there
   * @param signing who signs what it writes
   */
  public States(
      String self,
      StateConfig config,
      Predicate<String> present,
      Signing signing,
      StateListener listener) {
    this.self = self;
    this.owners = new Owners(config, present);
    this.proofs = new StateAuthenticator(signing);
    Holding mine = owners.create(self);
    this.quota = new Quota(mine);
    this.own = new OwnState(mine, quota, config, proofs);
    this.announcer = new Announcer(mine, listener);
    this.exchange = new Exchange(self, config, owners);
  }

  /**
   * Starts a new generation.
   *
   * @param remembered from an earlier run: the own keys, which live on, and others', which are
   *     shown as stale until somebody confirms them
   */
  public void start(long now, List<StateEntry> remembered) {
    own.start(now, remembered.stream().filter(entry -> entry.peer().equals(self)).toList());
    for (StateEntry entry : remembered) {
      if (!entry.peer().equals(self)) {
        owners.remember(now, entry);
      }
    }
    scheduleOwn();
  }

  /** Deletes the state of absent owners that is known only from an earlier run. */
  public void forgetUnconfirmed(long now) {
    owners.forgetUnconfirmed(now, announcer);
  }

  private void scheduleOwn() {
    owners.get(self).all().forEach(held -> owners.schedule(self, held));
  }

  /**
   * Writes an own key.
   *
   * @param value not empty
   * @param ttlMillis it lives; 0 for ever
   * @param channel whose members alone are shown it; empty for all
   * @return what others have to be told
   * @throws io.gossip.member.internal.LimitExceeded if the key's quota is full; nothing is changed
   * @throws IllegalArgumentException if the key or the channel is malformed
   */
  public OfOwner set(long now, String key, Bytes value, long ttlMillis, String channel) {
    return setAll(now, Map.of(key, value), ttlMillis, channel);
  }

  /**
   * Writes several own keys as one change with one version: nobody ever shows a part of it.
   *
   * @param values at least one; none of them empty
   * @param ttlMillis they live; 0 for ever
   * @param channel whose members alone are shown them; empty for all
   * @return what others have to be told
   * @throws io.gossip.member.internal.LimitExceeded as {@link #set}; nothing is changed
   */
  public OfOwner setAll(long now, Map<String, Bytes> values, long ttlMillis, String channel) {
    Set<String> before = announcer.channels();
    OfOwner change = own.setAll(now, values, ttlMillis, channel);
    for (StateDelta.Item item : change.items()) {
      Held held = owners.get(self).get(item.key());
      owners.schedule(self, held);
      announcer.set(self, held);
    }
    rejoined(now, before);
    owners.makeRoom(now, announcer);
    return change;
  }

  /** Whether a register or set can be written without taking room from the application's keys. */
  public boolean hasSpareRoom(String key, Bytes value) {
    return quota.hasSpareRoom(key, value);
  }

  /** Describes a limit of this peer's keys that the application has nearly reached. */
  public Optional<String> nearlyFull() {
    return quota.nearlyFull();
  }

  /** Whether a peer that knows an owner up to a version has or gets what is held of that owner. */
  public boolean reaches(long now, String owner, StateVersion theirs) {
    return exchange.reaches(now, owner, theirs);
  }

  /** The version up to which an owner's state is held without a gap; zero if nothing is. */
  public StateVersion known(String owner) {
    return owners.known(owner);
  }

  /** What somebody lacks of the own state who knows it up to a version. */
  public OfOwner since(long now, StateVersion version) {
    return signed(now).since(now, version);
  }

  private Holding signed(long now) {
    Holding mine = owners.get(self);
    proofs.sign(now, mine);
    return mine;
  }

  /** Deletes an own key; {@code null} if there is none, else what others have to be told. */
  public OfOwner delete(long now, String key) {
    Set<String> before = announcer.channels();
    OfOwner change = own.delete(now, key);
    if (change != null) {
      Held held = owners.get(self).get(key);
      owners.schedule(self, held);
      announcer.gone(self, held, now);
      rejoined(now, before);
    }
    return change;
  }

  private void rejoined(long now, Set<String> before) {
    announcer.channelsChanged(now, before, owners.all());
  }

  /** A key that is shown; {@code null} if there is none. */
  public StateEntry get(long now, String peer, String key) {
    Holding holding = owners.get(peer);
    Held held = holding == null ? null : holding.get(key);
    return held != null && announcer.shows(now, peer, held) ? held.entry(peer) : null;
  }

  /** All keys that are shown, by owner and key. */
  public List<StateEntry> list(long now) {
    return list(now, "");
  }

  /** The keys that are shown and begin with a prefix, by owner and key. */
  public List<StateEntry> list(long now, String prefix) {
    List<StateEntry> entries = new ArrayList<>();
    for (Holding holding : owners.all()) {
      for (Held held : holding.startingWith(prefix)) {
        if (announcer.shows(now, holding.owner, held)) {
          entries.add(held.entry(holding.owner));
        }
      }
    }
    return entries;
  }

  /** The owners whose state is held, and up to where it is known. */
  public Collection<StateDigest.Known> owners() {
    return owners.all().stream()
        .filter(holding -> !holding.stale() || holding.values() > 0)
        .map(holding -> new StateDigest.Known(holding.owner, holding.known().complete()))
        .toList();
  }

  /** Whether nothing is held of anybody, the own keys included. */
  public boolean isEmpty() {
    return owners.all().size() == 1 && owners.get(self).stale();
  }

  /** The channels that this peer belongs to. */
  public Set<String> channels() {
    return announcer.channels();
  }

  /** A member is there, or there again, and may be known by a key from now on. */
  public void present(String name) {
    Holding holding = owners.get(name);
    if (holding != null) {
      owners.returned(holding);
      if (!name.equals(self) && !proofs.holds(holding)) {
        owners.doubt(holding);
      }
    }
  }

  /** A member is gone; its state is kept for a while. */
  public void absent(long now, String name) {
    Holding holding = owners.get(name);
    if (holding != null && !name.equals(self)) {
      owners.absent(holding, now);
    }
  }

  /** Why a change is not taken in; {@code null} if it is. */
  public Unfit unfit(long now, OfOwner change) {
    if (change.owner().equals(self)) {
      return Owners.plausible(now, change.to()) ? null : Unfit.AHEAD;
    }
    Unfit why = owners.unfit(now, change);
    return why == null
            && proofs.of(change, owners.get(change.owner())) == StateAuthenticator.Proof.MISSING
        ? Unfit.UNSIGNED
        : why;
  }

  /**
   * Whether a rumour in this peer's own name is false, where it signs. Who believes a false one
   * tells when it compares, and is told the truth then.
   */
  public boolean forged(OfOwner change) {
    return change.owner().equals(self) && change.to().after(known(self)) && !proofs.ours(change);
  }

  /** Takes in a change that is fit; true if it was news that others may not have heard either. */
  public boolean received(long now, OfOwner change) {
    if (change.owner().equals(self)) {
      heardOfSelf(now, change.to());
      return false;
    }
    boolean news =
        owners.unfit(now, change) == null
            && proofs.given(change, owners.get(change.owner()))
            && owners.apply(now, proofs.meant(now, change, owners.get(change.owner())), announcer);
    if (news) {
      proofs.taken(owners.get(change.owner()));
      owners.makeRoom(now, announcer);
    }
    return news;
  }

  /** Records that a change was refused as {@link Unfit#TOO_MUCH}. */
  public void refused(OfOwner change) {
    owners.refused(change);
  }

  /** The present owners whose state is out of date because it does not fit, sorted. */
  public List<String> withoutRoom() {
    return owners.withoutRoom();
  }

  private void heardOfSelf(long now, StateVersion version) {
    if (Owners.plausible(now, version) && own.outbid(version)) {
      scheduleOwn();
    }
  }

  /** What this peer knows, in eight bytes. */
  public long hash(long now) {
    return exchange.hash(now);
  }

  /** What this peer knows, by owner. */
  public StateDigest digest(long now) {
    return exchange.digest(now);
  }

  /** What somebody lacks who knows this much, and what we lack ourselves. */
  public StateDelta answer(long now, StateDigest theirs) {
    theirs.owners().stream()
        .filter(known -> known.owner().equals(self))
        .forEach(known -> heardOfSelf(now, known.version()));
    signed(now);
    return exchange.answer(now, theirs);
  }

  /** What somebody asked for; empty if we have none of it any more. */
  public StateDelta give(long now, List<StateDigest.Known> wanted) {
    signed(now);
    return exchange.give(now, wanted);
  }

  /** Whether one of these is known to others further than to us. */
  public boolean behind(long now, StateDigest theirs) {
    return !exchange.wanted(now, theirs).isEmpty();
  }

  /** When {@link #pass} has something to do. */
  public OptionalLong nextDeadline() {
    return owners.deadlines().next();
  }

  /** Deadlines that are held, those of replaced keys included. */
  int deadlines() {
    return owners.deadlines().size();
  }

  /** Lets values expire, and forgets deletes and owners whose time is over. */
  public void pass(long now) {
    Set<String> before = announcer.channels();
    owners.expire(now, announcer);
    rejoined(now, before);
    owners.forgetAbsent(now, announcer);
  }

  /** The clock was set forward by so much: what was to live for a minute still does. */
  public void clockSet(long by) {
    owners.later(by);
  }

  /** Owners, keys with values, and bytes of both. */
  public Totals totals() {
    return owners.totals();
  }

  /** Sizes of what is held, for gauges. */
  public record Totals(int owners, int keys, long bytes) {}
}
