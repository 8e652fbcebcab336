package io.gossip.shareddata.raft;

import io.gossip.shareddata.raft.data.DataCopy;
import io.gossip.shareddata.raft.data.DataStateMachine;
import io.gossip.shareddata.raft.data.LogClock;
import io.gossip.shareddata.raft.message.ControlMessage.CopyPart;
import io.gossip.shareddata.raft.message.ControlMessage.CopyProgress;
import io.gossip.shareddata.raft.message.Outbox;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.model.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Passes the copy of a leaving node to another node while the group has no quorum, and therefore no
 * leader that could replicate it. The receiver only keeps the copy for a later recovery.
 */
final class CopyTransfer {
  private static final long RESEND_MILLIS = 500;

  private record Outgoing(
      String node, DataCopy.Position position, LogClock clock, List<List<Operation>> parts) {}

  private record Incoming(DataCopy.Position position, List<List<Operation>> parts) {}

  private final Host host;
  private final LocalReplica local;
  private final Announcer announcer;
  private final Outbox outbox;
  private final Predicate<String> sameGroup;
  private final Map<String, Incoming> incoming = new HashMap<>();
  private @Nullable Outgoing outgoing;
  private int confirmed;
  private long resendAt;

  CopyTransfer(
      Host host,
      LocalReplica local,
      Announcer announcer,
      Outbox outbox,
      Predicate<String> sameGroup) {
    this.sameGroup = sameGroup;
    this.host = host;
    this.local = local;
    this.announcer = announcer;
    this.outbox = outbox;
  }

  /** Starts or continues sending, and returns whether the node holds a copy as advanced as this. */
  boolean send(DataCopy copy, String node) {
    Outgoing transfer = outgoing;
    if (transfer == null
        || !transfer.node.equals(node)
        || !transfer.position.equals(copy.position())) {
      transfer = new Outgoing(node, copy.position(), copy.clock(), new ArrayList<>());
      copy.state().save(transfer.parts::add);
      outgoing = transfer;
      confirmed = 0;
      resendAt = Long.MIN_VALUE;
    }
    if (confirmed >= transfer.parts.size()) {
      return true;
    }
    if (host.now() >= resendAt && outbox.backlog(node) == 0) {
      announcer.sendView(node);
      sendNextPart(transfer);
    }
    return false;
  }

  private void sendNextPart(Outgoing transfer) {
    resendAt = host.now() + RESEND_MILLIS;
    outbox.send(
        transfer.node,
        new CopyPart(
            transfer.position,
            transfer.clock.synced() ? transfer.clock.time() : 0,
            confirmed,
            transfer.parts.size(),
            transfer.parts.get(confirmed)));
  }

  void onProgress(String from, CopyProgress progress) {
    Outgoing transfer = outgoing;
    if (transfer != null
        && transfer.node.equals(from)
        && transfer.position.equals(progress.position())
        && progress.parts() != confirmed
        && confirmed < transfer.parts.size()) {
      confirmed = progress.parts();
      if (confirmed < transfer.parts.size()) {
        sendNextPart(transfer);
      }
    }
  }

  void onPart(String from, CopyPart part) {
    DataCopy own = local.copy();
    if (!local.canHost() || local.group() == null || !sameGroup.test(from)) {
      return; // The sender repeats its view together with the part.
    }
    if (own != null && !own.position().isBefore(part.position())) {
      incoming.remove(from);
      outbox.send(from, new CopyProgress(part.position(), part.count()));
      return;
    }
    Incoming transfer = incoming.get(from);
    if (transfer == null || !transfer.position.equals(part.position())) {
      transfer = new Incoming(part.position(), new ArrayList<>());
      incoming.put(from, transfer);
    }
    if (part.index() == transfer.parts.size()) {
      transfer.parts.add(
          own == null ? part.data() : part.data().stream().map(own.state()::share).toList());
    }
    if (transfer.parts.size() == part.count()) {
      incoming.remove(from);
      local.keep(assemble(transfer, part.logTime()));
    }
    outbox.send(from, new CopyProgress(part.position(), transfer.parts.size()));
  }

  private DataCopy assemble(Incoming transfer, long logTime) {
    DataStateMachine state = new DataStateMachine(0, lock -> {});
    state.load(transfer.parts.stream().flatMap(List::stream).iterator());
    LogClock clock = new LogClock(host);
    clock.observe(state.time(), false);
    clock.observe(logTime, true);
    return new DataCopy(transfer.position, state, clock);
  }

  /** Frees the incomplete copies of senders that have gone. */
  void nodesChanged() {
    incoming.keySet().retainAll(host.nodes());
  }
}
