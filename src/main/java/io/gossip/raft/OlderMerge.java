package io.gossip.raft;

import io.gossip.raft.data.DataCopy;
import io.gossip.raft.message.ControlMessage;
import io.gossip.raft.message.ControlMessage.CopyOffer;
import io.gossip.raft.message.Outbox;
import io.gossip.raft.model.Group;
import io.gossip.raft.model.GroupView;
import io.gossip.raft.model.Host;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The merge of in-memory groups as nodes below feature level 2 expect it. They follow the order of
 * groups, which ignores the data, so members of the superseded group keep their copies and offer
 * them to the leader of the other one. That leader creates a successor if an offered copy has more
 * data than its own, or if the superseded group has issued higher fencing tokens.
 */
final class OlderMerge {

  /** How long the leader collects offers, so that it can choose the most advanced copy. */
  private static final long COLLECT_MILLIS = 300;

  /** More entries and counters win, then the older data. */
  private static final Comparator<CopyOffer> BY_DATA =
      Comparator.comparingLong(CopyOffer::size)
          .thenComparing(Comparator.comparingLong(CopyOffer::dataId).reversed());

  private record Superseded(Group group, DataCopy copy) {}

  private final Host host;
  private final LocalReplica local;
  private final Announcer announcer;
  private final Consumer<Group> created;
  private final Outbox outbox;
  private final Map<String, CopyOffer> offers = new TreeMap<>();
  private @Nullable Superseded superseded;
  private long decideAt;

  OlderMerge(
      Host host, LocalReplica local, Announcer announcer, Outbox outbox, Consumer<Group> created) {
    this.host = host;
    this.local = local;
    this.announcer = announcer;
    this.created = created;
    this.outbox = outbox;
  }

  /** Whether this node holds a copy whose fate is undecided. */
  boolean offering() {
    return superseded != null;
  }

  /** Whether this node is a leader that must not serve, because its data may be replaced. */
  boolean deciding() {
    return !offers.isEmpty();
  }

  /**
   * Handles a change of group.
   *
   * @param copy this node's data in the previous group
   * @return the copy that the next group may continue from
   */
  @Nullable DataCopy groupChanged(GroupView previous, Group next, @Nullable DataCopy copy) {
    offers.clear();
    Group group = previous.group();
    boolean related = group.dataId() == next.dataId();
    if (!related && superseded != null && superseded.group.dataId() == next.dataId()) {
      DataCopy accepted = superseded.copy;
      superseded = null;
      return accepted;
    }
    boolean ceded =
        !related && !next.startedEmpty() && previous.voterNodes().contains(next.founder());
    boolean conflicts = !related || group.fenceBase() > next.fenceBase();
    if (copy != null
        && conflicts
        && !ceded
        && (superseded == null || superseded.copy.state().size() < copy.state().size())) {
      superseded = new Superseded(group, copy);
    }
    return related ? copy : null;
  }

  /** Repeats this node's offer until the leader has decided. */
  void offer(GroupView view) {
    if (superseded == null || !host.nodes().contains(view.leader())) {
      return;
    }
    if (host.featureLevel(view.leader()) == 0) {
      return; // A leader at level 0 ignores offers, so the copy waits for a newer leader.
    }
    outbox.send(view.leader(), describe(view.group(), superseded.group, superseded.copy));
  }

  private static CopyOffer describe(Group addressee, Group source, DataCopy copy) {
    return new CopyOffer(addressee, source.dataId(), copy.state().size(), copy.position().index());
  }

  void onOffer(String from, CopyOffer offer) {
    GroupView view = local.group();
    if (view != null && view.group().equals(offer.group()) && local.leads()) {
      if (host.durable(host.self()) && offer.dataId() != view.group().dataId()) {
        // Stored data is never replaced.
        outbox.send(from, new ControlMessage.CopyDeclined(view.group()));
        return;
      }
      if (offers.isEmpty()) {
        decideAt = host.now() + COLLECT_MILLIS;
      }
      offers.put(from, offer);
    }
  }

  void onDeclined(Group by) {
    GroupView view = local.group();
    if (superseded == null || view == null || !view.group().equals(by)) {
      return;
    }
    discard(superseded.group, superseded.copy.state().size());
    superseded = null;
  }

  /** On the leader, decides on the collected offers once they are due. */
  void decide(Group group) {
    DataCopy copy = !offers.isEmpty() && local.leads() ? local.copy() : null;
    offers.keySet().retainAll(copy == null ? List.of() : host.nodes());
    if (copy == null || offers.isEmpty() || host.now() < decideAt) {
      return;
    }
    Map<String, CopyOffer> received = new TreeMap<>(offers);
    offers.clear();
    CopyOffer own = describe(group, group, copy);
    long dataId = Collections.max(received.values(), BY_DATA).dataId();
    long highest = received.values().stream().mapToLong(CopyOffer::index).max().orElseThrow();
    Map.Entry<String, CopyOffer> best =
        received.entrySet().stream()
            .filter(each -> each.getValue().dataId() == dataId)
            .max(Comparator.comparingLong(each -> each.getValue().index()))
            .orElseThrow();
    if (dataId != own.dataId() && BY_DATA.compare(best.getValue(), own) > 0) {
      discard(group, own.size());
      createSuccessor(group, best.getKey(), dataId, Math.max(highest, own.index()));
    } else if (highest > own.index()) {
      createSuccessor(group, host.self(), own.dataId(), highest);
    } else {
      received.keySet().forEach(node -> outbox.send(node, new ControlMessage.CopyDeclined(group)));
    }
  }

  private void createSuccessor(Group group, String voter, long dataId, long highestToken) {
    List<String> nodes = host.nodes();
    long origin = Group.originAt(host, highestToken + Group.FENCE_MARGIN);
    created.accept(
        new Group(
            group.succession() + 1, nodes.size(), origin, host.self(), List.of(voter), dataId));
    nodes.forEach(announcer::sendView);
  }

  private void discard(Group group, long size) {
    if (size > 0) {
      host.discarded(
          group.dataId() + "-" + group.origin(),
          "Discarded the data "
              + group.dataId()
              + " (map entries and counters: "
              + size
              + "), because the cluster keeps another Raft group");
    }
  }
}
