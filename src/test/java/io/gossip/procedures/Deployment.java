package io.gossip.procedures;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.gossip.harness.Poll;
import io.gossip.harness.ProcessCluster;
import io.gossip.interop.LoopbackPorts;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Machines with a common configuration, and every write that was acknowledged on them. */
final class Deployment extends ProcessCluster<Machine> {
  private final Path root;
  private final List<String> seeds = new ArrayList<>();
  private final JsonObject options = JsonObject.of("sharedData", "memory", "expectNodes", 1);
  private final Set<Order> givenUp = new HashSet<>();
  private final Set<Order> foreignInvoices = new HashSet<>();

  Deployment(Path root) {
    super(new Poll(Duration.ofMinutes(2), 100));
    this.root = root;
  }

  Machine add(String name) throws IOException {
    return add(new Machine(name, root.resolve(name), LoopbackPorts.next()));
  }

  void addSeed(Machine machine) {
    seeds.add(machine.address());
  }

  /** The options of all nodes. A change takes effect when a node starts. */
  JsonObject options() {
    return options;
  }

  Path file(String name) {
    return root.resolve(name);
  }

  void startInMemory(Machine... some) throws IOException {
    for (Machine machine : some) {
      machine.start(seeds, options);
    }
  }

  void startDurable(Machine... some) throws IOException {
    for (Machine machine : some) {
      machine.start(
          seeds,
          options
              .copy()
              .put("sharedData", "disk")
              .put("dataDirectory", machine.directory().toString()));
    }
  }

  void startClient(Machine machine) throws IOException {
    machine.start(seeds, options.copy().put("client", true));
  }

  void stopAll() {
    stop(running(), Machine.EXIT_SECONDS);
  }

  void awaitReady(Machine... some) throws InterruptedException {
    for (Machine machine : some) {
      await(machine + " to become ready", machine::ready);
    }
  }

  /** Waits until an order that the node has not started yet is acknowledged. */
  void awaitOrder(Machine machine) throws IOException, InterruptedException {
    int wanted = machine.acknowledged().size() + 2;
    await("a write on " + machine, () -> machine.acknowledged().size() >= wanted);
  }

  /** The orders that the cluster must have. */
  Set<Order> acknowledged() throws IOException {
    Set<Order> all = new HashSet<>();
    for (Machine machine : all()) {
      all.addAll(machine.acknowledged());
    }
    all.removeAll(givenUp);
    return all;
  }

  /** Stops expecting orders that a procedure discards by design. */
  void giveUp(Collection<Order> orders) {
    givenUp.addAll(orders);
  }

  /** Still expects this order, but lets it repeat an invoice because another counter issued it. */
  void allowForeignInvoice(Order order) {
    foreignInvoices.add(order);
  }

  /** Checks that these nodes write, and serve every acknowledged order with its own invoice. */
  void verify(Machine... some) throws IOException, InterruptedException {
    for (Machine machine : some) {
      awaitOrder(machine);
    }
    Set<Order> expected = acknowledged();
    for (Machine machine : some) {
      assertContains(expected, machine.orders(), machine.toString());
    }
    expected.removeAll(foreignInvoices);
    Map<Long, Order> invoices = new HashMap<>();
    for (Order order : expected) {
      assertNull(invoices.put(order.invoice(), order), () -> "Same counter value as " + order);
    }
  }

  static void assertContains(Collection<Order> expected, Set<Order> actual, String where) {
    assertEquals(
        List.of(),
        expected.stream().filter(order -> !actual.contains(order)).limit(10).toList(),
        "Acknowledged orders that are missing from " + where);
  }
}
