package io.gossip.services.keyed;

/** The advice for an exclusive keyed service or singleton on a member without shared data. */
public final class SharedDataRemedy {
  private SharedDataRemedy() {}

  /** Returns the advice, in which the named class has the option {@code exclusive}. */
  public static String of(String optionsClass) {
    return "Add MicroRaft and set the options sharedData and expectNodes, or with only two"
        + " replicas keep shared data in PostgreSQL (PostgresAgreement). If two instances are"
        + " harmless, use "
        + optionsClass
        + ".setExclusive(false)";
  }
}
