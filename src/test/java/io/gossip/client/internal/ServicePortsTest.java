package io.gossip.client.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gossip.member.Bytes;
import io.gossip.member.Dialect;
import io.gossip.member.Member;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberDetails;
import io.gossip.member.MemberState;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ServicePortsTest {
  private final ServicePorts ports = new ServicePorts("service.");

  private static Member tagged(Map<String, String> tags) {
    return new Member(
        "a",
        MemberAddress.parse("10.0.0.1:7946"),
        MemberState.ALIVE,
        1,
        tags,
        1,
        false,
        Dialect.SERF,
        MemberDetails.NONE);
  }

  private static StateEntry key(String peer, String key, String value) {
    return new StateEntry(
        peer, key, Bytes.ofText(value), new StateVersion(1, 1), 1, OptionalLong.empty(), "", false);
  }

  /** State takes precedence over tags (services.adoc). */
  @Test
  void aPortInStateOverridesTheTagWhileItExists() {
    Member member = tagged(Map.of("service.api", "1", "service.mail", "25", "zone", "3"));
    ports.state(key("a", "service.api", "2"));
    assertEquals(Map.of("api", 2, "mail", 25), ports.of(member));
    ports.state(key("a", "service.api", "")); // deleted
    assertEquals(Map.of("api", 1, "mail", 25), ports.of(member));
  }

  @Test
  void ignoresOtherMembersPortsAndRemovedEntries() {
    ports.state(key("b", "service.api", "2"));
    assertEquals(Map.of(), ports.of(tagged(Map.of())));
    ports.state(List.of(key("a", "service.api", "3")));
    assertEquals(Map.of("api", 3), ports.of(tagged(Map.of())));
    ports.state(List.of());
    assertEquals(Map.of(), ports.of(tagged(Map.of())));
  }

  @Test
  void anInvalidPortIsIgnored() {
    for (String odd : List.of("0", "-1", "65536", "http", "")) {
      assertEquals(Map.of(), ports.of(tagged(Map.of("service.api", odd))), odd);
    }
    assertEquals(Map.of("api", 65_535), ports.of(tagged(Map.of("service.api", "65535"))));
    assertFalse(ports.state(key("a", "role", "80")));
  }
}
