package io.gossip.shareddata.calls;

import io.vertx.core.Future;
import java.util.Optional;

/** What the library's own agreements can ask of the node that they receive when it has joined. */
public interface BackendHost {
  /** Makes the start of the member wait for this check, and fail with it. */
  void startAfter(Future<Void> check);

  /** Sets why the member is not ready; "" if nothing in the backend keeps it from that. */
  void notReady(String reason);

  /** Sets the fault that health reports. */
  void report(Optional<BackendFault> fault);
}
