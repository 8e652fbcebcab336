package io.gossip.shareddata.calls;

import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Supplier;

/** What the library's own agreements can ask of the node that they receive when it has joined. */
public interface BackendHost {
  /** Makes the start of the member wait for this check, and fail with it. */
  void startAfter(Future<Void> check);

  /** Sets a condition of the member's readiness, which returns a reason or "" on any thread. */
  void setReadiness(Supplier<String> reason);

  /** Sets the fault that health reports. */
  void report(Optional<BackendFault> fault);
}
