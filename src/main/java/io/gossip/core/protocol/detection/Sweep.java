package io.gossip.core.protocol.detection;

import io.gossip.core.protocol.table.Entry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The state of one sweep: which members were pinged, which have responded, and the probes. */
final class Sweep {
  /** The probes of the members that did not respond to their ping, by sequence number. */
  final Map<Long, Probe> probes = new LinkedHashMap<>();

  /** When the probes end; {@code Long.MAX_VALUE} while members are still being pinged. */
  long endsAt = Long.MAX_VALUE;

  private final List<Entry> successors;
  private final List<Entry> leads;
  private final int wanted;
  private final Map<Long, Entry> pings = new HashMap<>();
  private final Set<Entry> responded = new HashSet<>();
  private int pinged;

  /**
   * Creates a sweep that has pinged nobody yet.
   *
   * @param successors the members that follow this peer on the ring, nearest first
   * @param leads other members that have failed to respond
   * @param wanted the number of responding successors at which the sweep stops
   */
  Sweep(List<Entry> successors, List<Entry> leads, int wanted) {
    this.successors = successors;
    this.leads = leads;
    this.wanted = wanted;
  }

  /** The members to ping next. Each step doubles the range. Empty once enough have responded. */
  List<Entry> widen() {
    if (responders().size() >= wanted) {
      return List.of();
    }
    int end = Math.min(successors.size(), 2 * pinged + wanted);
    Set<Entry> next = new LinkedHashSet<>(successors.subList(pinged, end));
    if (pinged == 0) {
      next.addAll(leads);
    }
    pinged = end;
    return List.copyOf(next);
  }

  void pinged(long seqNo, Entry member) {
    pings.put(seqNo, member);
  }

  /** Returns whether the sequence number belongs to this sweep. */
  boolean acked(long seqNo) {
    Entry member = pings.get(seqNo);
    if (member != null) {
      responded.add(member);
    }
    return member != null;
  }

  boolean hasResponded(Entry member) {
    return responded.contains(member);
  }

  /** The nearest successors that have responded, up to the wanted number. */
  List<Entry> responders() {
    return successors.stream().limit(pinged).filter(responded::contains).limit(wanted).toList();
  }

  /** The leads and the successors before the last wanted responder that have not responded. */
  List<Entry> silent() {
    Set<Entry> silent = new LinkedHashSet<>(leads);
    int found = 0;
    for (int i = 0; i < pinged && found < wanted; i++) {
      silent.add(successors.get(i));
      found += responded.contains(successors.get(i)) ? 1 : 0;
    }
    List<Entry> present = new ArrayList<>(silent);
    present.removeIf(member -> responded.contains(member) || !member.present());
    return present;
  }
}
