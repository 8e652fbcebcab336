package io.gossip.stack;

import io.gossip.bus.FailureCode;
import io.gossip.bus.NotDeliveredException;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.sim.Conditions;
import io.gossip.sim.SimulatedHosts;
import io.gossip.sim.VirtualTime;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The faults of the network, and the TCP connections of the layers above gossip. A fault is set on
 * the simulator's links, so it affects probes, Raft messages and keyed requests alike.
 */
final class Network {
  /** The time without an acknowledgement after which a Raft link declines messages. */
  private static final long STALL_MILLIS = 400;

  private static final long RETRANSMIT_MILLIS = 200;
  private static final long REFUSAL_MILLIS = 3;

  /**
   * TCP alone can back off for minutes. A real link is replaced after 3 s without an
   * acknowledgement, so this is ten times worse.
   */
  private static final long MAX_LINK_DELAY_MILLIS = 30_000;

  private static final int RESETS_PER_100_CALLS = 3;

  private record Break(BiPredicate<Machine, Machine> links, Conditions conditions) {}

  private record UdpOutage(BiPredicate<Machine, Machine> links, long start, long end) {}

  private record Route(AppProcess from, MemberAddress to) {}

  private final SimulatedHosts hosts;
  private final VirtualTime time;

  /** Draws the connections that break without a fault; null if none does. */
  private final Random resets;

  private final List<Break> breaks = new ArrayList<>();
  private final List<BiPredicate<Machine, Machine>> withoutUdp = new ArrayList<>();
  private final List<UdpOutage> endedUdpOutages = new ArrayList<>();

  /** The latest process at every address that was ever used. */
  private final Map<MemberAddress, AppProcess> processes = new LinkedHashMap<>();

  private final Map<Route, Long> stalledSince = new HashMap<>();
  private final Map<Route, Long> lastArrival = new HashMap<>();
  private final Set<Route> established = new HashSet<>();

  Network(SimulatedHosts hosts, Random resets) {
    this.resets = resets;
    this.hosts = hosts;
    this.time = hosts.time();
  }

  void attach(AppProcess process) {
    processes.put(process.address(), process);
    apply();
  }

  /** Changes the links from each machine to each other that match, and returns the repair. */
  Runnable change(BiPredicate<Machine, Machine> links, Conditions conditions) {
    Break added = new Break(links, conditions);
    breaks.add(added);
    apply();
    return () -> {
      breaks.remove(added);
      apply();
    };
  }

  /** Drops only the datagrams on the links that match, and returns the repair. */
  Runnable dropUdp(BiPredicate<Machine, Machine> links) {
    long start = time.now();
    withoutUdp.add(links);
    apply();
    return () -> {
      withoutUdp.remove(links);
      endedUdpOutages.add(new UdpOutage(links, start, time.now()));
      apply();
    };
  }

  /**
   * Returns the end of the outage in which a machine could send or receive no datagram at a given
   * moment. Returns that moment if there was none, or if it still lasts.
   */
  long udpRestoredAt(Machine machine, long moment) {
    List<Machine> others =
        processes.values().stream()
            .map(each -> each.machine)
            .filter(each -> !each.equals(machine))
            .toList();
    return endedUdpOutages.stream()
        .filter(outage -> outage.start <= moment && outage.end > moment)
        .filter(
            outage ->
                others.stream().allMatch(other -> outage.links.test(machine, other))
                    || others.stream().allMatch(other -> outage.links.test(other, machine)))
        .mapToLong(UdpOutage::end)
        .max()
        .orElse(moment);
  }

  private void apply() {
    hosts.simulation().heal();
    // A cut must win over loss on the same link, so it is applied last.
    for (boolean cuts : new boolean[] {false, true}) {
      breaks.stream()
          .filter(each -> each.conditions.equals(Conditions.CUT) == cuts)
          .forEach(
              each -> forEach(each.links, (from, to) -> hosts.link(from, to, each.conditions)));
    }
    withoutUdp.forEach(links -> forEach(links, hosts::dropUdp));
  }

  private void forEach(
      BiPredicate<Machine, Machine> links, BiConsumer<MemberAddress, MemberAddress> change) {
    for (AppProcess from : processes.values()) {
      for (AppProcess to : processes.values()) {
        if (!from.machine.equals(to.machine) && links.test(from.machine, to.machine)) {
          change.accept(from.address(), to.address());
        }
      }
    }
  }

  boolean connects(AppProcess one, AppProcess other) {
    return hosts.connects(one.address(), other.address());
  }

  /** The process that accepts a connection for a member; null if it is refused. */
  private AppProcess listener(MemberAddress address, String member) {
    AppProcess process = processes.get(address);
    // A keyed sender may try an agent as a relay. Like Serf's, the simulated ones accept no calls.
    return process != null && process.up() && process.name().equals(member) ? process : null;
  }

  /** Sends on a one-way link, in order. Returns false if the link declines the message. */
  boolean send(AppProcess from, String member, Consumer<AppProcess> arrival) {
    MemberAddress address = from.gossip.addressOf(member);
    if (address == null) {
      return false;
    }
    Route route = new Route(from, address);
    AppProcess to = listener(address, member);
    if (to == null || !hosts.connects(from.address(), address)) {
      // What is sent before the stall shows is lost.
      return time.now() - stalledSince.computeIfAbsent(route, first -> time.now()) < STALL_MILLIS;
    }
    stalledSince.remove(route);
    long delay = Math.min(MAX_LINK_DELAY_MILLIS, hosts.delay(from.address(), address));
    long at = lastArrival.merge(route, time.now() + delay, Math::max);
    time.after(
        at - time.now(),
        () -> {
          if (connects(from, to)) {
            to.run(() -> arrival.accept(to));
          }
        });
    return true;
  }

  /** Whether a link between running processes holds back its messages for at least this long. */
  boolean holdsBack(long millis) {
    return lastArrival.entrySet().stream()
        .anyMatch(link -> link.getKey().from.up() && link.getValue() >= time.now() + millis);
  }

  /** The host of an ended process closes its links, and refuses their replacements. */
  void ended(AppProcess process) {
    for (AppProcess from : processes.values()) {
      Route route = new Route(from, process.address());
      if (from.up() && lastArrival.remove(route) != null && connects(from, process)) {
        from.after(
            REFUSAL_MILLIS,
            () -> {
              if (listener(route.to, process.name()) == null) {
                stalledSince.put(route, time.now() - STALL_MILLIS);
                from.node.linkLost(process.name());
              }
            });
      }
    }
  }

  /** Whether the sender has noticed that its link to a member does not work. */
  boolean failing(AppProcess from, String member) {
    Long since = stalledSince.get(new Route(from, from.gossip.addressOf(member)));
    return since != null && time.now() - since >= STALL_MILLIS;
  }

  static Future<Bytes> notDelivered() {
    return Future.failedFuture(new NotDeliveredException(FailureCode.NOT_STARTED, "not delivered"));
  }

  /** Calls an endpoint in another member's process at most once, as {@code MemberCalls} does. */
  Future<Bytes> call(
      AppProcess from,
      String member,
      long timeoutMillis,
      Function<AppProcess, Future<Bytes>> endpoint) {
    MemberAddress address = from.gossip.addressOf(member);
    if (address == null) {
      return from.timer(0).compose(due -> notDelivered());
    }
    Call call = new Call(new Route(from, address));
    from.after(timeoutMillis, call::timeOut);
    Runnable send =
        () ->
            call.transmit(
                RETRANSMIT_MILLIS, () -> call.arrive(listener(address, member), endpoint));
    if (resets == null || resets.nextInt(100) >= RESETS_PER_100_CALLS) {
      send.run();
      return call.result.future();
    }
    // A broken connection loses the request, loses the response, or delivers the request late.
    int luck = resets.nextInt(3);
    if (luck > 0) {
      from.after(luck == 1 ? 0 : RETRANSMIT_MILLIS, send);
    }
    return from.timer(1).compose(due -> Future.failedFuture("the connection was reset"));
  }

  private final class Call {
    final Promise<Bytes> result = Promise.promise();
    private final Route route;

    /** Whether the request was written to a connection, so that its outcome may be unknown. */
    private boolean written;

    Call(Route route) {
      this.route = route;
      this.written = established.contains(route);
    }

    void arrive(AppProcess to, Function<AppProcess, Future<Bytes>> endpoint) {
      if (to == null) {
        established.remove(route);
        end(notDelivered());
        return;
      }
      written = true;
      established.add(route);
      to.run(
          () -> {
            Future<Bytes> response = endpoint.apply(to);
            response.onComplete(any -> transmit(RETRANSMIT_MILLIS, () -> end(response)));
          });
    }

    /** TCP repeats a segment with growing pauses, so it can arrive long after it was sent. */
    void transmit(long pause, Runnable arrival) {
      if (result.future().isComplete() || !route.from.up()) {
        return;
      }
      if (hosts.connects(route.from.address(), route.to)) {
        time.after(
            hosts.delay(route.from.address(), route.to),
            () -> {
              if (!result.future().isComplete()) {
                arrival.run();
              }
            });
      } else {
        time.after(pause, () -> transmit(2 * pause, arrival));
      }
    }

    void timeOut() {
      if (!result.future().isComplete()) {
        established.remove(route);
        (written ? Future.<Bytes>failedFuture("no response") : notDelivered()).onComplete(result);
      }
    }

    private void end(Future<Bytes> outcome) {
      route.from.run(() -> outcome.onComplete(result::tryComplete, result::tryFail));
    }
  }
}
