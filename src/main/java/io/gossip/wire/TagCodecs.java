package io.gossip.wire;

import io.gossip.member.Dialect;
import io.gossip.message.TagCodec;
import org.jspecify.annotations.NullMarked;

/** Selects the encoding of a member's tags. */
@NullMarked
public final class TagCodecs {
  private TagCodecs() {}

  public static TagCodec of(Dialect dialect) {
    return dialect == Dialect.SERF ? new SerfTags() : new PlainTags();
  }
}
