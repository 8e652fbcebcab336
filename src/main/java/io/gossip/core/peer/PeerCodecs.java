package io.gossip.core.peer;

import io.gossip.core.message.Encoded;
import io.gossip.core.message.TagCodec;
import io.gossip.core.message.serf.SerfPayloads;

/** How a peer's messages become bytes; all pure. */
public record PeerCodecs(Encoded.Encoder encoder, TagCodec tags, SerfPayloads serf) {}
