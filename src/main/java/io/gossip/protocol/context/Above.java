package io.gossip.protocol.context;

import io.gossip.protocol.Identity;
import io.gossip.protocol.Layer;

/** What is set from outside: the layer above and a pool once, the fine clock before each input. */
public final class Above {
  public Layer layer = Layer.NONE;
  public Identity.Pool identities = Identity.Pool.NONE;

  /** Our key and those of others, where members sign what they say of themselves. */
  public Trust trust = Trust.OFF;

  /** Nanoseconds of a clock that only differences are taken of. */
  public long nanos;

  /** Epoch milliseconds of the last input. */
  public long now;
}
