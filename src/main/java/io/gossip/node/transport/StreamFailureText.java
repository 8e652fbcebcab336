package io.gossip.node.transport;

import io.gossip.core.protocol.StreamFailure;
import io.gossip.core.wire.DropReason;
import io.netty.channel.ConnectTimeoutException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import org.jspecify.annotations.NullMarked;

/**
 * Explains why a stream failed, in more detail than the protocol needs. Empty if there is nothing
 * to add.
 */
@NullMarked
final class StreamFailureText {
  static final String DECLINED = "not attempted: unusable address, or too many open connections";

  private StreamFailureText() {}

  static String ofConnect(Throwable cause) {
    if (cause instanceof ConnectTimeoutException) {
      return "";
    }
    if (cause instanceof NoRouteToHostException) {
      return StreamFailure.NO_ROUTE;
    }
    return cause instanceof ConnectException
        ? StreamFailure.REFUSED.text()
        : "unreachable: " + cause.getMessage();
  }

  static String ofResponse(DropReason reason) {
    return switch (reason) {
      case WRONG_KEY -> "wrong encryption key";
      case NO_KEY -> "it uses an encryption key, but this peer has none";
      case NOT_ENCRYPTED -> "it has no encryption key, but this peer requires one";
      default -> "unreadable response: " + reason.text();
    };
  }
}
