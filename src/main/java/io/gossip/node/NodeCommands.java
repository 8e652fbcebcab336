package io.gossip.node;

import io.gossip.bus.EventHeard;
import io.gossip.bus.KeysAnswer;
import io.gossip.bus.QueryAnswers;
import io.gossip.bus.QueryRequest;
import io.gossip.member.Bytes;
import io.gossip.serf.KeyOperation;
import io.vertx.core.Future;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The operations with which a node sends to the cluster. Thread-safe. Futures fail with {@link
 * UnsupportedOperationException} if the dialect does not support the operation, with {@link
 * io.gossip.member.LimitExceeded} if a size limit is exceeded, and with {@link
 * IllegalStateException} if the node is not running or has left.
 */
public final class NodeCommands {
  private final GossipNode node;

  NodeCommands(GossipNode node) {
    this.node = node;
  }

  /** Sends a user event and returns it as members receive it. */
  public Future<EventHeard> event(String name, Bytes payload, boolean coalesce) {
    return call(talk -> Future.succeededFuture(talk.event(name, payload, coalesce)));
  }

  /**
   * Sends a query and returns the responses when it times out.
   *
   * @param each receives each response as it arrives, on the node's context
   */
  public Future<QueryAnswers> ask(QueryRequest request, Consumer<QueryAnswers.Response> each) {
    return ask(request, each, heard -> {});
  }

  /**
   * Sends a query and also reports acknowledgements as they arrive.
   *
   * @param eachAck receives the name of each member that acknowledges the query
   */
  public Future<QueryAnswers> ask(
      QueryRequest request, Consumer<QueryAnswers.Response> each, Consumer<String> eachAck) {
    return call(talk -> talk.ask(request, each, eachAck));
  }

  /**
   * Responds to an incoming query, at most once and before its deadline. An oversized response is
   * not sent; the error is logged and counted.
   */
  public Future<Void> answer(long token, Bytes payload) {
    return call(talk -> done(() -> talk.answer(token, payload)));
  }

  /** Declines to respond to an incoming query. */
  public Future<Void> decline(long token) {
    return call(talk -> done(() -> talk.decline(token)));
  }

  /**
   * Changes or lists the keys of all members. Completes once all members have had time to respond.
   */
  public Future<KeysAnswer> keys(KeyOperation operation, Bytes key) {
    return call(talk -> talk.keys(operation, key));
  }

  /**
   * Marks a failed member as left. A live member refutes this. Fails with {@link
   * io.gossip.member.UnknownMember} if there is no such member.
   *
   * @param prune whether to also remove the member from the member list
   */
  public Future<Void> forceLeave(String name, boolean prune) {
    return call(talk -> done(() -> talk.forceLeave(name, prune)));
  }

  /**
   * Estimates the round-trip time between two members, in milliseconds. Fails with {@link
   * io.gossip.member.UnknownMember} if either has not reported its network coordinate.
   *
   * @param b the second member; empty for this peer
   */
  public Future<Double> rttMillis(String a, String b) {
    return call(talk -> Future.succeededFuture(talk.rttMillis(a, b)));
  }

  /**
   * Sends an opaque message, in either dialect. Delivery is not acknowledged.
   *
   * @param to the recipient's name; empty to broadcast, in which case the message must fit in a
   *     packet
   */
  public Future<Void> message(Bytes payload, String to) {
    return call(talk -> done(() -> talk.message(payload, to, "")));
  }

  /** Sends an opaque message to the members of a channel. The message must fit in a packet. */
  public Future<Void> messageToChannel(Bytes payload, String channel) {
    return call(talk -> done(() -> talk.message(payload, "", channel)));
  }

  private static Future<Void> done(Runnable action) {
    action.run();
    return Future.succeededFuture();
  }

  private <T> Future<T> call(Function<GroupTalk, Future<T>> body) {
    return node.call(peer -> body.apply(peer.talk()));
  }
}
