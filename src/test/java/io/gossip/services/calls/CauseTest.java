package io.gossip.services.calls;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.StreamCorruptedException;
import java.net.ConnectException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class CauseTest {
  @Test
  void aWarningAtTheEndOfALongMessageIsKept() {
    String message = "The voter did not respond. ".repeat(30) + "The latest writes may be lost";
    assertEquals(message, Cause.of(new TimeoutException(message)).text());
  }

  @Test
  void anOversizedMessageIsLeftToTheLogAsAWhole() {
    String message = "x".repeat(Cause.MAX_TEXT_CHARS + 1);
    assertEquals(
        new Cause(TimeoutException.class.getName(), message),
        Cause.of(new TimeoutException(message)));
  }

  @Test
  void aWrappedNetworkErrorIsShown() {
    Exception error = new IllegalStateException("cart 7", new ConnectException("refused: db"));
    assertEquals("refused: db", Cause.of(error).text());
  }

  @Test
  void aMessageThatMayQuoteDataIsNotShown() {
    assertEquals(
        "java.io.StreamCorruptedException", Cause.of(new StreamCorruptedException("4111")).text());
  }

  @Test
  void theKeyIsHiddenButNotInsideOtherWords() {
    assertEquals(
        "cannot read carts/….json",
        Cause.of(new IOException("cannot read carts/a.json")).without("a").text());
  }

  @Test
  void credentialsAreHidden() {
    Exception error = new IllegalStateException("cannot use pg://u:p@ss@db/x?password=pw&ssl=on");
    assertEquals("cannot use pg://…@db/x?password=…&ssl=on", Cause.ofMessage(error).text());
  }
}
