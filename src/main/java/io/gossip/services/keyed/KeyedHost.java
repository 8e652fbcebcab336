package io.gossip.services.keyed;

import io.gossip.member.Bytes;
import io.gossip.services.Arrival;
import io.gossip.services.Failure;
import io.gossip.services.calls.CallRecorder;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The environment of a {@link KeyedMember}: its peer, the cluster's shared data and the
 * application. Each operation ends with exactly one callback, on the member's thread and never
 * before the method has returned. A callback that takes a nullable failure gets null on success.
 */
public interface KeyedHost extends Arrival.Host {
  /** The time in epoch milliseconds. */
  long wallTime();

  /** Runs an action after the inputs that are already queued. */
  void later(Runnable action);

  /** Returns a random number. */
  long newSession();

  /**
   * Passes the calls that the currently deployed peer receives to {@link KeyedMember#receive}.
   *
   * @return a number that differs for each deployment of the peer; 0 if none is deployed
   */
  long connect();

  /** Asks the peer whether it is running and a live member. */
  void checkPeer(Consumer<@Nullable Failure> done);

  /**
   * Calls {@link KeyedMember#receive} on another member, at most once.
   *
   * @param via a third member that passes the call on, whether or not it uses this service; null
   *     for a direct call
   */
  void call(
      String member,
      @Nullable String via,
      Bytes payload,
      long timeoutMillis,
      Consumer<Bytes> response,
      Consumer<Transfer.Failure> failed);

  /** Sets this member's announcement in shared state. */
  void announce(Announcement announcement, Consumer<@Nullable Failure> done);

  /** Deletes this member's announcement, and ends within the timeout even if that fails. */
  void withdraw(long timeoutMillis, Runnable done);

  /** Waits until the live members have this member's shared state, or have had the time to. */
  void awaitEverywhere(Consumer<@Nullable Failure> done);

  /** Lists the announcements of this service that the peer has. */
  void listAnnouncements(Consumer<List<Announcement>> listed, Consumer<Failure> failed);

  /**
   * Reads the roster linearizably. Fails with UNAVAILABLE if there is no cluster manager, with
   * CONFLICT if it has no suitable shared data, and with another code if a retry may succeed.
   */
  void readRoster(long timeoutMillis, Consumer<Roster> stored, Consumer<Failure> failed);

  /** Replaces the roster if it still has this token, and ends as {@link #readRoster} does. */
  void changeRoster(
      long token,
      List<Status> servers,
      long timeoutMillis,
      Consumer<Roster> stored,
      Consumer<Failure> failed);

  /**
   * Calls the application's load function on the task's worker. If the worker may be busy, use
   * {@link Task#queue} and {@link Task#start}, here and for the other functions.
   */
  void load(Task task, Consumer<@Nullable Object> loaded, Consumer<Failure> failed);

  /**
   * Calls the application's handler on the task's worker. Pass its exception, if any, to {@link
   * KeyedMember#handlerFailed}.
   */
  void handle(Task task, Bytes request, Consumer<Result> done);

  /** Calls the application's release function on the task's worker. */
  void release(Task task, Consumer<@Nullable Failure> done);

  /** Notes that a draining service has completed a release, for all services of this process. */
  void noteRelease();

  /** The time of the last {@link #noteRelease} in this process, or {@link Long#MIN_VALUE}. */
  long lastRelease();

  /** The record of this member's calls, whose clock is {@link #now}. */
  CallRecorder calls();

  /** Logs a warning. */
  void warn(String problem, @Nullable Throwable cause);
}
