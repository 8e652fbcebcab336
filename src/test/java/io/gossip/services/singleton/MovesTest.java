package io.gossip.services.singleton;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.services.singleton.Move.Reason;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MovesTest {
  private final Moves moves = new Moves();

  @Test
  void theFirstStartIsNotAMove() {
    moves.update(0, null, any -> Reason.WITHDRAWN);
    moves.update(1, "a", any -> Reason.WITHDRAWN);
    assertEquals(Optional.empty(), moves.last());
  }

  @Test
  void theReasonOutlastsTheReturnOfTheMember() {
    moves.update(0, "a", any -> Reason.STOPPED);
    moves.update(100, null, any -> Reason.FAILED);
    assertEquals(Optional.of(new Move(100, "a", null, Reason.FAILED)), moves.last());
    moves.update(200, "b", any -> Reason.STOPPED);
    assertEquals(Optional.of(new Move(200, "a", "b", Reason.FAILED)), moves.last());
  }

  @Test
  void aLeaveSoonAfterTheHandoverIsItsReasonButALateFailureIsNot() {
    moves.update(0, "a", any -> Reason.STOPPED);
    moves.update(100, "b", any -> Reason.STOPPED);
    moves.update(900, "b", any -> Reason.LEFT);
    moves.update(101 + Moves.REASON_MILLIS, "b", any -> Reason.FAILED);
    assertEquals(Optional.of(new Move(100, "a", "b", Reason.LEFT)), moves.last());
  }
}
