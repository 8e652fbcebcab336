package io.gossip.services.keyed;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Counts the requests that a member has made, so that it can wait for them before it leaves. */
final class OwnRequests {
  /** The requests between two calls of {@link #soFar}. */
  private static final class Group {
    int pending;
  }

  private final List<Group> earlier = new ArrayList<>();
  private Group current = new Group();
  private int pending;

  /** Positive for at least one whole tick after a request has ended. */
  private int unsettledTicks;

  /** Counts a request until the returned consumer has received its result. */
  Consumer<Result> track(Consumer<Result> done) {
    Group group = current;
    group.pending++;
    pending++;
    return result -> {
      group.pending--;
      pending--;
      unsettledTicks = 2;
      done.accept(result);
    };
  }

  /** Returns a test for whether the requests made until now have ended. */
  BooleanSupplier soFar() {
    earlier.add(current);
    earlier.removeIf(group -> group.pending == 0);
    current = new Group();
    List<Group> awaited = List.copyOf(earlier);
    return () -> awaited.stream().allMatch(group -> group.pending == 0);
  }

  void tick() {
    unsettledTicks = Math.max(0, unsettledTicks - 1);
  }

  boolean anyPending() {
    return pending > 0;
  }

  /** Whether none is pending, and the application has had time to react to the last result. */
  boolean quiet() {
    return pending == 0 && unsettledTicks == 0;
  }
}
