package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.internal.Registrations;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the cost of replicating event bus registrations, in simulated time and traffic. */
class RegistrationCostTest {
  private static final int REGISTRATIONS = 50;

  /** A LAN round trip takes a few milliseconds; the first retry timer takes 50. */
  private static final long WITHOUT_TIMERS_MILLIS = 20;

  private final Simulation cluster = new Simulation(1, Profiles.of("lan"), Conditions.LAN);
  private final Map<String, TreeMap<String, Integer>> shards = new HashMap<>();
  private int addresses;

  @ParameterizedTest
  @ValueSource(ints = {1_000, 10_000})
  void aRegistrationIsOneStateChangeInADatagram(int present) {
    start(present);
    long streams = cluster.traffic().streams();
    int changes = cluster.peer("peer-1").state().changes();
    for (int i = 0; i < REGISTRATIONS; i++) {
      long millis = write(List.of(add()));
      assertTrue(millis <= WITHOUT_TIMERS_MILLIS, "registration " + i + " took " + millis + " ms");
    }
    assertEquals(streams, cluster.traffic().streams());
    assertEquals(changes + REGISTRATIONS, cluster.peer("peer-1").state().changes());
  }

  /** Near the quota, and for concurrent registrations, a change does not fit in a datagram. */
  @ParameterizedTest
  @ValueSource(ints = {1_000, 26_000})
  void consecutiveLargeChangesDoNotWaitForATimer(int present) {
    start(present);
    for (int i = 0; i < 10; i++) {
      List<String> keys = new ArrayList<>();
      while (keys.size() < 20) {
        keys.add(add());
      }
      long millis = write(keys);
      assertTrue(millis <= WITHOUT_TIMERS_MILLIS, "batch " + i + " took " + millis + " ms");
    }
  }

  private void start(int present) {
    cluster.startFormed(3);
    cluster.runFor(2_000);
    while (addresses < present) {
      add();
    }
    write(shards.keySet());
    cluster.runFor(2_000);
  }

  /** Adds an address that compresses poorly, like that of a WebSocket, and returns its key. */
  private String add() {
    byte[] seed = String.valueOf(addresses++).getBytes(StandardCharsets.UTF_8);
    String address = "ws." + UUID.nameUUIDFromBytes(seed);
    String key = Registrations.key(address);
    shards.computeIfAbsent(key, first -> new TreeMap<>()).put(address, 1);
    return key;
  }

  /** Writes the shards as one change and returns the time until all peers have confirmed it. */
  private long write(Collection<String> keys) {
    Map<String, String> values = new HashMap<>();
    shards.forEach(
        (key, shard) -> {
          if (keys.contains(key)) {
            values.put(key, Registrations.encode("0".repeat(16), shard).text());
          }
        });
    List<List<String>> missing = new ArrayList<>();
    long start = cluster.now();
    cluster.peer("peer-0").state().setAll(values, 5_000, missing::add);
    while (missing.isEmpty()) {
      cluster.runFor(1);
    }
    assertEquals(List.of(List.of()), missing);
    return cluster.now() - start;
  }
}
