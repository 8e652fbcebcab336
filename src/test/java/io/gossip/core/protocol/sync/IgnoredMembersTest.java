package io.gossip.core.protocol.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Source;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which streams count as those of another cluster, if only their source tells. */
class IgnoredMembersTest {
  @ParameterizedTest(name = "ignored {0}, listed {1}, from {2}")
  @CsvSource({
    "10.0.0.1,  10.0.0.2,  10.0.0.1,  true",
    "10.0.0.1,  10.0.0.2,  10.0.0.2,  false",
    "10.0.0.1,  10.0.0.1,  10.0.0.1,  false",
    "10.0.0.1,  10.0.0.2,  127.0.0.1, false",
    "127.0.0.1, 127.0.0.4, 127.0.0.1, false",
    "127.0.0.3, 10.0.0.2,  127.0.0.1, true"
  })
  void aHostIsIgnoredUnlessItRunsAListedMember(
      String ignored, String listed, String source, boolean expected) {
    Fixture peer = new Fixture(ProtocolConfig.lan());
    peer.add("new", MemberAddress.parse(listed + ":7002"), MemberState.ALIVE, 1, Bytes.EMPTY);
    IgnoredMembers members = new IgnoredMembers(peer.core);
    members.add(MemberAddress.parse(ignored + ":7001"));

    Ping ping = new Ping(1, "self", Source.NONE, Announcement.PLAIN);
    assertEquals(expected, members.sent(MemberAddress.parse(source + ":50000"), ping));
  }
}
