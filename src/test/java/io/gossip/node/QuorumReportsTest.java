package io.gossip.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.bus.Recovery;
import io.gossip.member.Bytes;
import io.gossip.member.MemberEvent;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class QuorumReportsTest {
  private static final long STARTED_AT = 1_000;

  private final List<Recovery> events = new ArrayList<>();
  private final QuorumReports reports =
      new QuorumReports(
          STARTED_AT,
          new NodeListener() {
            @Override
            public void changed(MemberEvent event) {}

            @Override
            public void recovered(Recovery recovery) {
              events.add(recovery);
            }
          });

  private void write(String owner, String json) {
    reports.stateChanged(
        new StateEntry(
            owner,
            Recovery.KEY,
            Bytes.wrap(Buffer.buffer(json).getBytes()),
            new StateVersion(1, 1),
            STARTED_AT,
            OptionalLong.empty(),
            "",
            false));
  }

  @Test
  void reportsARecoveryOnceWhenSeveralNodesPublishIt() {
    Recovery first = new Recovery("a/2", 2_000, "b");
    Recovery second = new Recovery("a/3", 3_000, "b");
    write("a", first.toJson().encode());
    write("a", second.toJson().encode());
    write("b", new Recovery("a/2", 2_005, "b").toJson().encode());
    assertEquals(List.of(first, second), events);
  }

  @Test
  void ignoresRecoveriesFromBeforeItsStart() {
    write("a", new Recovery("a/2", STARTED_AT - 1, "b").toJson().encode());
    assertEquals(List.of(), events);
  }

  @Test
  void ignoresInvalidValues() {
    List.of("x", "[]", "null", "7", "{}", "{\"id\":1}").forEach(json -> write("a", json));
    assertEquals(List.of(), events);
  }
}
