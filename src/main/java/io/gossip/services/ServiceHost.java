package io.gossip.services;

import io.gossip.member.Bytes;
import io.gossip.member.MemberEvent;
import io.gossip.member.StateEntry;
import io.gossip.services.calls.CallRecorder;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Everything that a keyed service, a singleton or a job needs of its member: time, the view of
 * members and state, its own keys, calls and shared data. It outlasts redeployments of the peer.
 *
 * <p>A host belongs to one thread. Each operation ends with exactly one of its callbacks, which
 * runs on that thread after the method has returned.
 */
public interface ServiceHost extends Loop, ServiceLog {
  /** Receives the members and one state key: first a list, and then every change to it. */
  interface Follower {
    /** Replaces everything. Called again for each new run of the peer. */
    void listed(KeyListing listing);

    void changed(MemberEvent event);

    /** Reports an entry that was set or removed. */
    void changed(StateEntry entry);

    /** Reports that no peer is running. A list follows once one is. */
    void lost();
  }

  /** The time in epoch milliseconds. */
  long wallTime();

  /** Runs an action once {@link #wallTime} has reached the time, and returns what cancels it. */
  Runnable at(long time, Runnable action);

  long random();

  /** Whether the application has begun to stop. */
  boolean stopping();

  /** Returns a host on a thread that outlasts the application's verticles. */
  ServiceHost detached();

  /** Subscribes to the members and a key, and returns an action that ends the subscription. */
  Runnable follow(String key, Follower follower);

  /** Asks the peer. The result arrives in order with the changes that followers receive. */
  void read(String key, Consumer<KeyListing> done, Consumer<Failure> failed);

  SeedSearch seedSearch();

  /**
   * Waits until the peer has joined its seeds and holds the state that another member had after
   * this call. Reports false after {@link Arrival#CATCH_UP_MILLIS}, and true at once if there are
   * no seeds to wait for.
   */
  void catchUp(Consumer<Boolean> done);

  /** Sets one of this member's state keys. The callback receives null on success. */
  void write(String key, Bytes value, Consumer<@Nullable Failure> done);

  /** Deletes one of this member's state keys. Calls back within a second, even if that fails. */
  void delete(String key, Runnable done);

  /** Changes the number of this member's services that share a key, and returns the new number. */
  int countWriters(String key, int change);

  /** Waits until all members have this member's state, and reports those that did not confirm. */
  void everywhere(Consumer<List<String>> missing, Consumer<Failure> failed);

  /**
   * Serves this host's one endpoint on the peer that is deployed now.
   *
   * @param handler returns the response to a member's payload
   * @return a number that differs for each deployment of the peer; 0 if none is deployed
   */
  long serve(String endpoint, BiFunction<String, Bytes, Bytes> handler);

  /**
   * Calls that endpoint on another member, at most once.
   *
   * @param via a third member that passes the call on; null for a direct call
   * @param failed receives UNAVAILABLE if the call has not arrived and never will, CONFLICT if the
   *     member takes no calls, and otherwise NO_ANSWER
   */
  void call(
      String member,
      @Nullable String via,
      String endpoint,
      Bytes payload,
      long timeoutMillis,
      Consumer<Bytes> response,
      Consumer<Failure> failed);

  /**
   * Reads an entry of shared data linearizably. Like the next three methods, it fails with CONFLICT
   * if the member has no suitable shared data, and with NO_ANSWER if a retry may succeed.
   */
  void get(String map, String key, Consumer<@Nullable String> done, Consumer<Failure> failed);

  /** Replaces or creates an entry. A write that has failed may still take effect. */
  void compareAndSet(
      String map,
      String key,
      @Nullable String expected,
      String value,
      Consumer<Boolean> written,
      Consumer<Failure> failed);

  void lock(String name, long waitMillis, Consumer<ServiceLock> done, Consumer<Failure> failed);

  /** The origin of the Raft group, which a merge or a recovery changes; empty without Raft. */
  void origin(Consumer<OptionalLong> done, Consumer<Failure> failed);

  /** Acquires or renews a candidacy's mandate, which expires if this thread stops asking. */
  void ask(String task, String id, long timeoutMillis, Consumer<Answer> done);

  /** Gives up a candidacy's mandate, now or as soon as it is granted. */
  void resign(String id, Runnable done);

  /** The record of this member's calls, whose clock is {@link #now}. */
  CallRecorder calls();
}
