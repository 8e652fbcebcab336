package io.gossip.stack;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The circumstances in which a member starts: one row of {@code starts.txt}, which defines them.
 */
record Start(Role role, PeerStore store, OtherSeeds others, Situation cluster) {
  enum Role {
    ONLY_SEED,
    ONE_OF_SEEDS,
    NOT_A_SEED
  }

  enum PeerStore {
    NONE,
    EMPTY,
    REMEMBERS
  }

  enum OtherSeeds {
    NONE,
    RUNNING,
    REFUSING,
    SILENT,
    NO_ROUTE,
    UNRESOLVED,
    MOSTLY_STALE
  }

  enum Situation {
    NOT_STARTED,
    REACHABLE,
    OUT_OF_REACH,
    TWO_OUT_OF_REACH
  }

  static List<Start> all() {
    List<Start> all = new ArrayList<>();
    for (Role role : Role.values()) {
      for (OtherSeeds others : OtherSeeds.values()) {
        for (Situation cluster : Situation.values()) {
          for (PeerStore store : PeerStore.values()) {
            all.add(new Start(role, store, others, cluster));
          }
        }
      }
    }
    return all.stream().filter(Start::possible).toList();
  }

  /** A running seed that is out of reach is not "running", but silent, refusing and so on. */
  private boolean possible() {
    return (role == Role.ONLY_SEED) == (others == OtherSeeds.NONE)
        && !(others == OtherSeeds.RUNNING && cluster == Situation.OUT_OF_REACH);
  }

  /** Whether the members of the cluster include its other seeds, where it has any. */
  boolean seedsRun() {
    return others == OtherSeeds.NONE
        || others == OtherSeeds.RUNNING
        || others == OtherSeeds.MOSTLY_STALE;
  }

  List<String> cells() {
    return List.of(text(role), text(others), text(cluster), text(store));
  }

  private static String text(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
