package io.gossip.node.runtime;

import io.gossip.bus.EventHeard;
import io.gossip.bus.FailureCode;
import io.gossip.bus.NotDeliveredException;
import io.gossip.bus.QueryAnswers;
import io.gossip.bus.QueryRequest;
import io.gossip.core.message.serf.QueryFilter;
import io.gossip.core.message.serf.UserEvent;
import io.gossip.core.peer.SerfCommands;
import io.gossip.core.protocol.Lane;
import io.gossip.core.serf.KeyOperation;
import io.gossip.core.serf.KeyOutcome;
import io.gossip.core.serf.Question;
import io.gossip.member.Bytes;
import io.gossip.member.internal.LimitExceeded;
import io.gossip.member.internal.UnknownMember;
import io.gossip.node.stats.Sparing;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The operations with which a node sends to the cluster. Thread-safe. Futures fail with {@link
 * UnsupportedOperationException} if the dialect does not support the operation, with {@link
 * io.gossip.member.internal.LimitExceeded} if a size limit is exceeded, and with {@link
 * IllegalStateException} if the node is not running or has left.
 */
public final class NodeCommands {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.node.GossipNode");
  private static final long LOG_PAUSE_MILLIS = 10_000;

  private final GossipNode node;

  // These are used on the node's context only.
  private final Set<Promise<?>> pendingBroadcasts = new HashSet<>();
  private final Set<Promise<KeyOutcome>> pendingKeyOperations = new HashSet<>();
  private final Sparing oversizedResponseLog = new Sparing(LOG_PAUSE_MILLIS);

  NodeCommands(GossipNode node) {
    this.node = node;
  }

  /**
   * Sends a user event and returns it as members receive it. The result waits until the event has
   * been sent.
   */
  public Future<EventHeard> event(String name, Bytes payload, boolean coalesce) {
    return node.call(
        running -> {
          SerfCommands serf = serf(running);
          requireRoom(running, Lane.EVENT, "user events");
          Promise<UserEvent> sent = Promise.promise();
          serf.event(running.now(), name, payload, coalesce, sent::tryComplete, running.effects());
          return untilStop(sent).map(NodeCommands::toEventHeard);
        });
  }

  /** Returns the result of a broadcast, which {@link #close} fails if it is still pending. */
  private <T> Future<T> untilStop(Promise<T> sent) {
    pendingBroadcasts.add(sent);
    return sent.future().andThen(done -> pendingBroadcasts.remove(sent));
  }

  /**
   * Sends a query and returns the responses when it times out.
   *
   * @param each receives each response as it arrives, on the node's context or its {@link
   *     GossipNode#callbackExecutor}
   * @param eachAck receives the name of each member that acknowledges the query
   */
  public Future<QueryAnswers> ask(
      QueryRequest request, Consumer<QueryAnswers.Response> each, Consumer<String> eachAck) {
    Executor caller = node.callbacks();
    return node.call(
        running -> {
          SerfCommands serf = serf(running);
          Question question = question(request);
          requireRoom(running, Lane.QUERY, "queries");
          return running
              .parts()
              .asked()
              .start(
                  () -> serf.ask(running.now(), question, running.effects()),
                  response -> caller.execute(() -> each.accept(response)),
                  member -> caller.execute(() -> eachAck.accept(member)));
        });
  }

  /**
   * Responds to an incoming query, at most once and before its deadline. An oversized response is
   * not sent; the error is logged and counted.
   */
  public Future<Void> answer(long token, Bytes payload) {
    return node.execute(running -> respond(running, token, payload));
  }

  /** Sends a query response. Must be called on the node's context. */
  void respond(RunningPeer running, long token, Bytes payload) {
    SerfCommands serf = running.peer().serf();
    try {
      serf.answer(running.now(), token, payload, running.effects());
      running.parts().counters().add("queries.answered");
    } catch (LimitExceeded e) {
      serf.decline(token);
      running.parts().counters().add("queries.too-long-answers");
      if (oversizedResponseLog.due(running.now())) {
        LOG.warn(
            "Cannot send a query response: {} ({} similar messages suppressed)",
            e.getMessage(),
            oversizedResponseLog.takeSkipped());
      }
    }
  }

  /** Declines to respond to an incoming query. */
  public Future<Void> decline(long token) {
    return node.execute(running -> running.peer().serf().decline(token));
  }

  /**
   * Changes or lists the keys of all members. Completes once all members have had time to respond.
   */
  public Future<KeyOutcome> keys(KeyOperation operation, Bytes key) {
    return node.call(
        running -> {
          Promise<KeyOutcome> result = Promise.promise();
          serf(running).keys(running.now(), operation, key, result::tryComplete, running.effects());
          pendingKeyOperations.add(result);
          return result.future().onComplete(done -> pendingKeyOperations.remove(result));
        });
  }

  /**
   * Marks a failed member as left. A live member refutes this. Fails with {@link
   * io.gossip.member.internal.UnknownMember} if there is no such member.
   *
   * @param prune whether to also remove the member from the member list
   */
  public Future<Void> forceLeave(String name, boolean prune) {
    return node.execute(
        running -> {
          SerfCommands serf = serf(running);
          running.requireMember(name);
          serf.forceLeave(running.now(), name, prune, running.effects());
        });
  }

  /**
   * Estimates the round-trip time between two members, in milliseconds. Fails with {@link
   * io.gossip.member.internal.UnknownMember} if either has not reported its network coordinate.
   *
   * @param b the second member; empty for this peer
   */
  public Future<Double> rttMillis(String a, String b) {
    return node.get(
        running -> {
          SerfCommands serf = running.peer().serf();
          String other = b.isEmpty() ? running.name() : b;
          running.requireMember(a);
          running.requireMember(other);
          double seconds =
              serf.rttSeconds(a, other)
                  .orElseThrow(
                      () ->
                          new UnknownMember(
                              a + " or " + other, "has not reported its network coordinate yet"));
          return seconds * 1_000;
        });
  }

  /**
   * Sends an opaque message, in either dialect. A message to one member that has request links is
   * delivered in order and acknowledged; other messages are not.
   *
   * @param to the recipient's name; empty to broadcast, in which case the message must fit in a
   *     packet
   */
  public Future<Void> message(Bytes payload, String to) {
    return send(payload, to, "");
  }

  /** Sends an opaque message to the members of a channel. The message must fit in a packet. */
  public Future<Void> messageToChannel(Bytes payload, String channel) {
    return send(payload, "", channel);
  }

  private Future<Void> send(Bytes payload, String to, String channel) {
    return node.call(
        running -> {
          running.needPresent();
          Future<Void> sent;
          if (to.isEmpty()) {
            requireRoom(running, Lane.NOTICE, "broadcast messages");
            Promise<Void> broadcast = Promise.promise();
            running
                .peer()
                .sendToChannel(
                    running.now(), payload, channel, broadcast::tryComplete, running.effects());
            sent = untilStop(broadcast);
          } else {
            sent = DirectMessages.send(node, running, payload, to);
          }
          running.parts().counters().add("messages.sent");
          return sent;
        });
  }

  /** Fails the pending broadcasts and key operations. Must be called on the node's context. */
  void close() {
    NotDeliveredException unsent =
        new NotDeliveredException(
            FailureCode.NOT_STARTED,
            "the peer has stopped before it could send the event or message");
    List.copyOf(pendingBroadcasts).forEach(pending -> pending.tryFail(unsent));
    IllegalStateException stopped = new IllegalStateException("the peer has stopped");
    List.copyOf(pendingKeyOperations).forEach(pending -> pending.tryFail(stopped));
  }

  private static void requireRoom(RunningPeer running, Lane lane, String kind) {
    if (running.peer().full(lane)) {
      throw new NotDeliveredException(
          FailureCode.TOO_MANY, "the queue of " + kind + " is full; send them more slowly");
    }
  }

  /** Checks the dialect first, and then that the peer has not left. */
  private static SerfCommands serf(RunningPeer running) {
    SerfCommands serf = running.peer().serf();
    running.needPresent();
    return serf;
  }

  static EventHeard toEventHeard(UserEvent event) {
    return new EventHeard(event.name(), event.payload(), event.time(), event.coalesce());
  }

  private static Question question(QueryRequest request) {
    List<QueryFilter> filters = new ArrayList<>();
    if (!request.nodes().isEmpty()) {
      filters.add(new QueryFilter.Nodes(request.nodes()));
    }
    request.tags().forEach((tag, regex) -> filters.add(new QueryFilter.Tag(tag, regex)));
    return new Question(
        request.name(),
        request.payload(),
        filters,
        request.acknowledge(),
        request.relayFactor(),
        request.timeoutMillis());
  }
}
