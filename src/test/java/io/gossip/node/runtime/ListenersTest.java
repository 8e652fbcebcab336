package io.gossip.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEvent;
import io.gossip.node.stats.Counters;
import io.gossip.node.stats.Faults;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class ListenersTest {
  @Test
  void listenerThatThrowsAnErrorDoesNotAffectTheOthers() {
    List<String> heard = new ArrayList<>();
    NodeListener failing =
        onConflict(
            name -> {
              throw new NoClassDefFoundError("an optional library");
            });
    new Listeners(List.of(failing, onConflict(heard::add)), new Faults(new Counters()))
        .conflicted("b", null, null);
    assertEquals(List.of("b"), heard);
  }

  private static NodeListener onConflict(Consumer<String> handler) {
    return new NodeListener() {
      @Override
      public void changed(MemberEvent event) {}

      @Override
      public void conflicted(String name, MemberAddress known, MemberAddress claimed) {
        handler.accept(name);
      }
    };
  }
}
