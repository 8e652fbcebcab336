package io.gossip.services.keyed;

import io.gossip.services.keyed.KeyedMessage.Hint;
import io.gossip.services.keyed.KeyedMessage.Redirect;
import io.gossip.services.keyed.KeyedMessage.Request;
import io.gossip.services.keyed.KeyedMessage.Response;
import org.jspecify.annotations.Nullable;

/**
 * A request on a server. If its channel has been replaced, the sender has already reported an
 * unknown outcome, and is sent nothing more.
 */
record Delivery(Peer sender, Channel channel, Request request, long deadline) {
  boolean awaited() {
    return sender.channel.equals(channel);
  }

  boolean is(Peer from, long id) {
    return request.id() == id && sender.equals(from);
  }

  void respond(Result result) {
    if (awaited()) {
      boolean fits = !channel.full() || result.kind() != Result.Kind.SUCCEEDED;
      sender.send(new Response(request.id(), fits ? result : overflow()));
    }
  }

  private static Result overflow() {
    return Result.failure(
        Result.Kind.FAILED,
        Result.TOO_MANY,
        "the handler ran, but the queue of responses to this member has reached the limit of "
            + Settings.MAX_BYTES
            + " bytes");
  }

  void redirect(@Nullable Status owner) {
    if (awaited()) {
      if (sender.redirectedKeys.add(request.key()) && owner != null) {
        sender.send(new Hint(owner));
      }
      sender.send(new Redirect(request.id(), request.key()));
    }
  }
}
