package io.gossip.storage;

import io.gossip.bus.Why;
import io.gossip.bus.WhyRequest;
import io.gossip.bus.internal.FailureEvents;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.monitoring.health.history.HistoryStart;
import io.gossip.storage.store.PeerStore;
import io.vertx.core.Future;
import io.vertx.core.eventbus.ReplyException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Explains a member from its newest stored events and its earlier failures. */
@NullMarked
record StoredWhy(PeerStore store, String self, WhyRequest request) {
  Future<Why> read() {
    return events()
        .compose(
            events ->
                listed(events)
                    .compose(listed -> store.start().map(start -> of(events, listed, start))));
  }

  /** Reads more failures than are shown, so that the explanation can say what it omits. */
  private Future<List<MemberEvent>> events() {
    return store
        .failures(request.name(), request.until(), FailureEvents.MAX_IN_WHY + Why.MAX_EVENTS + 1)
        .compose(
            failures ->
                store
                    .history(request.name(), request.until(), Why.MAX_EVENTS)
                    .map(
                        newest ->
                            Stream.concat(
                                    failures.stream().filter(event -> !newest.contains(event)),
                                    newest.stream())
                                .toList()));
  }

  /** The row of a member whose events are forgotten, or were never stored. */
  private Future<Optional<Member>> listed(List<MemberEvent> events) {
    return events.isEmpty() ? store.peer(request.name()) : Future.succeededFuture(Optional.empty());
  }

  private Why of(List<MemberEvent> events, Optional<Member> listed, HistoryStart start) {
    try {
      Why why = Why.of(self, request, events, listed);
      return new Why(
          why.name(), why.state(), why.since(), start.addTo(why.sentences()), why.events());
    } catch (ReplyException e) {
      throw start.explain(e);
    }
  }
}
