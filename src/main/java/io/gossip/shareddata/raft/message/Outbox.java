package io.gossip.shareddata.raft.message;

import io.gossip.member.Bytes;
import io.gossip.member.internal.Newest;
import io.gossip.shareddata.raft.model.ByteWriter;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.model.Operation.Caller;
import io.gossip.shareddata.raft.model.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Sends control messages, and paces large responses to the speed of the network. */
public final class Outbox {
  /** Messages of this size or more are subject to flow control. */
  public static final int LARGE_BYTES = 32 * 1024;

  public static final int MAX_BACKLOG_BYTES = 1024 * 1024;
  private static final long POLL_MILLIS = 5;

  // Without a receipt in time a message counts as lost.
  private static final long RECEIPT_MILLIS = 200;
  private static final long MAX_RECEIPT_MILLIS = 10_000;
  private static final long MIN_BYTES_PER_MILLI = 2_000;

  private static final int FINGERPRINT_BYTES = 1024;
  private static final int MAX_NODES = 1_000;

  private record Transfer(String node, int hash, int length, long sentAt, long deadline) {}

  private final List<Transfer> transfers = new ArrayList<>();

  /** How long the latest receipt from each node took. */
  private final Map<String, Long> transitMillis = Newest.added(MAX_NODES);

  private final Host host;
  private final BiConsumer<String, ByteWriter> network;
  private final Executor whenFlushed;
  private final BooleanSupplier stalled;
  private final Consumer<ControlMessage> local;
  private final CommitNotices notices;

  /** By node and request number. Until encoded, responses only refer to stored values. */
  private final Map<String, NavigableMap<Long, ControlMessage>> delayed = new HashMap<>();

  /**
   * Creates the outbox of one node.
   *
   * @param stalled whether the disk has stopped flushing. Messages that would have to wait for it
   *     are then dropped.
   */
  public Outbox(
      Host host,
      BiConsumer<String, ByteWriter> network,
      Executor whenFlushed,
      BooleanSupplier stalled,
      Consumer<ControlMessage> local) {
    this.network = network;
    this.stalled = stalled;
    this.whenFlushed = whenFlushed;
    this.host = host;
    this.local = local;
    this.notices = new CommitNotices(host, this::sendNow);
  }

  /**
   * Sends a message once the state that it may reveal is durable. Without a pending flush, a
   * message to this node itself is delivered before the method returns.
   */
  public void send(String node, ControlMessage message) {
    if (!notices.delays(node, message)) {
      sendNow(node, message);
    }
  }

  private void sendNow(String node, ControlMessage message) {
    if (message.awaitsFlush() && stalled.getAsBoolean()) {
      return;
    }
    Executor gate = message.awaitsFlush() ? whenFlushed : Runnable::run;
    if (node.equals(host.self())) {
      gate.execute(() -> local.accept(message));
    } else {
      ByteWriter bytes = message.encode(host.self());
      if (bytes.length() >= LARGE_BYTES) {
        long allowed = RECEIPT_MILLIS + (backlog(node) + bytes.length()) / MIN_BYTES_PER_MILLI;
        allowed += 3 * transitMillis.getOrDefault(node, 0L);
        transfers.add(
            new Transfer(
                node,
                fingerprint(bytes.first(FINGERPRINT_BYTES), bytes.length()),
                bytes.length(),
                host.now(),
                host.now() + Math.min(MAX_RECEIPT_MILLIS, allowed)));
      }
      gate.execute(() -> network.accept(node, bytes));
    }
  }

  /** The size of the large messages that are in transit to the node. */
  public long backlog(String node) {
    long now = host.now();
    transfers.removeIf(each -> now - each.sentAt > 3 * MAX_RECEIPT_MILLIS);
    return transfers.stream()
        .filter(each -> each.node.equals(node) && each.deadline > now)
        .mapToLong(Transfer::length)
        .sum();
  }

  public void acknowledge(String sender, Bytes message) {
    if (message.length() >= LARGE_BYTES) {
      send(sender, new ControlMessage.Receipt(fingerprint(message, message.length())));
    }
  }

  /** The header identifies a message well enough, and hashing all of it would be costly. */
  private static int fingerprint(Bytes start, int length) {
    return 31 * start.view(0, FINGERPRINT_BYTES).hashCode() + length;
  }

  public void acknowledged(String node, int hash) {
    transfers.stream()
        .filter(each -> each.node.equals(node) && each.hash == hash)
        .findFirst()
        .ifPresent(
            each -> {
              transfers.remove(each);
              transitMillis.put(node, host.now() - each.sentAt);
            });
  }

  public void respond(String node, Caller caller, Outcome outcome) {
    var response = new ControlMessage.Response(caller.life(), caller.number(), outcome);
    if (outcome.size() < LARGE_BYTES || node.equals(host.self())) {
      send(node, response);
      return;
    }
    NavigableMap<Long, ControlMessage> queue = delayed.get(node);
    if (queue == null) {
      drain(node, new TreeMap<>(Map.of(caller.number(), response)));
    } else {
      queue.headMap(caller.oldest()).clear();
      queue.put(caller.number(), response);
    }
  }

  private void drain(String node, NavigableMap<Long, ControlMessage> queue) {
    while (!queue.isEmpty() && backlog(node) < MAX_BACKLOG_BYTES) {
      send(node, queue.pollFirstEntry().getValue());
    }
    if (queue.isEmpty() || !host.nodes().contains(node)) {
      delayed.remove(node);
    } else {
      delayed.put(node, queue);
      host.after(POLL_MILLIS, () -> drain(node, queue));
    }
  }
}
