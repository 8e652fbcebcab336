package io.gossip.stack;

import io.gossip.client.KeyedOptions;
import java.util.List;
import java.util.Random;

/**
 * The deployment and the application of one run.
 *
 * @param servers the processes that serve keys, run the singleton and may hold shared data
 * @param clients the processes that only make calls
 * @param production whether the options are those of the production checklist, or the defaults
 * @param namesReturn whether a restarted process has its name and address again, or is a new pod
 * @param oneSeed whether the first machine is the only seed, or a DNS name lists all processes
 * @param lateMillis the hostile mode: up to this long, the layers hear of a change after their
 *     peer, and connections break at random
 * @param writeBehind whether a cart is saved when it is released, or before each response
 * @param idleMillis the time after which an unused cart is released
 * @param maxActiveKeys the number of carts that a server keeps
 */
record Setup(
    Backend backend,
    Entry entry,
    int servers,
    int clients,
    int voters,
    boolean production,
    boolean zones,
    boolean namesReturn,
    boolean oneSeed,
    long lateMillis,
    boolean exclusive,
    boolean writeBehind,
    long idleMillis,
    int maxActiveKeys) {
  static final long DEFAULT_IDLE_MILLIS = KeyedOptions.DEFAULT_IDLE_MILLIS;

  static final int DEFAULT_MAX_ACTIVE_KEYS = new KeyedOptions().getMaxActiveKeys();

  /** Where maps and locks are kept. */
  enum Backend {
    /** Nowhere: the members only call {@code Gossip.start}, without shared data. */
    NONE,
    MEMORY,
    DISK,
    /** Both sides of a partition reach it, as with PostgreSQL. */
    DATABASE
  }

  /** How a process with a backend starts its member. */
  enum Entry {
    MANAGER,
    /** {@code Gossip.start}, with the option {@code sharedData} or an agreement. */
    START,
    /** Each run of a process draws one of the two, so data directories move between them. */
    MIXED
  }

  static Setup draw(Random random) {
    Backend backend =
        pick(
            random,
            List.of(
                Backend.NONE,
                Backend.MEMORY,
                Backend.MEMORY,
                Backend.DISK,
                Backend.DISK,
                Backend.DATABASE));
    int servers = pick(random, List.of(1, 2, 3, 3, 3, 3, 4, 5, 5, 6));
    boolean production = random.nextBoolean();
    boolean namesReturn = random.nextBoolean();
    return new Setup(
        backend,
        Entry.MANAGER,
        servers,
        pick(random, List.of(0, 0, 1, 3)),
        production && servers >= 5 ? 5 : 3,
        production,
        servers >= 3 && random.nextBoolean(),
        namesReturn,
        namesReturn && random.nextBoolean(),
        pick(random, List.of(0L, 0L, 200L, 1_000L)),
        backend != Backend.NONE && random.nextBoolean(),
        random.nextBoolean(),
        pick(random, List.of(DEFAULT_IDLE_MILLIS, DEFAULT_IDLE_MILLIS, 3_000L)),
        random.nextInt(5) == 0 ? 12 : DEFAULT_MAX_ACTIVE_KEYS);
  }

  /** Servers with stable names and the options of the production checklist. */
  static Setup of(Backend backend, int servers) {
    return new Setup(
        backend,
        Entry.MANAGER,
        servers,
        0,
        servers >= 5 ? 5 : 3,
        true,
        false,
        true,
        false,
        0,
        false,
        false,
        DEFAULT_IDLE_MILLIS,
        DEFAULT_MAX_ACTIVE_KEYS);
  }

  /** Servers with stable names, the default options and no peer store. */
  static Setup ofDefaults(Backend backend, int servers, boolean oneSeed) {
    return new Setup(
        backend,
        Entry.MANAGER,
        servers,
        0,
        3,
        false,
        false,
        true,
        oneSeed,
        0,
        false,
        false,
        DEFAULT_IDLE_MILLIS,
        DEFAULT_MAX_ACTIVE_KEYS);
  }

  Setup withCarts(boolean exclusively, boolean savedOnRelease) {
    return with(entry, clients, namesReturn, lateMillis, exclusively, savedOnRelease);
  }

  /** Names that never return, and changes that arrive up to this late. */
  Setup asPods(long late) {
    return with(entry, clients, false, late, exclusive, writeBehind);
  }

  /** Changes arrive up to this late. */
  Setup late(long millis) {
    return with(entry, clients, namesReturn, millis, exclusive, writeBehind);
  }

  Setup withClients(int count) {
    return with(entry, count, namesReturn, lateMillis, exclusive, writeBehind);
  }

  Setup through(Entry way) {
    return with(way, clients, namesReturn, lateMillis, exclusive, writeBehind);
  }

  private Setup with(
      Entry through,
      int senders,
      boolean names,
      long late,
      boolean exclusively,
      boolean savedOnRelease) {
    return new Setup(
        backend,
        through,
        servers,
        senders,
        voters,
        production,
        zones,
        names,
        oneSeed,
        late,
        exclusively,
        savedOnRelease,
        idleMillis,
        maxActiveKeys);
  }

  boolean clustered() {
    return backend != Backend.NONE;
  }

  boolean raft() {
    return backend == Backend.MEMORY || durable();
  }

  boolean durable() {
    return backend == Backend.DISK;
  }

  /** Managers get less than the manual advises, so that accidents can create separate groups. */
  int expectNodes() {
    if (entry != Entry.MANAGER) {
      return servers;
    }
    return production ? servers / 2 + 1 : 1;
  }

  /** The number of voters that the manual promises for this many nodes. */
  int votersFor(int nodes) {
    int seats = Math.min(voters, nodes);
    return seats % 2 == 0 ? Math.max(0, seats - 1) : seats;
  }

  static <T> T pick(Random random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
