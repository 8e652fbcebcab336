package io.gossip.core.peer;

import io.gossip.core.message.TagCodec;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.serf.Keys;
import io.gossip.core.state.StateConfig;
import io.gossip.core.wire.MessageCodec;
import io.gossip.core.wire.PlainTags;
import io.gossip.core.wire.SerfCodec;
import io.gossip.core.wire.SerfTags;
import io.gossip.member.Dialect;
import io.gossip.member.MemberAddress;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Creates peers named {@code self} at 127.0.0.1:7946 without stored data. The default dialect is
 * Serf.
 */
final class TestPeer {
  private TestPeer() {}

  static Peer alone() {
    return with(List.of(), StateConfig.DEFAULT, false);
  }

  /** The same with these settings, which {@link PeerConfig} explains. */
  static Peer with(List<String> seeds, StateConfig state, boolean replayEvents) {
    return create(Dialect.SERF, Map.of(), seeds, state, replayEvents);
  }

  static Peer tagged(Map<String, String> tags) {
    return create(Dialect.SERF, tags, List.of(), StateConfig.DEFAULT, false);
  }

  static Peer memberlist(String... seeds) {
    return create(Dialect.MEMBERLIST, Map.of(), List.of(seeds), StateConfig.DEFAULT, false);
  }

  private static Peer create(
      Dialect dialect,
      Map<String, String> tags,
      List<String> seeds,
      StateConfig state,
      boolean replayEvents) {
    PeerConfig config =
        new PeerConfig(
            "self",
            MemberAddress.parse("127.0.0.1:7946"),
            1,
            tags,
            dialect,
            ProtocolConfig.lan(),
            seeds,
            List.of(),
            state,
            List.of(),
            replayEvents);
    TagCodec tagCodec = dialect == Dialect.SERF ? new SerfTags() : new PlainTags();
    PeerCodecs codecs = new PeerCodecs(new MessageCodec(), tagCodec, new SerfCodec());
    return new Peer(config, "run-1", new Random(1), codecs, Keys.NONE);
  }
}
