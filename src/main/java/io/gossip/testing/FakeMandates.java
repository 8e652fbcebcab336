package io.gossip.testing;

import io.gossip.bus.internal.LeadRequest;
import io.gossip.bus.internal.SingletonMarker;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.Map;

/** Simulated leader elections by consensus. Guarded by the fake peer's lock. */
final class FakeMandates {
  private record Holder(String id, long fence) {}

  private final Map<String, Holder> holders = new HashMap<>();
  private final FakeMembers members;
  private final FakeState state;
  private final FakeRaft raft;

  FakeMandates(FakeMembers members, FakeState state, FakeRaft raft) {
    this.members = members;
    this.state = state;
    this.raft = raft;
  }

  /** Grants a task to the first candidate that asks. */
  JsonObject serve(LeadRequest request) {
    String task = request.task();
    if (!raft.hasQuorum() || runsElsewhere(task)) {
      holders.remove(task);
    } else if (!request.ends()) {
      holders.computeIfAbsent(task, any -> new Holder(request.id(), raft.nextToken()));
    }
    Holder holder = holders.get(task);
    if (holder != null && holder.id().equals(request.id())) {
      if (!request.ends()) {
        return new JsonObject().put("leads", true).put("fence", holder.fence());
      }
      holders.remove(task);
    }
    return new JsonObject().put("leads", false);
  }

  private boolean runsElsewhere(String task) {
    return state.list().entries().stream()
        .filter(entry -> entry.key().equals(task) && SingletonMarker.of(entry).isPresent())
        .map(entry -> members.get(entry.peer()))
        .anyMatch(member -> !member.self() && member.state().present());
  }
}
