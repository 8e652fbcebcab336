package io.gossip.core.peer;

import io.gossip.core.message.serf.UserEvent;
import io.gossip.core.serf.Serf;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** A user event in the {@link Outbox}. Its own application receives it when the call succeeds. */
@NullMarked
final class OutgoingEvent implements Outbox.Broadcast {
  private final Serf serf;
  private final Consumer<UserEvent> succeeded;
  private UserEvent event;

  OutgoingEvent(Serf serf, UserEvent draft, Consumer<UserEvent> succeeded) {
    this.serf = serf;
    this.event = draft;
    this.succeeded = succeeded;
  }

  @Override
  public int size() {
    return event.name().length() + event.payload().length();
  }

  @Override
  public Optional<BooleanSupplier> offer(long now, Door out) {
    return serf.offerEvent(now, event, accepted -> event = accepted, out);
  }

  @Override
  public void succeed(Door out) {
    out.event(event);
    succeeded.accept(event);
  }
}
