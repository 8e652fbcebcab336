package io.gossip.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.member.Bytes;
import io.gossip.node.UserState;
import io.gossip.node.stats.Counters;
import io.gossip.node.stats.Faults;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The application supplies its state, and may misbehave. */
class CarriedStateTest {
  private final Counters counters = new Counters();
  private final List<String> heard = new ArrayList<>();
  private Bytes half = Bytes.ofText("mine");

  private final CarriedState state =
      new CarriedState(
          new UserState() {
            @Override
            public Bytes local() {
              return half;
            }

            @Override
            public void remote(Bytes other) {
              heard.add(other.text());
              throw new IllegalStateException("a fault of the application");
            }
          },
          new Faults(counters));

  @Test
  void stateIsSentUnlessItIsTooLongOrNull() {
    assertTrue(state.anything());
    assertEquals("mine", state.local().text());
    half = Bytes.wrap(new byte[UserState.MAX_BYTES]);
    assertEquals(UserState.MAX_BYTES, state.local().length());
    half = Bytes.wrap(new byte[UserState.MAX_BYTES + 1]);
    assertEquals(Bytes.EMPTY, state.local());
    half = null;
    assertEquals(Bytes.EMPTY, state.local());
    assertEquals(2, counters.get("errors.userState"));
    assertFalse(new CarriedState(UserState.NONE, new Faults(counters)).anything());
  }

  @Test
  void exceptionsOfTheApplicationAreCountedAndContained() {
    state.remote(Bytes.ofText("a"));
    state.remote(Bytes.ofText("b"));
    assertEquals(List.of("a", "b"), heard);
    assertEquals(2, counters.get("errors.userState"));
  }
}
