package io.gossip.node.transport;

import io.gossip.bus.FailureCode;
import io.gossip.core.wire.DecodeException;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.vertx.core.Context;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The calling end of a request link: one connection that carries requests to a member and its
 * responses back. The end of the connection therefore ends exactly the calls that it carried.
 */
@NullMarked
final class CallLink implements Link.Events {
  /** The silence after which a link with unanswered calls is tested with a ping. */
  static final int PING_TICKS = 10;

  /** The time that a member has to respond after it has left. */
  static final int GRACE_TICKS = 10;

  private static final long TRIAL_PING_ID = 1;

  /** The queue that feeds a link. */
  interface Owner {
    /** The link may have become writable, or no longer needs to precede the next link. */
    void progressed(CallLink link);

    /**
     * The link has ended.
     *
     * @param refusal the failure code for the waiting calls, or null if another link may work
     */
    void ended(CallLink link, @Nullable FailureCode refusal, String reason);
  }

  private final Map<Long, Call> unanswered = new LinkedHashMap<>();
  private final Context context;
  private final LinkDialer dialer;
  private final MemberAddress address;
  private final long timeoutTicks;
  private final Owner owner;
  private final Link link;
  private @Nullable String departure;
  private int pings;
  private int silentTicks;
  private int idleTicks;
  private int departedTicks;

  /** Outlasts the calls, whose timeouts may be too short to reveal a silence. */
  private boolean unacknowledged;

  private boolean onTrial;
  private boolean passedTrial;
  private boolean retired;
  private boolean replaced;
  private boolean ended;

  /** Starts to connect. */
  CallLink(
      Context context,
      LinkDialer dialer,
      MemberAddress address,
      String self,
      String member,
      long timeoutTicks,
      Owner owner) {
    this.context = context;
    this.dialer = dialer;
    this.address = address;
    this.timeoutTicks = timeoutTicks;
    this.owner = owner;
    link = dialer.dial(address, self, member, unwritten -> {}, this);
  }

  @Override
  public void opened() {
    silentTicks = 0;
    if (onTrial) {
      ping(TRIAL_PING_ID);
    }
    owner.progressed(this);
  }

  @Override
  public void drained() {
    context.runOnContext(later -> owner.progressed(this));
  }

  @Override
  public void unsupported() {
    close(FailureCode.CONFLICT, "the member does not support request links");
  }

  @Override
  public void received(List<Bytes> messages) throws DecodeException {
    silentTicks = 0;
    unacknowledged = false;
    for (Bytes message : messages) {
      handle(CallMessage.decode(message));
    }
  }

  private void handle(CallMessage message) {
    switch (message.type()) {
      case RESPONSE, FAILURE, NOT_DELIVERED -> {
        Call call = unanswered.get(message.id());
        if (call != null) {
          call.answered(message);
        }
      }
      case PONG -> {
        pings--;
        passedTrial |= message.id() == TRIAL_PING_ID;
        owner.progressed(this);
      }
      case CLOSING -> {
        String reason = "the member has closed the connection";
        for (Call call : List.copyOf(unanswered.values())) {
          if (call.id() > message.id()) {
            call.refuse(FailureCode.NOT_STARTED, reason);
          }
        }
        close(null, reason);
      }
      case REQUEST, PING -> failed("unexpected message");
    }
  }

  /** Whether the link takes another call. A link whose key is outdated retires instead. */
  boolean writable() {
    if (ended || retired || !link.opened()) {
      return false;
    }
    if (link.outdated()) {
      retire();
      return false;
    }
    return !link.congested();
  }

  /** An open link takes no more calls. The next one opens after a pong, or when this one breaks. */
  void retire() {
    if (link.opened() && !retired) {
      retired = true;
      ping(0);
    }
  }

  /** Whether the link takes no more calls, and the member has dispatched all that it took. */
  boolean replaceable() {
    return retired && pings == 0;
  }

  /** Makes a link that is still connecting send a ping as soon as it is open. */
  void beginTrial() {
    onTrial = true;
  }

  /** Whether this link works, and its member is one that acknowledges slow transfers. */
  boolean passedTrial() {
    return passedTrial && !ended;
  }

  /** For how many ticks an open link to a live member has waited for any byte. */
  int silence() {
    return link.opened() && departure == null ? silentTicks : 0;
  }

  /** Another link takes the calls from now on. This one stays open for late responses. */
  void replaced() {
    replaced = true;
    dialer.count("replaced");
  }

  /** Sends a call. The link must be {@link #writable}. */
  void send(Call call) {
    CallMessage request = call.send();
    unanswered.put(call.id(), call);
    call.heldBy(() -> unanswered.remove(call.id()));
    idleTicks = 0;
    unacknowledged = true;
    link.send(request.encode());
  }

  /** The news of a leave can overtake the last responses, so the link stays open for them. */
  void memberLeft(String reason) {
    departure = reason;
    retired = true;
    if (unanswered.isEmpty()) {
      close(null, reason);
    }
  }

  void tick() {
    idleTicks = unanswered.isEmpty() ? idleTicks + 1 : 0;
    boolean waiting = !link.opened() || unacknowledged || pings > 0 || !unanswered.isEmpty();
    silentTicks = waiting ? silentTicks + 1 : 0;
    if (departure != null && ++departedTicks >= GRACE_TICKS) {
      close(null, departure);
    } else if (silentTicks >= timeoutTicks) {
      failed("no response within " + timeoutTicks * LinkTicker.MILLIS + " ms");
    } else if (idleTicks >= (replaced || replaceable() ? 1 : Link.IDLE_TICKS)) {
      close(null, "the connection was idle");
    } else if (link.opened() && pings == 0 && silentTicks >= PING_TICKS) {
      ping(0);
    }
  }

  private void ping(long id) {
    pings++;
    link.send(CallMessage.signal(CallMessage.Type.PING, id).encode());
  }

  @Override
  public void failed(String cause) {
    if (ended) {
      return;
    }
    if (!link.opened()) {
      dialer.count("refused");
      close(FailureCode.NOT_STARTED, "cannot connect to " + address + ": " + cause);
    } else {
      dialer.count("broken");
      close(null, "the connection to " + address + " was lost: " + cause);
    }
  }

  void close(@Nullable FailureCode refusal, String reason) {
    if (ended) {
      return;
    }
    ended = true;
    link.abandon();
    String cause = departure == null ? reason : departure;
    List.copyOf(unanswered.values()).forEach(call -> call.abort(FailureCode.NO_ANSWER, cause));
    owner.ended(this, refusal, reason);
  }
}
