package io.gossip.cli.sim;

import io.gossip.cli.common.StrictJson;
import io.gossip.sim.Fault;
import io.gossip.sim.Rejection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Faults as a scenario file writes them. */
final class FaultJson {
  private static final long AT_MILLIS = 10_000;
  private static final int MAX_PODS = 10_000;

  /** What each kind needs, in the order in which a flag gives it; the first is always how many. */
  static final Map<String, List<String>> FIELDS =
      new TreeMap<>(
          Map.ofEntries(
              Map.entry("kill", List.of("peers")),
              Map.entry("leave", List.of("peers")),
              Map.entry("move", List.of("peers")),
              Map.entry("restart", List.of("peers", "for", "memory")),
              Map.entry("pause", List.of("peers", "for", "every")),
              Map.entry("partition", List.of("peers", "for")),
              Map.entry("zone", List.of("zones", "for", "by")),
              Map.entry("bad-line", List.of("peers", "direction", "loss", "on", "off")),
              Map.entry("firewall", List.of("peers", "rejects", "for", "with")),
              Map.entry("churn", List.of("pods", "every", "for", "address")),
              Map.entry("skew", List.of("peers", "rate")),
              Map.entry("twin", List.of("peers", "for")),
              Map.entry("forge", List.of("strangers", "perSecond", "for"))));

  private FaultJson() {}

  /**
   * Reads one fault.
   *
   * @param peers size of the group
   */
  static Fault decode(StrictJson json, int peers) {
    String kind = kind(json);
    if (!FIELDS.containsKey(kind)) {
      throw json.wrong("fault", "must be one of " + FIELDS.keySet());
    }
    try {
      Fault fault = decode(json, kind, json.millis("at", 0, AT_MILLIS), peers);
      json.done();
      return fault;
    } catch (IllegalArgumentException e) {
      throw json.wrong(e);
    }
  }

  private static Fault decode(StrictJson json, String kind, long at, int peers) {
    if (kind.equals("forge")) {
      int strangers = (int) json.whole("strangers", 1, 1_000);
      int perSecond = (int) json.whole("perSecond", 1, 1_000);
      return new Fault.Forge(at, strangers, perSecond, json.millis("for", 1));
    }
    if (kind.equals("churn")) {
      return churn(json, at);
    }
    if (kind.equals("zone")) {
      return zone(json, at, peers);
    }
    int hit = json.some("peers", peers);
    return switch (kind) {
      case "kill" -> new Fault.Kill(at, hit);
      case "leave" -> new Fault.Leave(at, hit);
      case "move" -> new Fault.Move(at, hit);
      case "restart" -> new Fault.Restart(at, hit, json.millis("for", 1), remembering(json));
      case "pause" -> new Fault.Pause(at, hit, json.millis("for", 1), json.millis("every", 0, 0));
      case "partition" -> new Fault.Partition(at, json.millis("for", 1), hit / (double) peers);
      case "twin" -> new Fault.Twin(at, hit, json.millis("for", 1));
      case "skew" -> new Fault.Skew(at, hit, json.number("rate", 0.1, 10));
      case "firewall" -> firewall(json, at, hit, peers);
      default -> badLine(json, at, hit);
    };
  }

  private static Fault.Zone zone(StrictJson json, long at, int peers) {
    int zones = (int) json.whole("zones", 2, peers);
    long millis = json.millis("for", 1);
    String by = json.choice("by", List.of("partition", "kill"), "partition");
    return new Fault.Zone(at, zones, millis, by.equals("kill"));
  }

  private static Fault churn(StrictJson json, long at) {
    int pods = (int) json.whole("pods", 1, MAX_PODS);
    long every = json.millis("every", 1);
    long life = json.millis("for", 1);
    String address = json.choice("address", List.of("gone", "refuses"), "gone");
    return new Fault.Churn(at, pods, every, life, address.equals("gone"));
  }

  private static Fault firewall(StrictJson json, long at, int hit, int peers) {
    int senders = json.some("rejects", peers);
    long millis = json.millis("for", 1);
    String with = json.choice("with", List.of("reset", "icmp"), "reset");
    Rejection rejection = with.equals("reset") ? Rejection.RESET : Rejection.ICMP;
    return new Fault.Firewall(at, hit, senders, millis, rejection);
  }

  private static Fault badLine(StrictJson json, long at, int hit) {
    String direction = json.choice("direction", List.of("in", "out"));
    double loss = json.number("loss", 0, 1);
    long on = json.millis("on", 1, 0);
    return new Fault.BadLine(at, hit, direction.equals("in"), loss, on, json.millis("off", 1, 0));
  }

  /** How many peers a fault takes for itself; a partition shares them, strangers are none. */
  static int taken(StrictJson json, int peers) {
    String kind = kind(json);
    if (kind.equals("zone")) {
      Fault.Zone zone = zone(json, 0, peers);
      return zone.killed() ? zone.size(peers) : 0;
    }
    return List.of("forge", "partition", "churn").contains(kind) ? 0 : json.some("peers", peers);
  }

  private static String kind(StrictJson json) {
    return json.text("fault").strip().toLowerCase(Locale.ROOT);
  }

  private static boolean remembering(StrictJson json) {
    String memory = json.choice("memory", List.of("kept", "lost"), "kept");
    return memory.equals("kept");
  }
}
