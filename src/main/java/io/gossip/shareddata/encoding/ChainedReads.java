package io.gossip.shareddata.encoding;

import io.gossip.member.Bytes;
import io.vertx.core.Future;
import org.jspecify.annotations.Nullable;

/** A map whose backend can look for a key in two maps with one call. */
public interface ChainedReads {
  /** Returns the encoded value of the key in this map, or else that in the other map. */
  Future<@Nullable Bytes> getBytesOr(Bytes key, String otherMap);
}
