package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.LongSimulation;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.queue.Lanes;
import io.gossip.member.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@LongSimulation
class BroadcastBurstTest {
  @ParameterizedTest
  @CsvSource({"3,20", "3,1200", "12,20", "12,1200", "40,20"})
  void everyMemberReceivesTheLargestAcceptedBurstOnce(int members, int bytes) {
    Simulation sim = new Simulation(1, ProtocolConfig.lan(), Conditions.LAN);
    sim.withoutHistory();
    sim.startGroup(members);
    sim.runFor(10_000);
    List<List<Bytes>> received = new ArrayList<>();
    for (int i = 1; i < members; i++) {
      List<Bytes> own = new ArrayList<>();
      received.add(own);
      sim.peer("peer-" + i).messages().handler((origin, payload) -> own.add(payload));
    }

    for (int i = 0; i < Lanes.MAX_DEPTH; i++) {
      Bytes payload = Bytes.wrap(ByteBuffer.allocate(bytes).putInt(i).array());
      sim.peer("peer-0").messages().toChannel("", payload);
    }
    sim.runFor(60_000);

    for (List<Bytes> own : received) {
      assertEquals(Lanes.MAX_DEPTH, own.size());
      assertEquals(Lanes.MAX_DEPTH, own.stream().distinct().count());
    }
  }
}
