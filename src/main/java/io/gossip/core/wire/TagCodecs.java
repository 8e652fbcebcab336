package io.gossip.core.wire;

import io.gossip.core.message.TagCodec;
import io.gossip.member.Dialect;
import org.jspecify.annotations.NullMarked;

/** Selects the encoding of a member's tags. */
@NullMarked
public final class TagCodecs {
  private TagCodecs() {}

  public static TagCodec of(Dialect dialect) {
    return dialect == Dialect.SERF ? new SerfTags() : new PlainTags();
  }
}
