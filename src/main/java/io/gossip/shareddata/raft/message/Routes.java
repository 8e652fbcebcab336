package io.gossip.shareddata.raft.message;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.model.ByteReader;
import io.gossip.shareddata.raft.model.ByteWriter;
import io.gossip.shareddata.raft.model.Host;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries messages around broken links. A node that stays silent is pinged, first directly and then
 * also through other nodes. Messages take a detour once a ping has returned that way, and until one
 * returns directly. A node that receives a message over a detour answers the same way, which covers
 * loss in one direction. A path that carries only datagrams is used if there is no other.
 */
public final class Routes {
  private static final int PING = 26;
  private static final int PONG = 27;
  private static final int RELAYED = 28;

  /** The silence before a ping, and between pings. Longer than the interval of heartbeats. */
  private static final long PING_MILLIS = 300;

  private static final long SLOW_PING_MILLIS = 1_000;

  /** Messages that were already on a detour do not start a new one for this long. */
  private static final long DIRECT_MILLIS = 1_000;

  private static final int RELAYS_PER_PING = 2;
  private static final int MAX_HOPS = 3;
  private static final String DIRECT = "";

  /** What the routes need from their node. */
  public interface Owner {
    /** The nodes that are most likely to reach the others. */
    List<String> voters();

    /** The time of this node's recent flushes, which each answer to a ping includes. */
    long flushMillis();

    void flushMillisOf(String node, long millis);

    /** Messages to the node take a new detour, so earlier ones are probably lost. */
    void rerouted(String node);
  }

  private static final class Route {
    String via = DIRECT;
    long detourSince;
    long waitingSince = Long.MAX_VALUE;
    long pingedAt = Long.MIN_VALUE;
    long retestAt = Long.MIN_VALUE;
    long directAt = Long.MIN_VALUE;
    long relayedAt = Long.MIN_VALUE;
    boolean unanswered;
    boolean heard;
    long silentMillis;
    int nextRelay;
  }

  private final Host host;
  private final Owner owner;
  private final Map<String, Route> routes = new TreeMap<>();

  public Routes(Host host, Owner owner) {
    this.host = host;
    this.owner = owner;
  }

  /** Sends an encoded {@link ControlMessage}. */
  public void send(String node, ByteWriter message) {
    send(node, expect(node, PING_MILLIS), message, MAX_HOPS);
  }

  private void send(String node, String via, ByteWriter message, int hops) {
    if (via.equals(DIRECT)) {
      host.send(node, message);
    } else {
      host.send(via, wrap(node, message.done(), hops));
    }
  }

  private ByteWriter wrap(String node, Bytes message, int hops) {
    return header(RELAYED).text(node).number(hops).bytes(message);
  }

  private ByteWriter header(int type) {
    return new ByteWriter().number(type).text(host.self());
  }

  /**
   * Pings a node that should be heard from regularly, if it has been silent. Call it repeatedly.
   */
  public void watch(String node) {
    expect(node, PING_MILLIS);
  }

  /**
   * Like {@link #watch}, with fewer pings.
   *
   * @return for how long the node has left pings unanswered, not counting pauses of this node
   */
  public long silentMillis(String node) {
    expect(node, SLOW_PING_MILLIS);
    Route route = routes.get(node);
    return route == null ? 0 : route.silentMillis;
  }

  /** Whether any message of a present node has arrived. */
  public boolean heardFrom(String node) {
    Route route = routes.get(node);
    return route != null && route.heard;
  }

  /** Returns the node through which messages to this one go. */
  private String expect(String node, long intervalMillis) {
    Route route = route(node);
    if (route == null) {
      return DIRECT;
    }
    long now = host.now();
    route.waitingSince = Math.min(route.waitingSince, now);
    boolean silent = now - route.waitingSince >= intervalMillis;
    if (route.pingedAt <= now - intervalMillis && (silent || !host.connected(node))) {
      boolean again = route.unanswered;
      route.silentMillis += again ? Math.min(SLOW_PING_MILLIS, now - route.pingedAt) : 0;
      route.unanswered = true;
      route.pingedAt = now;
      ping(node, DIRECT);
      if (again || !host.connected(node)) {
        List<String> relays = relays(node);
        for (int i = 0; i < Math.min(RELAYS_PER_PING, relays.size()); i++) {
          ping(node, relays.get(Math.floorMod(route.nextRelay++, relays.size())));
        }
      }
    }
    return route.via;
  }

  private @Nullable Route route(String node) {
    Route route = routes.get(node);
    if (route == null && answersPings(node)) {
      route = new Route();
      routes.put(node, route);
    }
    return route;
  }

  private boolean answersPings(String node) {
    return !node.equals(host.self()) && host.nodes().contains(node);
  }

  private List<String> relays(String target) {
    return Stream.concat(owner.voters().stream(), host.nodes().stream())
        .distinct()
        .filter(node -> !node.equals(target) && answersPings(node))
        .toList();
  }

  private void ping(String node, String via) {
    send(node, via, header(PING), MAX_HOPS);
  }

  /** Forgets absent nodes, and tests whether the detours are still necessary. */
  public void tick() {
    List<String> present = host.nodes();
    routes.keySet().retainAll(present);
    routes.forEach(
        (node, route) -> {
          if (route.via.equals(DIRECT)) {
            return;
          }
          if (!present.contains(route.via)) {
            route.via = DIRECT;
          } else if (host.now() >= route.retestAt) {
            route.retestAt = host.now() + PING_MILLIS;
            ping(node, DIRECT);
          }
        });
  }

  /** The nodes whose messages have taken a detour for at least the given time. */
  public List<String> detours(long millis) {
    return routes.entrySet().stream()
        .filter(each -> !each.getValue().via.equals(DIRECT))
        .filter(each -> host.now() - each.getValue().detourSince >= millis)
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * Handles what has arrived from the network.
   *
   * @param receiver gets the encoded {@link ControlMessage}, if there is one for this node
   * @throws IllegalArgumentException if it is malformed
   */
  public void received(Bytes message, Consumer<Bytes> receiver) {
    received(message, DIRECT, receiver);
  }

  private void received(Bytes message, String via, Consumer<Bytes> receiver) {
    ByteReader in = new ByteReader(message);
    int type = in.small();
    String from = in.text();
    Route route = route(from);
    if (route != null) {
      route.waitingSince = Long.MAX_VALUE;
      route.unanswered = false;
      route.heard = true;
      route.silentMillis = 0;
    }
    switch (type) {
      case PING -> send(from, via, header(PONG).number(owner.flushMillis()), MAX_HOPS);
      case PONG -> {
        owner.flushMillisOf(from, in.number());
        if (route != null) {
          returned(from, route, via);
        }
      }
      case RELAYED -> {
        if (via.equals(DIRECT)) {
          relay(from, in.text(), Math.min(MAX_HOPS, in.small()), in.bytes(), receiver);
        }
      }
      default -> {
        detour(from, route, via);
        receiver.accept(message);
      }
    }
  }

  private void returned(String node, Route route, String via) {
    if (!via.equals(DIRECT)) {
      route.relayedAt = host.now();
      detour(node, route, via);
    } else if (host.connected(node)) {
      route.via = DIRECT;
      route.directAt = host.now();
    } else if (route.relayedAt < host.now() - DIRECT_MILLIS) {
      route.via = DIRECT;
    }
  }

  private void relay(String from, String to, int hops, Bytes message, Consumer<Bytes> receiver) {
    if (to.equals(host.self())) {
      received(message, from, receiver);
    } else if (hops > 0 && answersPings(to)) {
      String via = expect(to, PING_MILLIS);
      String next = via.equals(DIRECT) || via.equals(from) ? to : via;
      if (host.connected(next)) {
        host.send(next, wrap(to, message, hops - 1));
      } else {
        // Only traffic shows when the connection works again.
        watch(next);
      }
    }
  }

  private void detour(String node, @Nullable Route route, String via) {
    if (route == null || via.equals(DIRECT) || route.directAt > host.now() - DIRECT_MILLIS) {
      return;
    }
    boolean first = route.via.equals(DIRECT);
    route.via = via;
    if (first) {
      route.detourSince = host.now();
      owner.rerouted(node);
    }
  }
}
