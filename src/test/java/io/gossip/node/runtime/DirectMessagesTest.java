package io.gossip.node.runtime;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gossip.bus.NotDeliveredException;
import io.gossip.member.Bytes;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DirectMessagesTest {
  @ParameterizedTest
  @CsvSource({"409, true", "413, true", "404, false", "429, false", "503, false"})
  void onlyAnUnsupportedOrOversizedCallIsSentAnotherWay(int code, boolean expected) {
    assertEquals(expected, DirectMessages.unfitForLink(new NotDeliveredException(code, "refused")));
    assertFalse(
        DirectMessages.unfitForLink(
            new ReplyException(ReplyFailure.RECIPIENT_FAILURE, code, "the handler has run")));
  }

  @ParameterizedTest
  @CsvSource({"0, 0000, ''", "1, 0001, ff", "258, 0102, ff00"})
  void aBodyStartsWithTheBigEndianLengthOfItsName(int length, String prefix, String payload) {
    NamedPayload message = new NamedPayload("a".repeat(length), Bytes.ofHex(payload));
    Bytes body = Bytes.ofHex(prefix + "61".repeat(length) + payload);
    assertEquals(body, message.encode());
    assertEquals(message, NamedPayload.decode(body));
  }

  @ParameterizedTest
  @CsvSource({"00, 2, 1", "0001, 3, 2", "010061, 258, 3"})
  void aTruncatedBodyIsRejected(String hex, int needed, int length) {
    assertThatThrownBy(() -> NamedPayload.decode(Bytes.ofHex(hex)))
        .hasMessage("the body must have at least %d bytes, had %d", needed, length);
  }
}
