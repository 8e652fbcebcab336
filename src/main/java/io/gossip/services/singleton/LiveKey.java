package io.gossip.services.singleton;

import io.gossip.member.Bytes;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.StateEntry;
import io.gossip.services.MinorityWait;
import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One state key, as all members have written it. Keeps this member's value in place across restarts
 * and rejoins of the peer. Its public methods are the input of {@link Host#follow}.
 */
public final class LiveKey {
  private static final long RETRY_MILLIS = 1_000;
  private static final long LINGER_MILLIS = 1_000;

  private final Host host;
  private final String key;
  private final @Nullable MinorityWait minorityWait;
  private final Runnable changed;
  private final Map<String, Member> members = new HashMap<>();
  private final Map<String, StateEntry> entries = new TreeMap<>();
  private Runnable unfollow = () -> {};
  private boolean filled;
  private String self = "";
  private @Nullable Bytes wanted;
  private boolean writing;
  private Runnable afterWrite = () -> {};
  private boolean busy;
  private boolean closed;
  private int failures;

  /**
   * Creates a key that is followed after {@link #start}.
   *
   * @param minorityWait receives the changes to the members
   * @param changed called after a member or a value has changed
   */
  LiveKey(Host host, String key, @Nullable MinorityWait minorityWait, Runnable changed) {
    this.host = host;
    this.key = key;
    this.minorityWait = minorityWait;
    this.changed = changed;
  }

  void start() {
    unfollow = host.follow(this);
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

  /** Stops following and writing the key. Calls back when no write is in flight. */
  void close(Runnable done) {
    wanted = null;
    closed = true;
    // Vert.x warns of each event that is in flight to a removed consumer, and a withdrawal causes
    // many.
    host.after(LINGER_MILLIS, unfollow);
    if (writing) {
      afterWrite = done;
    } else {
      done.run();
    }
  }

  /**
   * Deletes this member's value after {@link #close}. Never fails: a peer that has left or stopped
   * deletes transient keys itself.
   */
  void delete(Runnable done) {
    host.delete(key, done);
  }

  private void write() {
    if (wanted == null || busy || !filled || !live(self) || written()) {
      return;
    }
    busy = true;
    writing = true;
    host.write(key, wanted, this::succeeded, this::failed);
  }

  private void succeeded() {
    failures = 0;
    writeEnded();
    resume();
  }

  private void failed(Throwable cause) {
    // The first failure may only be a race with the peer's leave.
    if (++failures == 2) {
      host.log(
          Level.WARNING,
          "Cannot write the state key " + key + "; retrying: " + cause.getMessage(),
          null);
    }
    host.after(RETRY_MILLIS, this::resume);
    writeEnded();
  }

  private void writeEnded() {
    writing = false;
    afterWrite.run();
  }

  private void resume() {
    busy = false;
    write();
  }

  private void update() {
    if (filled && !closed) {
      changed.run();
      write();
    }
  }

  /** Reports that the initial members and entries have been passed. */
  public void filled() {
    filled = true;
    update();
  }

  /** Replaces the member list. The list is empty while the peer does not respond. */
  public void members(Collection<Member> all) {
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

  /** Applies a change to the member list. */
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

  /** Replaces the entries. Those of other keys are ignored. */
  public void state(List<StateEntry> all) {
    entries.clear();
    all.forEach(this::apply);
    update();
  }

  /** Applies an entry that was set or removed. Those of other keys are ignored. */
  public void state(StateEntry entry) {
    if (apply(entry)) {
      update();
    }
  }

  private boolean apply(StateEntry entry) {
    if (!entry.key().equals(key)) {
      return false;
    }
    if (entry.gone()) {
      entries.remove(entry.peer());
    } else {
      entries.put(entry.peer(), entry);
    }
    return true;
  }
}
