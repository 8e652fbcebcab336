package io.gossip.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.core.wire.DecodeException;
import io.gossip.member.Bytes;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CallMessageTest {
  @Test
  void aRequestHasAFixedLayout() throws Exception {
    CallMessage message =
        new CallMessage(CallMessage.Type.REQUEST, 258, 1_000, "ab", Bytes.ofText("c"));
    Bytes encoded = hex("00 0000000000000102 000003e8 02 6162 63");
    byte[] frame = new byte[1 + message.encode().length()];
    message.encode().copyTo(frame, 1);
    assertEquals(encoded, Bytes.copyOf(frame, 1, frame.length - 1));
    assertEquals(message, CallMessage.decode(encoded));
  }

  @ParameterizedTest
  @CsvSource({
    "RESPONSE, 01",
    "FAILURE, 02",
    "NOT_DELIVERED, 03",
    "PING, 04",
    "PONG, 05",
    "CLOSING, 06"
  })
  void eachTypeHasAFixedCode(CallMessage.Type type, String code) throws Exception {
    assertEquals(
        CallMessage.signal(type, 9),
        CallMessage.decode(hex(code + "0000000000000009 00000000 00")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "00 0000000000000001 00000000",
        "00 0000000000000001 00000000 01",
        "00 0000000000000001 00000000 ff",
        "07 0000000000000001 00000000 00"
      })
  void aTruncatedOrUnknownMessageIsRejected(String encoded) {
    assertThrows(DecodeException.class, () -> CallMessage.decode(hex(encoded)));
  }

  private static Bytes hex(String text) {
    return Bytes.wrap(HexFormat.of().parseHex(text.replace(" ", "")));
  }
}
