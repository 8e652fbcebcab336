package io.gossip.services.keyed;

import io.gossip.member.Bytes;
import java.util.List;

/**
 * What an endpoint asks of its environment. No method may call the endpoint: results arrive later,
 * through the methods of {@link KeyedEndpoint} that are named here.
 */
public interface KeyedEffects {
  /** Sends a batch. It must end with {@code acknowledged} or {@code transferFailed}. */
  void send(Transfer transfer);

  /**
   * Publishes this endpoint's status in shared state. A joining endpoint waits for {@code
   * announced}: all members have that status, and it has been given all of theirs.
   */
  void announce(Status status);

  /** Creates an instance, and ends with {@code loaded} or {@code loadFailed}. */
  void load(Task task);

  /** Runs a request, and ends with {@code handled}. */
  void handle(Task task, Bytes request);

  /** Ends an instance, and ends with {@code released}. */
  void release(Task task);

  /** Reads the roster linearizably, and ends with {@code roster} or {@code rosterFailed}. */
  void readRoster();

  /** Replaces the roster if it still has this token, and ends as {@link #readRoster} does. */
  void changeRoster(long token, List<Status> servers);

  /** Reports that a task is given up. The text says why, and has no subject. */
  default void timedOut(Task task, String late) {}

  /** Reports a problem that no request carries to the application. */
  void warn(String problem);

  /** Reports a rare problem that other warnings must not suppress. */
  default void warnAlways(String problem) {
    warn(problem);
  }
}
