package io.gossip.app;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;

/**
 * Calls {@link Gossip#start(io.vertx.core.Vertx, io.vertx.core.json.JsonObject)} with its
 * deployment configuration, so that a member can be deployed by class name or by the launcher. All
 * instances share one member.
 */
public final class MemberVerticle extends VerticleBase {
  /** Creates a verticle that reads its options when it starts. */
  public MemberVerticle() {}

  @Override
  public Future<?> start() {
    return Gossip.start(vertx, config());
  }
}
