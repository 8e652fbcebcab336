package io.gossip.node.transport;

import io.gossip.core.message.Ping;
import io.gossip.core.wire.StreamCodec;
import io.gossip.member.MemberAddress;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one {@link AddressTrial} at a time, and moves the peer if no member reaches its address.
 * Used on the node's context only.
 */
@NullMarked
final class AddressTrials {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.node.GossipNode");

  /** A trial, with the joins that wait for it. */
  private record Running(
      MemberAddress address, AddressTrial trial, TrialRequests requests, List<Promise<Void>> held) {
    void release() {
      List<Promise<Void>> joins = List.copyOf(held);
      held.clear();
      joins.forEach(Promise::complete);
    }
  }

  private final Context context;
  private final AdvertisedAddress advertised;
  private final PacketDoor packets;
  private final StreamCodec streams;
  private final Runnable reached;

  /** Begins the names in the pings of this peer's trials, and no member's name. */
  private final String prefix =
      "address-trial-" + Long.toHexString(ThreadLocalRandom.current().nextLong()) + "-";

  private @Nullable Running running;
  private long count;
  private long timer = -1;
  private boolean closed;

  /**
   * Creates the trials of one peer.
   *
   * @param reached is told that a member has reached the advertised address
   */
  AddressTrials(
      Context context,
      AdvertisedAddress advertised,
      PacketDoor packets,
      StreamCodec streams,
      Runnable reached) {
    this.context = context;
    this.advertised = advertised;
    this.packets = packets;
    this.streams = streams;
    this.reached = reached;
  }

  /**
   * Asks witnesses, and completes when the peer may announce its address to them.
   *
   * @param sources for each witness, the address from which this host reaches it
   */
  Future<Void> ask(Map<MemberAddress, MemberAddress> sources) {
    if (closed || sources.isEmpty()) {
      return Future.succeededFuture();
    }
    Running current = running == null ? begin() : running;
    sources.forEach(current.trial()::add);
    return Future.future(current.held()::add);
  }

  private Running begin() {
    MemberAddress address = Objects.requireNonNull(advertised.current());
    TrialRequests requests =
        new TrialRequests(context.owner(), packets, streams, address, prefix + ++count + "-");
    Running begun =
        new Running(address, new AddressTrial(address, requests), requests, new ArrayList<>());
    running = begun;
    timer =
        context
            .owner()
            .setPeriodic(
                AddressTrial.TICK_MILLIS,
                due -> {
                  begun.trial().tick();
                  judge(begun);
                });
    return begun;
  }

  /**
   * Returns whether a ping belongs to a trial, even one that has ended.
   *
   * @param fromThisHost a balancer in front of the seeds can lead back to this peer
   */
  boolean takes(Ping ping, BooleanSupplier fromThisHost) {
    if (!ping.node().startsWith(prefix)) {
      return false;
    }
    Running current = running;
    if (current != null && !fromThisHost.getAsBoolean()) {
      current.requests().match(ping, each -> current.trial().pinged(each.member(), each.target()));
      judge(current);
    }
    return true;
  }

  private void judge(Running current) {
    boolean outdated = !Objects.equals(current.address(), advertised.current());
    AddressTrial.State state = outdated ? AddressTrial.State.UNDECIDED : current.trial().state();
    switch (state) {
      case HOLDING -> {}
      case WAITING -> current.release();
      case UNDECIDED -> end(current);
      case REACHED -> {
        reached.run();
        end(current);
      }
      case UNREACHED -> move(current, current.trial().alternative().orElseThrow());
    }
  }

  private void move(Running current, MemberAddress to) {
    LOG.info(
        "No member reaches this peer at {}, but one reaches it at {}. Set advertiseHost to skip"
            + " this check",
        current.address(),
        to);
    stop();
    advertised.prefer(to).onComplete(moved -> current.release());
  }

  private void end(Running current) {
    stop();
    current.release();
  }

  private void stop() {
    running = null;
    context.owner().cancelTimer(timer);
  }

  void close() {
    closed = true;
    stop();
  }
}
