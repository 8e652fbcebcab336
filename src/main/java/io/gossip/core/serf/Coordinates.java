package io.gossip.core.serf;

import io.gossip.core.message.serf.Coordinate;
import io.gossip.member.internal.Newest;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Supplier;

/** The latest coordinate heard from each member, and ours; moves nobody. */
final class Coordinates {
  private final String ownName;
  private final Supplier<Coordinate> own;
  private final Map<String, Unboxed> latest;

  /** A coordinate in less than half the memory. */
  private static final class Unboxed {
    private final double[] vector;
    private final double error;
    private final double adjustment;
    private final double height;

    Unboxed(Coordinate coordinate) {
      vector = new double[coordinate.vector().size()];
      Arrays.setAll(vector, coordinate.vector()::get);
      error = coordinate.error();
      adjustment = coordinate.adjustment();
      height = coordinate.height();
    }

    Coordinate coordinate() {
      return new Coordinate(Arrays.stream(vector).boxed().toList(), error, adjustment, height);
    }
  }

  /**
   * @param own where we stand, asked for each time; usually {@code vivaldi::own}
   * @param maxMembers how many others are kept, at least 1; beyond it the one heard or asked for
   *     longest ago is dropped
   */
  Coordinates(String ownName, Supplier<Coordinate> own, int maxMembers) {
    if (maxMembers < 1) {
      throw new IllegalArgumentException("maxMembers must be at least 1, was " + maxMembers);
    }
    this.ownName = ownName;
    this.own = own;
    this.latest = Newest.used(maxMembers);
  }

  /** Replaces what was known; ignored if it cannot be reckoned with, or is said to be ours. */
  void heard(String member, Coordinate coordinate) {
    if (!member.equals(ownName) && Vivaldi.usable(coordinate)) {
      latest.put(member, new Unboxed(coordinate));
    }
  }

  /** Drops a member that was reaped. */
  void forget(String member) {
    latest.remove(member);
  }

  /** Where a member stands, we included; empty if nothing was heard from it. */
  Optional<Coordinate> of(String member) {
    return member.equals(ownName)
        ? Optional.of(own.get())
        : Optional.ofNullable(latest.get(member)).map(Unboxed::coordinate);
  }

  /** The round trip to be expected between two members, in seconds; empty if one is unknown. */
  OptionalDouble rttSeconds(String a, String b) {
    Optional<Coordinate> from = of(a);
    Optional<Coordinate> to = of(b);
    return from.isPresent() && to.isPresent()
        ? OptionalDouble.of(Vivaldi.distanceSeconds(from.get(), to.get()))
        : OptionalDouble.empty();
  }

  /** How many others are kept. */
  int size() {
    return latest.size();
  }
}
