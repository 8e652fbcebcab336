package io.gossip.services.singleton;

import io.gossip.member.Bytes;
import io.gossip.member.Member;
import io.gossip.member.StateEntry;
import io.gossip.services.Answer;
import io.gossip.services.Arrival;
import io.gossip.services.calls.CallRecorder;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One event loop of a member, and its access to the member's peer. Each call ends with exactly one
 * of its callbacks, which runs on this event loop after the call has returned.
 */
public interface Host extends Arrival.Host {
  /** Runs a task on this event loop after those given earlier. May be called from any thread. */
  void later(Runnable task);

  /** Returns a host of the same member that outlasts the deployment of this one. */
  Host detached();

  /** Returns an ID that no other election in this process has. */
  String newId();

  /** Changes the number of this process's candidacies for a task, and returns the new number. */
  int countCandidacies(String task, int change);

  Encoding encoding();

  /**
   * Passes the members and then the state entries to a key, calls {@link LiveKey#filled}, and then
   * passes every change.
   *
   * @return an action that ends the feed
   */
  Runnable follow(LiveKey key);

  /** Sets one of this member's state keys. */
  void write(String key, Bytes value, Runnable done, Consumer<Throwable> failed);

  /** Deletes one of this member's state keys. Calls back after a failure too. */
  void delete(String key, Runnable done);

  /** Reads the peer's current state entries, which the feed may not have delivered yet. */
  void entries(Consumer<List<StateEntry>> done, Runnable failed);

  /** Reads the peer's current members. */
  void members(Consumer<List<Member>> done, Runnable failed);

  /** Waits until all members have this member's state, and reports those that did not confirm. */
  void everywhere(Consumer<List<String>> missing, Runnable failed);

  /** Calls {@link MandateService#ask}. A timeout is reported as {@link Answer.Kind#FAILED}. */
  void ask(String task, String id, long timeoutMillis, Consumer<Answer> done);

  /** Calls {@link MandateService#resign}. Calls back after a failure or timeout too. */
  void resign(String task, String id, long timeoutMillis, Runnable done);

  /** The record of this member's calls, whose clock is {@link #now}. */
  CallRecorder calls();

  void log(Level level, String message, @Nullable Throwable cause);
}
