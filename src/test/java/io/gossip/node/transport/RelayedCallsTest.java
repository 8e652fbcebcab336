package io.gossip.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.assembly.MemberCalls;
import io.gossip.bus.NotDeliveredException;
import io.gossip.member.Bytes;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RelayedCallsTest {
  private final List<String> handled = new ArrayList<>();
  private final MemberCalls.Endpoint endpoint =
      (from, payload, timeoutMillis) -> {
        handled.add(from + "/" + payload.text() + "/" + timeoutMillis);
        return Future.succeededFuture(Bytes.ofText("done"));
      };
  private final RelayedCalls calls =
      new RelayedCalls(
          new PeerCalls(), Map.of("e", endpoint, "", endpoint, "gossip.relay", endpoint));

  @Test
  void aForwardedCallHasAFixedLayout() {
    assertEquals(
        hex("01 00000001 62 00000001 65 6869"), RelayedCalls.forward("b", "e", Bytes.ofText("hi")));
  }

  @ParameterizedTest
  @CsvSource({
    "02 00000001 61 00000001 65 6869, a/hi/50",
    "02 00000001 61 00000001 65, a//50",
    "02 00000001 61 00000000, a//50"
  })
  void theEndpointSeesTheOriginalCaller(String encoded, String expected) {
    assertEquals(Bytes.ofText("done"), calls.handle("relay", hex(encoded), 50).result());
    assertEquals(List.of(expected), handled);
  }

  @ParameterizedTest
  @CsvSource({"00000001 78, x", "0000000c 676f737369702e72656c6179, gossip.relay"})
  void anUnknownEndpointOrASecondRelayIsRefused(String encoded, String name) {
    Throwable failure = calls.handle("relay", hex("02 00000001 61" + encoded), 50).cause();
    assertEquals(NotDeliveredException.class, failure.getClass());
    assertEquals("the member has no endpoint " + name, failure.getMessage());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "02 000000",
        "02 ffffffff",
        "02 00000001 61 00000002 65",
        "03 00000001 61 00000001 65"
      })
  void aMalformedCallIsRejected(String encoded) {
    assertThrows(IllegalArgumentException.class, () -> calls.handle("relay", hex(encoded), 50));
  }

  private static Bytes hex(String text) {
    return Bytes.wrap(HexFormat.of().parseHex(text.replace(" ", "")));
  }
}
