package io.gossip.services.keyed;

/**
 * What a server is doing with a key.
 *
 * @param state waiting (it has no instance yet), loading, idle, busy or releasing
 * @param waiting the requests that wait for the key
 */
public record KeyState(String state, int waiting) {
  static KeyState of(Slot slot) {
    String state =
        switch (slot.stage) {
          case WAITING -> "waiting";
          case LOADING -> "loading";
          case IDLE -> "idle";
          case HANDLING, TIMER -> "busy";
          case RETIRED, RELEASING, RETRYING -> "releasing";
        };
    return new KeyState(state, slot.mailbox == null ? 0 : slot.mailbox.size());
  }
}
