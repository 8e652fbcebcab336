package io.gossip.integration.discovery;

import io.vertx.core.Vertx;
import io.vertx.core.shareddata.LocalMap;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * Admits one importer and one exporter for a peer's records. A second importer would duplicate each
 * record, and two exporters would delete each other's.
 */
@NullMarked
final class Claim {
  private final LocalMap<String, String> claims;
  private final String key;
  private final String id = UUID.randomUUID().toString();

  /**
   * Takes the claim.
   *
   * @throws IllegalStateException if another object of the user's class has it
   */
  Claim(Vertx vertx, Object user, DiscoveryOptions options) {
    String kind = user.getClass().getSimpleName();
    claims = vertx.sharedData().getLocalMap(Claim.class.getName());
    key = String.join("\n", kind, options.getAddress(), options.getRecordPrefix());
    if (claims.putIfAbsent(key, id) != null) {
      throw new IllegalStateException(
          "A %s is already registered for the address %s. Register it in a verticle with one instance"
              .formatted(kind, options.getAddress()));
    }
  }

  /** Admits the next user. A second call has no effect. */
  void release() {
    claims.removeIfPresent(key, id);
  }
}
