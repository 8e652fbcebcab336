package io.gossip.services.keyed;

import static io.gossip.services.keyed.ScriptedCluster.PLAIN;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.services.keyed.ScriptedCluster.Call;
import org.junit.jupiter.api.Test;

class AnnouncementsTest {
  private final ScriptedCluster cluster = new ScriptedCluster();

  @Test
  void aNewClientFindsAServerWhoseStateKeyWasDeleted() {
    cluster.start("a", PLAIN).deleteAnnouncement();
    cluster.run(5_000);

    Call call = cluster.start("client", null).request("k");
    cluster.run(1_000);
    assertEquals("a", call.outcome());
  }
}
