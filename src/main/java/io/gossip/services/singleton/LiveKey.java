package io.gossip.services.singleton;

import io.gossip.member.Bytes;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.StateEntry;
import io.gossip.services.Failure;
import io.gossip.services.KeyListing;
import io.gossip.services.MinorityWait;
import io.gossip.services.ServiceHost;
import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One state key, as all members have written it. Keeps this member's value in place across restarts
 * and rejoins of the peer.
 */
final class LiveKey implements ServiceHost.Follower {
  private static final long RETRY_MILLIS = 1_000;

  private final ServiceHost host;
  private final String key;
  private final @Nullable MinorityWait minorityWait;
  private final Runnable changed;
  private final Map<String, Member> members = new HashMap<>();
  private final Map<String, StateEntry> entries = new TreeMap<>();
  private Runnable unfollow = () -> {};
  private String self = "";
  private @Nullable Bytes wanted;
  private boolean busy;
  private int failures;

  /**
   * Creates a key that is followed after {@link #start}.
   *
   * @param minorityWait receives the changes to the members
   * @param changed called after a member or a value has changed
   */
  LiveKey(ServiceHost host, String key, @Nullable MinorityWait minorityWait, Runnable changed) {
    this.host = host;
    this.key = key;
    this.minorityWait = minorityWait;
    this.changed = changed;
  }

  void start() {
    unfollow = host.follow(key, this);
  }

  /** Returns this member's name, which is empty until the peer has responded. */
  String self() {
    return self;
  }

  /** Whether a member is alive or suspect. */
  boolean live(String name) {
    Member member = members.get(name);
    return member != null && aliveOrSuspect(member);
  }

  static boolean aliveOrSuspect(Member member) {
    return member.state() == MemberState.ALIVE || member.state() == MemberState.SUSPECT;
  }

  /** Whether a member is known to be leaving, to have left or to have failed. */
  boolean departed(String name) {
    return members.containsKey(name) && !live(name);
  }

  /** Whether a member is known to have failed. */
  boolean declaredFailed(String name) {
    Member member = members.get(name);
    return member != null && member.state() == MemberState.DEAD;
  }

  /** Returns the entries of all members, live or not. */
  Collection<StateEntry> entries() {
    return entries.values();
  }

  /** Sets this member's value, now or as soon as the peer accepts it. */
  void put(Bytes value) {
    wanted = value;
    write();
  }

  /** Whether the peer has the value of the last {@link #put}. */
  boolean written() {
    StateEntry own = entries.get(self);
    return own != null && wanted != null && own.value().equals(wanted);
  }

  /** Stops following and writing the key. */
  void close() {
    wanted = null;
    unfollow.run();
  }

  /**
   * Deletes this member's value, after any write that is in flight. Never fails: a peer that has
   * left or stopped deletes transient keys itself.
   */
  void delete(Runnable done) {
    wanted = null;
    host.delete(key, done);
  }

  private void write() {
    if (wanted != null && !busy && live(self) && !written()) {
      busy = true;
      host.write(key, wanted, this::writeEnded);
    }
  }

  private void writeEnded(@Nullable Failure failure) {
    if (failure == null) {
      failures = 0;
      resume();
      return;
    }
    // The first failure may only be a race with the peer's leave.
    if (++failures == 2) {
      host.log(
          Level.WARNING,
          "Cannot write the state key " + key + "; retrying: " + failure.message(),
          null);
    }
    host.after(RETRY_MILLIS, this::resume);
  }

  private void resume() {
    busy = false;
    write();
  }

  private void update() {
    changed.run();
    write();
  }

  @Override
  public void listed(KeyListing listing) {
    entries.clear();
    listing.entries().forEach(this::apply);
    replaceMembers(listing.members());
  }

  @Override
  public void lost() {
    replaceMembers(List.of());
  }

  private void replaceMembers(List<Member> all) {
    if (minorityWait != null) {
      minorityWait.members(host.now(), all);
    }
    members.clear();
    for (Member member : all) {
      members.put(member.name(), member);
      self = member.self() ? member.name() : self;
    }
    update();
  }

  @Override
  public void changed(MemberEvent event) {
    if (minorityWait != null) {
      minorityWait.changed(host.now(), event);
    }
    if (event.type() == MemberEventType.REAP) {
      members.remove(event.member().name());
    } else {
      members.put(event.member().name(), event.member());
    }
    update();
  }

  @Override
  public void changed(StateEntry entry) {
    apply(entry);
    update();
  }

  private void apply(StateEntry entry) {
    assert entry.key().equals(key) : entry;
    if (entry.gone()) {
      entries.remove(entry.peer());
    } else {
      entries.put(entry.peer(), entry);
    }
  }
}
