package io.gossip.bus.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.member.Bytes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class RegistrationsTest {
  @Test
  void addressesArePrefixCompressed() {
    Bytes value =
        Registrations.encode(
            "r", new TreeMap<>(Map.of("orders.new", 1, "orders.paid", 3, "users", 1)));
    assertEquals("{\"run\":\"r\",\"on\":[\"0orders.new\",\"7paid\",3,\"0users\"]}", value.text());
  }

  @Test
  void decodingReversesEncoding() {
    SplittableRandom random = new SplittableRandom(5);
    String letters = "ab.\"\\ \u0000\u00e9\ud83d\ude00~";
    for (int round = 0; round < 300; round++) {
      TreeMap<String, Integer> handlers = new TreeMap<>();
      for (int i = random.nextInt(40); i > 0; i--) {
        StringBuilder address = new StringBuilder("x".repeat(random.nextInt(2) * 90));
        for (int length = random.nextInt(8); length > 0; length--) {
          int[] points = letters.codePoints().toArray();
          address.appendCodePoint(points[random.nextInt(points.length)]);
        }
        handlers.put(address.toString(), 1 + random.nextInt(3));
      }
      assertEquals(handlers, read(Registrations.encode("run", handlers)), "round " + round);
    }
  }

  private static Map<String, Integer> read(Bytes value) {
    Map<String, Integer> all = new TreeMap<>();
    Registrations registrations = Registrations.decode(value, UnaryOperator.identity());
    registrations.forEach(all::put);
    all.forEach((address, count) -> assertEquals(count, registrations.handlers(address)));
    assertEquals(0, registrations.handlers("nobody"));
    assertEquals("run", registrations.run());
    assertEquals(all.size(), registrations.size());
    return all;
  }

  /** With realistic service and device names, each change must fit a packet of 1,400 bytes. */
  @Test
  void tenThousandAddressesFitIntoSmallKeys() {
    SplittableRandom random = new SplittableRandom(1);
    Map<String, TreeMap<String, Integer>> byKey = new HashMap<>();
    for (int i = 0; i < 10_000; i++) {
      String address =
          i % 2 == 0
              ? "shop.orders.v1.region-" + i % 16 + ".command-" + i
              : "devices." + new UUID(0, random.nextLong()).toString().substring(19) + ".telemetry";
      byKey.computeIfAbsent(Registrations.key(address), key -> new TreeMap<>()).put(address, 1);
    }
    assertTrue(byKey.size() > 990 && byKey.size() <= 1_000, "keys " + byKey.size());
    List<Integer> sizes =
        byKey.values().stream()
            .map(all -> Registrations.encode("0".repeat(16), all).length())
            .toList();
    int sum = sizes.stream().mapToInt(size -> size).sum();
    int largest = sizes.stream().mapToInt(size -> size).max().orElseThrow();
    assertTrue(largest < 700, "largest " + largest);
    assertTrue(sum < 310_000, "all " + sum);
  }

  @Test
  void equalAddressesShareOneString() {
    String known = new String("orders.new");
    Registrations registrations =
        Registrations.decode(
            Registrations.encode("r", new TreeMap<>(Map.of("orders.new", 1))),
            address -> address.equals(known) ? known : address);
    registrations.forEach((address, count) -> assertSame(known, address));
  }

  @Test
  void aMalformedValueIsRejected() {
    for (String text :
        List.of(
            "",
            "7",
            "{}",
            "{\"on\":[3]}",
            "{\"on\":[\"9x\"]}",
            "{\"on\":[null]}",
            "{\"on\":[\"\"]}")) {
      assertThrows(
          RuntimeException.class,
          () -> Registrations.decode(Bytes.ofText(text), UnaryOperator.identity()),
          text);
    }
  }
}
