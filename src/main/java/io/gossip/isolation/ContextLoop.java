package io.gossip.isolation;

import io.gossip.services.Loop;
import io.vertx.core.Context;

/** A Vert.x context as the thread of a service. */
public final class ContextLoop extends ContextScheduler implements Loop {
  private final Context context;

  public ContextLoop(Context context) {
    this.context = context;
  }

  @Override
  public void later(Runnable task) {
    context.runOnContext(_ -> task.run());
  }
}
