package io.gossip.testing;

import io.gossip.bus.FailureCode;
import io.gossip.bus.QuorumLoss;
import io.gossip.bus.Recovery;
import io.gossip.bus.SharedDataConflict;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.RecoverRequest;
import io.gossip.bus.internal.SharedDataEvent;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Simulated quorum losses, data conflicts and recoveries. Guarded by the fake peer's lock. */
final class FakeRaft {
  static final String NO_MAJORITY = "no majority of the voters is reachable";

  private final AtomicLong lastToken = new AtomicLong();
  private final String self;
  private final LocalBus bus;
  private final Addresses addresses;
  private @Nullable QuorumLoss loss;
  private @Nullable SharedDataConflict conflict;

  FakeRaft(String self, LocalBus bus, Addresses addresses) {
    this.self = self;
    this.bus = bus;
    this.addresses = addresses;
  }

  QuorumLoss loseQuorum(List<String> missing) {
    if (missing.isEmpty()) {
      throw new IllegalArgumentException("missing must name at least one voter, was empty");
    }
    List<String> voters = new ArrayList<>(missing);
    voters.add(self);
    loss = new QuorumLoss(self, voters, missing, NO_MAJORITY + ". Run 'gossip recover'");
    return loss;
  }

  /** Returns the fencing token for the next lock. Needs no lock. */
  long nextToken() {
    return lastToken.incrementAndGet();
  }

  boolean hasQuorum() {
    return loss == null;
  }

  SharedDataConflict conflict(long[] ids) {
    List<SharedDataConflict.Data> data =
        Arrays.stream(ids).filter(id -> id > 0).sorted().distinct().mapToObj(this::data).toList();
    if (data.size() < Math.max(2, ids.length)) {
      throw new IllegalArgumentException(
          "dataIds must be at least two different positive numbers, was " + Arrays.toString(ids));
    }
    SharedDataConflict begun = new SharedDataConflict(self, data);
    conflict = begun;
    bus.publish(
        addresses.sharedData(), SharedDataEvent.of(begun, System.currentTimeMillis()).toJson());
    return begun;
  }

  private SharedDataConflict.Data data(long id) {
    return new SharedDataConflict.Data(Long.toString(id), List.of(self), true, true, -1, 0, 0);
  }

  Recovery serve(RecoverRequest request) {
    if (conflict == null && loss == null) {
      throw Recovery.notNeeded();
    }
    if (conflict != null) {
      String keep =
          request
              .keep()
              .orElseThrow(
                  () ->
                      FailureCode.CONFLICT.failure(
                          "Recovery refused: name the data to keep with --keep"));
      if (!conflict.ids().contains(keep)) {
        throw FailureCode.BAD_REQUEST.failure(
            "keep must be one of " + conflict.ids() + ", was " + keep);
      }
      conflict = null;
    }
    return recover(request.keep().orElse(""));
  }

  Recovery recover(String kept) {
    loss = null;
    Recovery recovery =
        new Recovery(UUID.randomUUID().toString(), System.currentTimeMillis(), self, kept);
    bus.publish(addresses.recovery(), recovery.toJson());
    return recovery;
  }

  void addTo(JsonObject stats) {
    if (conflict != null) {
      conflict.addTo(stats);
    }
    if (loss != null) {
      loss.addTo(stats);
    }
  }
}
