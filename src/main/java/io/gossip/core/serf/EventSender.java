package io.gossip.core.serf;

import io.gossip.core.message.UserMessage;
import io.gossip.core.message.serf.EventId;
import io.gossip.core.message.serf.UserEvent;
import io.gossip.core.protocol.Lane;
import io.gossip.member.Bytes;
import io.gossip.member.internal.LimitExceeded;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Gives this peer's user events their ID and Lamport time. It does so only when an event is about
 * to be sent: after a wait, an earlier time would be outside the receivers' window.
 */
@NullMarked
final class EventSender {
  private final Ground ground;
  private final LamportClock clock;
  private final UserEvents events;
  private final ClockCheck check;
  private EventId last = EventId.NONE;

  EventSender(Ground ground, LamportClock clock, UserEvents events, ClockCheck check) {
    this.ground = ground;
    this.clock = clock;
    this.events = events;
    this.check = check;
  }

  /**
   * Creates an event with a provisional time.
   *
   * @throws LimitExceeded if it is too long to be sent
   */
  UserEvent draft(String name, Bytes payload, boolean coalesce) {
    int limit = ground.config().eventBytes();
    int size = name.getBytes(StandardCharsets.UTF_8).length + payload.length();
    if (size > limit) {
      throw new LimitExceeded("event name and payload", size, limit);
    }
    return new UserEvent(clock.time(), name, payload, coalesce);
  }

  /**
   * Adds an event to the next send, unless it must wait because members could lose it.
   *
   * @param accepted is given the event with its final time and its ID
   * @return as for {@link io.gossip.core.protocol.LayerDoor#offer}
   */
  Optional<BooleanSupplier> offer(
      long now, UserEvent draft, Consumer<UserEvent> accepted, SerfEffects out) {
    if (!check.current(now, out) || (ground.door().others() > 0 && events.holdsBack(now))) {
      return Optional.empty();
    }
    long time = clock.time();
    EventId id =
        new EventId(
            ground.door().runId(), last.missing() ? time : last.firstTime(), last.number() + 1);
    UserEvent event = new UserEvent(time, draft.name(), draft.payload(), draft.coalesce(), id);
    Optional<BooleanSupplier> sent =
        ground.door().offer(Lane.EVENT, new UserMessage(ground.codec().encode(event)));
    if (sent.isPresent()) {
      last = id;
      events.keepOwn(now, event, out);
      accepted.accept(event);
    }
    return sent;
  }
}
