package io.gossip.stack;

import static io.gossip.stack.Accidents.FOR_GOOD;

import io.gossip.sim.Conditions;
import io.gossip.stack.Setup.Backend;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Accidents that have broken a rule, or do so with a planted fault. The seed decides only their
 * timing.
 */
@SuppressWarnings("ImmutableEnumChecker") // Neither the setups nor the scripts have state.
enum Scenario {
  STOP_WITH_A_SLOW_STORE(
      Rule.UPDATE_KEPT,
      Setup.of(Backend.NONE, 2).withCarts(false, true),
      (accidents, cluster) -> {
        accidents.rush();
        accidents.slowStore(Store.FAST_MILLIS);
        cluster.time.run(30_000);
        accidents.slowStore(200);
        cluster.carts.pauseMillis = 200;
        cluster.close(cluster.machines.get(0));
        cluster.start(cluster.machines.get(0));
        accidents.slowStore(Store.FAST_MILLIS);
      }),
  STOP_WITH_OWN_REQUESTS(
      Rule.NO_FAILED_REQUEST,
      Setup.of(Backend.NONE, 2),
      (accidents, cluster) -> {
        accidents.slowStore(50);
        accidents.restartWhileBusy(cluster.machines.get(0));
      }),
  LAST_SERVER_STOPS_DURING_A_REQUEST(
      Rule.NO_FAILED_REQUEST,
      Setup.of(Backend.NONE, 1),
      (accidents, cluster) -> {
        cluster.close(cluster.machines.get(0));
        cluster.start(cluster.machines.get(0));
      }),
  SINGLETON_CALLS_A_KEY_IN_ITS_STOP(
      Rule.NO_FAILED_REQUEST,
      Setup.of(Backend.DATABASE, 2),
      (accidents, cluster) -> {
        accidents.slowStore(50);
        accidents.roll(cluster.machines, same -> {});
      }),
  ALL_NODES_BUT_A_NEW_ONE_STOP(
      Rule.DATA_SERVED,
      Setup.of(Backend.MEMORY, 3).asPods(0),
      (accidents, cluster) -> {
        List<Machine> old = first(cluster, 3);
        cluster.start(cluster.add(true));
        cluster.time.run(5_000);
        old.forEach(cluster::beginClose);
        old.forEach(accidents::retire);
      }),
  LOADS_EXCEED_THE_STORE(
      Rule.KEYS_SERVED,
      Setup.of(Backend.NONE, 1).withCarts(false, true),
      (accidents, cluster) -> accidents.rush()),
  BOTH_SIDES_REACH_THE_DATABASE(
      Rule.KEYS_SERVED,
      Setup.of(Backend.DATABASE, 3).withCarts(true, false),
      (accidents, cluster) -> accidents.cut(first(cluster, 1), FOR_GOOD)),
  LINK_RETURNS(
      Rule.DEADLINE,
      Setup.of(Backend.NONE, 3),
      (accidents, cluster) ->
          accidents.breakLink(
              cluster.machines.get(0), cluster.machines.get(1), true, false, 45_000)),
  SHORT_CUT_OF_A_MINORITY(
      Rule.UPDATE_KEPT,
      Setup.of(Backend.NONE, 7).withCarts(false, true),
      (accidents, cluster) -> accidents.cut(first(cluster, 3), 12_000)),
  SHORT_CUT_OF_ONE_MEMBER(
      Rule.UPDATE_KEPT,
      Setup.of(Backend.NONE, 9).withCarts(false, true),
      (accidents, cluster) -> accidents.cut(List.of(cluster.any(cluster.machines)), 29_000)),
  SERVER_IS_DECLARED_FAILED_JUST_AFTER_AN_ANSWER(
      Rule.UPDATE_KEPT,
      Setup.of(Backend.NONE, 3).withCarts(false, true),
      (accidents, cluster) ->
          cluster.machines.forEach(new KeyedAccidents(accidents)::failJustAfterAnAnswer)),
  CLIENTS_GO_SILENT(
      Rule.TIMERS_PUNCTUAL,
      Setup.of(Backend.NONE, 2).withCarts(false, true).withClients(3),
      (accidents, cluster) ->
          new KeyedAccidents(accidents).withSilentClients(() -> cluster.time.run(60_000))),
  CLIENT_IS_CUT_OFF_FOR_MINUTES(
      Rule.UPDATE_KEPT,
      Setup.of(Backend.NONE, 2).withCarts(false, true).withClients(1),
      (accidents, cluster) ->
          new KeyedAccidents(accidents).withSilentClients(() -> cluster.time.run(400_000))),
  CLIENT_MISSES_THE_RETURN_OF_A_SERVER(
      Rule.UPDATE_KEPT,
      Setup.of(Backend.NONE, 3).withCarts(false, true).withClients(3),
      (accidents, cluster) -> {
        accidents.cut(first(cluster, 1), 8_000);
        cluster.time.run(7_000);
        accidents.cut(List.of(cluster.machines.get(5)), 60_000);
        cluster.time.run(60_000);
      }),
  STOP_WHILE_CLIENTS_ARE_SILENT(
      Rule.RELEASED_IN_TIME,
      Setup.of(Backend.NONE, 2).withCarts(false, true).withClients(3),
      (accidents, cluster) ->
          new KeyedAccidents(accidents).stopWithSilentClients(cluster.machines.get(0), 12_000)),
  STOP_IN_A_CUT(
      Rule.RELEASED_IN_TIME,
      Setup.of(Backend.NONE, 5).withCarts(false, true),
      (accidents, cluster) ->
          new KeyedAccidents(accidents).stopInACut(cluster.machines.get(0), 5_000)),
  STOP_IN_A_LONG_CUT(
      Rule.UPDATE_KEPT,
      Setup.of(Backend.NONE, 5).withCarts(false, true),
      (accidents, cluster) ->
          new KeyedAccidents(accidents)
              .stopInALongCut(cluster.machines.get(0), cluster.machines.get(1))),
  SLOW_TIMERS(
      Rule.TIMERS_PUNCTUAL,
      Setup.of(Backend.NONE, 1),
      (accidents, cluster) -> new KeyedAccidents(accidents).slowTimers()),
  RESTART_WITH_THE_FAILURES_OF_A_PARTITION(
      Rule.ONE_INSTANCE,
      Setup.of(Backend.NONE, 3).withCarts(false, true),
      (accidents, cluster) -> {
        for (Machine machine : cluster.machines) {
          // A minority waits about 26 s before it declares a failure.
          accidents.cut(List.of(machine), 49_000);
          cluster.time.run(35_000);
          accidents.restart(machine, true, 60_000, same -> {});
          cluster.carts.pauseMillis = 5;
          cluster.time.run(1_000);
          cluster.carts.pauseMillis = 200;
          cluster.time.run(14_000);
        }
      }),
  RESTART_AFTER_A_PARTITION_FIRST_MEETS_A_NEW_PEER(
      Rule.ONE_INSTANCE,
      Setup.of(Backend.NONE, 2).withCarts(false, true),
      (accidents, cluster) -> {
        Machine restarted = cluster.machines.get(0);
        Machine running = cluster.machines.get(1);
        accidents.cut(List.of(restarted), 29_000);
        cluster.time.run(15_000);
        cluster.kill(restarted);
        cluster.time.run(60_000);
        cluster.carts.pauseMillis = 10;
        Runnable repair = cluster.network.dropUdp((a, b) -> a.equals(running));
        cluster.start(restarted);
        cluster.start(cluster.add(false));
        cluster.time.run(500);
        repair.run();
        cluster.carts.pauseMillis = 200;
      }),
  GROUP_WITH_HIGHER_TOKENS_IS_MERGED(
      Rule.ONE_INSTANCE,
      Setup.of(Backend.MEMORY, 3).withCarts(true, true),
      (accidents, cluster) -> accidents.addForeignNodes(3)),
  PODS_START_TOGETHER_ON_A_LOSSY_NETWORK(
      Rule.ONE_INSTANCE,
      Setup.of(Backend.NONE, 1).withCarts(false, true).asPods(0),
      (accidents, cluster) -> {
        for (int round = 0; round < 10; round++) {
          Runnable repair = cluster.network.change((a, b) -> true, Conditions.LAN.withLoss(0.05));
          List<Machine> added = List.of(cluster.add(true), cluster.add(true), cluster.add(true));
          added.forEach(cluster::start);
          cluster.time.run(5_000);
          repair.run();
          added.forEach(accidents::retire);
        }
      }),
  RAFT_IS_INSPECTED_DURING_THE_JOIN(
      Rule.DATA_SERVED,
      Setup.of(Backend.MEMORY, 2),
      (accidents, cluster) -> {
        Machine added = cluster.add(true);
        cluster.start(added);
        cluster.await(10_000, () -> added.process.node.raft.inUse() != null);
      }),
  MISSED_SUSPICION(
      Rule.ONE_INSTANCE,
      Setup.of(Backend.DATABASE, 5).withCarts(true, false),
      (accidents, cluster) ->
          new KeyedAccidents(accidents)
              .missSuspicion(cluster.machines.get(0), cluster.machines.get(1))),
  ALL_PODS_ARE_DELETED(
      Rule.DATA_SERVED,
      Setup.of(Backend.MEMORY, 3).asPods(200),
      (accidents, cluster) -> accidents.replaceAll(cluster.random.nextInt(600))),
  ALL_PODS_CLOSE_AS_REPLACEMENTS_JOIN(
      Rule.DATA_SERVED,
      Setup.of(Backend.MEMORY, 3).asPods(200),
      (accidents, cluster) -> accidents.replaceAll(-cluster.random.nextInt(300))),
  LAST_VOTER_NEVER_HEARS_OF_ITS_REPLACEMENTS(
      Rule.DATA_SERVED,
      Setup.of(Backend.MEMORY, 1).asPods(0).withClients(1),
      (accidents, cluster) -> new DataAccidents(accidents).replaceAllUnknownToTheServer()),
  RESTART_WITHOUT_THE_DIRECTORY(
      Rule.VOTERS,
      Setup.of(Backend.DISK, 3),
      (accidents, cluster) ->
          accidents.restart(cluster.machines.get(0), false, 1_000, accidents::dropDirectory)),
  ONE_SPARE_FOR_TWO_SEATS(
      Rule.VOTERS,
      Setup.of(Backend.DISK, 5),
      (accidents, cluster) -> {
        first(cluster, 2).forEach(accidents::loseHost);
        cluster.start(cluster.add(true));
      }),
  ROLLOUT_CHANGES_THE_VOTERS(
      Rule.DATA_SERVED,
      Setup.of(Backend.DISK, 5),
      (accidents, cluster) -> {
        cluster.voters = 3;
        accidents.roll(cluster.machines, same -> {});
        cluster.voters = 5;
        accidents.roll(first(cluster, 1), same -> {});
      }),
  NODE_OF_ANOTHER_CLUSTER_IS_STOPPED(
      Rule.KEYS_SERVED,
      Setup.of(Backend.DISK, 3).withCarts(true, false),
      (accidents, cluster) -> {
        accidents.addForeignNodes(1);
        cluster.time.run(20_000);
        Machine foreign = cluster.machines.get(3);
        cluster.close(foreign);
        accidents.loseHost(foreign);
      }),
  HOST_IS_CUT_OFF_AND_THEN_LOST(
      Rule.WRITE_KEPT,
      Setup.of(Backend.DISK, 3),
      (accidents, cluster) -> {
        Machine lost = cluster.any(cluster.machines);
        accidents.cut(List.of(lost), 10_000);
        cluster.time.run(9_000);
        accidents.loseHost(lost);
      }),
  SOLE_VOTER_KEEPS_RESTARTING(
      Rule.DATA_SERVED,
      Setup.of(Backend.DISK, 2),
      (accidents, cluster) ->
          accidents.crashLoop(cluster.machines.get(0), cluster.machines.get(1))),
  DISK_OF_THE_SOLE_VOTER_IS_REPAIRED(
      Rule.HEALTH_CLEARS,
      Setup.ofDefaults(Backend.DISK, 1, false).withClients(1),
      (accidents, cluster) -> new DataAccidents(accidents).addNodeAfterAFullDisk()),
  MEMBER_RETURNS_WITH_AN_OUTDATED_CLAIM_TO_A_DIRECTORY(
      Rule.DATA_SERVED,
      Setup.of(Backend.DISK, 5).asPods(0),
      (accidents, cluster) -> {
        // The restarted pod first reaches only the member that still lists its predecessor.
        Machine restarted = cluster.machines.get(1);
        accidents.pause(cluster.machines.get(0), 20_000);
        Machine moved = cluster.add(true);
        moved.disk = restarted.disk;
        accidents.cut(List.of(cluster.machines.get(0), moved), 30_000);
        cluster.kill(restarted);
        cluster.machines.remove(restarted);
        cluster.start(moved);
      }),
  HOST_IS_LOST_WHILE_ALL_STALL(
      Rule.MEMBERS_KNOWN,
      Setup.of(Backend.NONE, 5),
      (accidents, cluster) -> accidents.loseHostUnderOverload(cluster.machines.get(0))),
  STORE_REFUSES_EVERY_TOKEN(
      Rule.HEALTH_SHOWS_SERVICES,
      Setup.of(Backend.MEMORY, 3).withCarts(true, false),
      (accidents, cluster) -> {
        cluster.faults.begin(Faults.Kind.STORE_DOWN, List.of()).endIn(30_000);
        cluster.carts.storeHighestTokens();
        cluster.time.run(30_000);
        cluster.carts.resetTokens(source -> true);
      }),
  STORE_IS_DOWN(
      Rule.HEALTH_SHOWS_SERVICES,
      Setup.of(Backend.NONE, 3),
      (accidents, cluster) -> accidents.stopStore(30_000)),
  SINGLETON_RUNS_BETWEEN_TWO_OUTAGES_OF_THE_STORE(
      Rule.HEALTH_SHOWS_SERVICES,
      Setup.of(Backend.MEMORY, 5),
      (accidents, cluster) -> {
        for (int outage = 0; outage < 2; outage++) {
          Machine host = cluster.singletons.running().get(0).machine;
          accidents.stopStore(2_000);
          accidents.restart(host, true, 0, same -> {});
          cluster.time.run(20_000);
        }
      }),
  CUTS_AND_LOST_HOSTS_LEAVE_NO_MAJORITY(
      Rule.NO_FALSE_FINDING,
      Setup.of(Backend.NONE, 7),
      (accidents, cluster) -> {
        cluster.time.run(10_000);
        first(cluster, 2).forEach(accidents::loseHost);
        accidents.cut(first(cluster, 2), 20_000);
      }),
  FIRST_LOOKUP_OF_A_SERVER_FAILS(
      Rule.UPDATE_KEPT,
      Setup.ofDefaults(Backend.NONE, 3, false).withCarts(false, true),
      (accidents, cluster) -> new StartAccidents(accidents).lateDns(cluster.add(true), 1_000)),
  FIRST_LOOKUP_OF_A_NODE_FAILS(
      Rule.WRITE_KEPT,
      Setup.ofDefaults(Backend.MEMORY, 3, false),
      (accidents, cluster) -> new StartAccidents(accidents).lateDns(cluster.add(true), 1_000)),
  NETWORK_COMES_UP_JUST_BEFORE_THE_WAIT_ENDS(
      Rule.MINORITY_WAITS,
      Setup.ofDefaults(Backend.NONE, 3, true).withCarts(false, true),
      (accidents, cluster) -> new StartAccidents(accidents).lateNetwork(cluster.add(true), 28_000)),
  NODE_IS_KILLED_BEFORE_ITS_NETWORK_COMES_UP(
      Rule.KEYS_SERVED,
      Setup.ofDefaults(Backend.MEMORY, 3, false).withCarts(true, false),
      (accidents, cluster) -> {
        Machine added = cluster.add(true);
        new StartAccidents(accidents).lateNetwork(added, 25_000);
        cluster.time.run(24_000);
        accidents.loseHost(added);
      }),
  RESTART_WITH_A_PEER_STORE_BEHIND_A_CUT(
      Rule.NO_FALSE_FAILURE,
      Setup.of(Backend.NONE, 3).withCarts(false, true),
      (accidents, cluster) -> {
        cluster.close(cluster.machines.get(0));
        new StartAccidents(accidents).lateNetwork(cluster.machines.get(0), 27_000);
      }),
  TWO_NEW_SERVERS_REACH_ONLY_EACH_OTHER(
      Rule.MINORITY_WAITS,
      Setup.ofDefaults(Backend.NONE, 3, false).withCarts(false, true),
      Scenario::addTwoBehindACut),
  TWO_NEW_NODES_MEET_EXPECT_NODES(
      Rule.WRITE_KEPT, Setup.of(Backend.MEMORY, 3), Scenario::addTwoBehindACut),
  SEEDS_ARE_REPLACED(
      Rule.UPDATE_KEPT,
      Setup.of(Backend.NONE, 3).withCarts(false, true),
      (accidents, cluster) -> changeSeedsInEveryWay(accidents, false)),
  SEEDS_OF_NODES_ARE_REPLACED(
      Rule.WRITE_KEPT,
      Setup.of(Backend.MEMORY, 3),
      (accidents, cluster) -> changeSeedsInEveryWay(accidents, false)),
  SEEDS_ARE_REPLACED_UNDER_A_LABEL(
      Rule.WRITE_KEPT,
      Setup.of(Backend.MEMORY, 3),
      (accidents, cluster) -> changeSeedsInEveryWay(accidents, true)),
  ONLY_SEED_REFUSES(
      Rule.KEYS_SERVED,
      Setup.ofDefaults(Backend.NONE, 1, true),
      (accidents, cluster) -> new StartAccidents(accidents).startBeforeTheOnlySeed()),
  ONLY_SEED_IS_DOWN_WHEN_LATE_LOOKUPS_SUCCEED(
      Rule.ONE_INSTANCE,
      Setup.ofDefaults(Backend.MEMORY, 5, true),
      (accidents, cluster) -> {
        Machine seed = cluster.machines.get(0);
        cluster.kill(seed);
        cluster.time.run(30_000);
        new StartAccidents(accidents).lateDns(cluster.add(true), 10_000);
        cluster.time.run(30_000);
        cluster.start(seed);
      }),
  ONLY_SEED_IS_PAUSED_BEYOND_THE_WAIT(
      Rule.UPDATE_KEPT,
      Setup.ofDefaults(Backend.NONE, 3, true).withCarts(false, true),
      (accidents, cluster) -> new StartAccidents(accidents).startWhileTheOnlySeedIsPaused(35_000)),
  ONLY_SEED_RESTARTS(
      Rule.MEMBERS_KNOWN,
      Setup.ofDefaults(Backend.NONE, 3, true),
      (accidents, cluster) ->
          List.of(20_000L, 400_000L).forEach(new StartAccidents(accidents)::restartOnlySeed)),
  SINGLETON_RETURNS_FROM_A_CUT(
      Rule.ONE_INSTANCE,
      Setup.of(Backend.NONE, 5),
      (accidents, cluster) -> {
        for (long millis : List.of(15_000L, 25_000L, 45_000L)) {
          accidents.cut(List.of(cluster.singletons.running().get(0).machine), millis);
          cluster.time.run(millis + 20_000);
        }
      }),
  STOPPING_SINGLETON_MEETS_A_SECOND_ONE(
      Rule.ONE_INSTANCE,
      Setup.of(Backend.NONE, 5),
      (accidents, cluster) -> {
        accidents.cut(List.of(cluster.singletons.running().get(0).machine), 25_000);
        cluster.time.run(24_900);
        Machine successor = cluster.singletons.running().get(1).machine;
        cluster.singletons.slowHandlers = true;
        cluster.close(successor);
        cluster.singletons.slowHandlers = false;
        cluster.start(successor);
      }),
  FAILED_SERVER_STILL_REACHES_THE_QUORUM(
      Rule.ONE_INSTANCE,
      Setup.of(Backend.MEMORY, 3).withCarts(true, false),
      new Platform(Platform.Udp.WORKS, true),
      (accidents, cluster) -> {
        cluster.carts.pauseMillis = 100;
        for (int i = 0; i < 3; i++) {
          Machine first = cluster.machines.get(i % 3);
          cluster.time.after(44_000, cluster.network.dropUdp((from, to) -> true));
          cluster.time.after(50_000, cluster.network.dropUdp((from, to) -> to.equals(first)));
          cluster.time.run(47_700);
          accidents.blockTcpPort(first, 25_000);
          cluster.time.run(3_700);
          accidents.blockTcpPort(cluster.machines.get((i + 1) % 3), 10_000);
          cluster.time.run(60_000);
        }
      }),
  EACH_NODE_RETURNS_FROM_A_CUT(
      Rule.NO_FALSE_FINDING,
      Setup.ofDefaults(Backend.MEMORY, 3, false),
      (accidents, cluster) -> {
        for (Machine machine : cluster.machines) {
          accidents.cut(List.of(machine), 15_000);
          cluster.time.run(45_000);
        }
      }),
  NETWORK_WITHOUT_UDP(
      Rule.HEALTH_CLEARS,
      Setup.of(Backend.MEMORY, 5).asPods(0),
      new Platform(Platform.Udp.DROPPED, false),
      (accidents, cluster) -> accidents.surge(List.copyOf(cluster.machines)));

  /** The rule that it has broken. */
  final Rule rule;

  private final Setup setup;
  private final Platform platform;
  private final BiConsumer<Accidents, Cluster> script;

  Scenario(Rule rule, Setup setup, BiConsumer<Accidents, Cluster> script) {
    this(rule, setup, Platform.PLAIN, script);
  }

  Scenario(Rule rule, Setup setup, Platform platform, BiConsumer<Accidents, Cluster> script) {
    this.platform = platform;
    this.rule = rule;
    this.setup = setup;
    this.script = script;
  }

  StackRun play(long seed) {
    return StackRun.of(
            seed, setup, platform, accidents -> script.accept(accidents, accidents.cluster()))
        .play();
  }

  private static void addTwoBehindACut(Accidents accidents, Cluster cluster) {
    new StartAccidents(accidents)
        .lateNetwork(List.of(cluster.add(true), cluster.add(true)), 25_000);
  }

  private static void changeSeedsInEveryWay(Accidents accidents, boolean labeled) {
    for (SeedChanges.Target target : SeedChanges.Target.values()) {
      new SeedChanges(accidents).rollOut(target, labeled);
      accidents.cluster().time.run(45_000);
    }
  }

  private static List<Machine> first(Cluster cluster, int count) {
    return List.copyOf(cluster.machines.subList(0, count));
  }
}
