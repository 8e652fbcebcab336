package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Encoded;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Ping;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the simulated network and clocks do to two peers, each trouble alone. */
class MachineTest {
  private static final long SECOND = 1_000;

  private final List<Byte> numbers = new ArrayList<>();
  private final List<Long> times = new ArrayList<>();

  private static Simulation pair() {
    Simulation sim =
        SimFixture.converged(
            11, ProtocolConfig.lan(), Conditions.uniform(10, 10, 0, 0), 2, 30 * SECOND);
    sim.runFor(5 * SECOND);
    return sim;
  }

  /** Sends numbered messages from one to the other, a pause between them. */
  private void send(Simulation sim, int count, int bytes, long pauseMillis) {
    long start = sim.now();
    sim.peer("peer-1")
        .messages()
        .handler(
            (origin, payload) -> {
              numbers.add(payload.toArray()[0]);
              times.add(sim.now() - start);
            });
    for (int i = 0; i < count; i++) {
      byte[] payload = new byte[bytes];
      payload[0] = (byte) i;
      sim.peer("peer-0").messages().send("peer-1", Bytes.wrap(payload));
      sim.runFor(pauseMillis);
    }
    sim.runFor(10 * SECOND);
  }

  private List<Byte> sorted() {
    return numbers.stream().sorted().toList();
  }

  @Test
  void aQuietLineKeepsTheOrder() {
    send(pair(), 50, 10, 1);
    assertEquals(50, numbers.size());
    assertEquals(sorted(), numbers);
  }

  @Test
  void aLineThatReordersLosesNothing() {
    Simulation sim = pair();
    sim.change(sim.everywhere().withReordering(0.3));
    send(sim, 50, 10, 1);
    assertEquals(50, numbers.stream().distinct().count());
    assertNotEquals(sorted(), numbers);
  }

  /** Each datagram arrives twice; the application hears it once. */
  @Test
  void aLineThatDuplicatesBringsEachDatagramTwice() {
    Simulation sim = pair();
    Map<String, Integer> counts = new HashMap<>();
    sim.watch(
        new Observer() {
          @Override
          public void sent(long now, SimPeer peer, MemberAddress to, List<Encoded> parts) {
            counts.merge("sent", parts.size(), Integer::sum);
          }

          @Override
          public void received(long now, SimPeer peer, GossipMessage message) {
            counts.merge("received", 1, Integer::sum);
          }
        });
    sim.change(Conditions.uniform(10, 10, 0, 1));
    send(sim, 5, 10, 100);
    sim.change(Conditions.uniform(10, 10, 1, 0));
    sim.runFor(50);
    assertTrue(counts.get("sent") > 20, counts.toString());
    assertEquals(2.0, counts.get("received") / (double) counts.get("sent"), 0.1);
    assertEquals(List.of((byte) 0, (byte) 1, (byte) 2, (byte) 3, (byte) 4), numbers);
  }

  @Test
  void aNarrowLineDelaysAndDropsWhatItCannotHold() {
    Simulation sim = pair();
    sim.change(sim.everywhere().withBytesPerSecond(1_000));
    send(sim, 10, 300, 0);
    assertTrue(numbers.size() >= 3 && numbers.size() < 10, numbers.toString());
    assertTrue(times.get(2) - times.get(0) >= 600, times.toString());
  }

  /** A network copies what it carries, not what it has lost before. */
  @Test
  void duplicatesDoNotMakeUpForLosses() {
    Simulation sim = pair();
    int[] counts = new int[2];
    sim.watch(
        new Observer() {
          @Override
          public void sent(long now, SimPeer peer, MemberAddress to, List<Encoded> parts) {
            counts[0]++;
          }

          @Override
          public void bytesIn(long now, SimPeer peer, int bytes) {
            counts[1]++;
          }
        });
    sim.change(Conditions.uniform(10, 10, 0.5, 1).withTcp(Conditions.Tcp.REFUSED));
    send(sim, 1_000, 10, 1);
    assertTrue(counts[0] > 1_000, Arrays.toString(counts));
    assertEquals(1.0, counts[1] / (double) counts[0], 0.1, "half of them, twice");
  }

  /** What one sends over a bad line of its own does not get past another's. */
  @Test
  void aBadLineIsBadWhateverTheOtherEndHas() {
    Simulation sim = pair();
    sim.edge("peer-0", false, sim.everywhere().withLoss(0.01));
    sim.edge("peer-1", true, Conditions.CUT);
    send(sim, 5, 10, 10);
    assertEquals(List.of(), numbers);
    Simulation other = pair();
    other.edge("peer-0", false, other.everywhere().withLoss(0.01));
    send(other, 5, 10, 10);
    assertFalse(numbers.isEmpty(), "its own line alone lets most through");
  }

  /** What is too large for a datagram takes a connection, and as long as its bytes do. */
  @Test
  void connectionsOverANarrowLineTakeTheirTime() {
    Simulation sim = pair();
    sim.change(sim.everywhere().withBytesPerSecond(5_000));
    send(sim, 1, 15_000, 0);
    assertEquals(1, times.size());
    assertTrue(times.get(0) >= 3_000, times.toString());
  }

  /** As after the first: those who were accused meanwhile are heard before a timer judges. */
  @Test
  void afterEachPauseTheSocketsAreReadFirst() {
    Standstill standstill = new Standstill();
    List<String> order = new ArrayList<>();
    for (int pause = 0; pause < 3; pause++) {
      order.clear();
      standstill.begin(pause);
      standstill.timer(() -> order.add("timer"));
      for (int read = 0; read < 40; read++) {
        standstill.read(() -> order.add("read"));
      }
      for (Runnable next = standstill.next(); next != null; next = standstill.next()) {
        next.run();
      }
      assertEquals(41, order.size());
      assertEquals(16, order.indexOf("timer"), "in pause " + pause);
    }
  }

  /** Also what arrives nowhere, over whatever way. */
  @Test
  void theTraceHoldsAllThatIsSent() {
    List<String> traces = new ArrayList<>();
    for (byte content = 1; content <= 2; content++) {
      Simulation sim = pair();
      sim.change(sim.everywhere().withTcp(Conditions.Tcp.HANGS));
      byte[] payload = new byte[5_000];
      Arrays.fill(payload, content);
      sim.peer("peer-0").messages().send("peer-1", Bytes.wrap(payload));
      sim.runFor(SECOND);
      traces.add(sim.trace());
    }
    assertNotEquals(traces.get(0), traces.get(1));
  }

  /** TCP brings everything, but who loses most segments waits for the pauses between the tries. */
  @Test
  void connectionsOverALossyLineTakeAsLongAsTheirSegmentsAreSentAgain() {
    send(pair(), 20, 5_000, 0);
    assertEquals(20, times.size());
    assertTrue(times.get(19) <= 40, "three ways of 10 ms: " + times);
    numbers.clear();
    times.clear();
    Simulation sim = pair();
    sim.change(sim.everywhere().withLoss(0.8));
    send(sim, 20, 5_000, 0);
    assertTrue(times.size() < 20, "some take more than ten seconds: " + times);
    assertTrue(times.get(times.size() / 2) > SECOND, "half of them more than one: " + times);
  }

  /** Who cannot connect cannot join, and joins as soon as it can. */
  @ParameterizedTest
  @EnumSource(
      value = Conditions.Tcp.class,
      names = {"REFUSED", "HANGS", "SILENT"})
  void connectionsThatFailKeepANewcomerOut(Conditions.Tcp tcp) {
    Simulation sim = new Simulation(3, ProtocolConfig.lan(), Conditions.LAN.withTcp(tcp));
    sim.startGroup(2);
    assertEquals(-1, sim.runUntilAgreed(30 * SECOND));
    sim.change(Conditions.LAN);
    assertTrue(sim.runUntilAgreed(120 * SECOND) >= 0, "joined in the end");
  }

  @Test
  void aFastClockMakesAPeerProbeMoreOftenAndASlowOneLess() {
    Simulation sim = SimFixture.converged(5, ProtocolConfig.lan(), Conditions.LAN, 3, 30 * SECOND);
    sim.clockRate("peer-1", 2);
    sim.clockRate("peer-2", 0.5);
    Map<String, Integer> pings = new HashMap<>();
    sim.watch(
        new Observer() {
          @Override
          public void sent(long now, SimPeer peer, MemberAddress to, List<Encoded> parts) {
            for (Encoded part : parts) {
              GossipMessage message = part.message();
              pings.merge(peer.name(), message instanceof Ping ? 1 : 0, Integer::sum);
            }
          }
        });
    long before = sim.peer("peer-1").now();
    sim.runFor(60 * SECOND);
    assertEquals(120 * SECOND, sim.peer("peer-1").now() - before);
    assertTrue(pings.get("peer-1") > 1.6 * pings.get("peer-0"), pings.toString());
    assertTrue(pings.get("peer-2") < 0.6 * pings.get("peer-0"), pings.toString());
  }

  /** A cut takes what is under way with it, and what is sent during it; the rest arrives. */
  @Test
  void whatIsUnderWayWhenTheLineIsCutIsLost() {
    Simulation sim = pair();
    sim.change(Conditions.uniform(100, 100, 0, 0));
    sim.peer("peer-1").messages().handler((origin, payload) -> numbers.add(payload.toArray()[0]));
    for (byte number = 1; number <= 3; number++) {
      sim.peer("peer-0").messages().send("peer-1", Bytes.wrap(new byte[] {number}));
      sim.runFor(60);
      if (number == 2) {
        sim.partition(List.of("peer-1")); // the first has arrived, the second has not
      }
    }
    sim.runFor(200);
    assertEquals(List.of((byte) 1), numbers);
    sim.heal();
    sim.runFor(200);
    assertEquals(List.of((byte) 1), numbers);
  }
}
