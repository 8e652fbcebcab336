package io.gossip.sim.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.core.protocol.ProtocolConfig;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Rapid's faults in a small group: the faulty take no more others with them than by memberlist's
 * rules and are back at once when their lines are good again, however often they came and went.
 * {@code -Dpeers=N -Dfaulty=N -Dseconds=N -Dseeds=N} try other sizes.
 */
@LongSimulation
class RapidTest {
  private static final int PEERS = Integer.getInteger("peers", 40);
  private static final int FAULTY = Integer.getInteger("faulty", 2);
  private static final int SECONDS = Integer.getInteger("seconds", 140);
  private static final int SEEDS = Integer.getInteger("seeds", 3);

  /** A ping, a refutation and the time until all know. */
  private static final int BACK_SECONDS = 10;

  @Test
  void whoHearsNobodyEveryTwentySecondsTakesFewWithItAndIsBackAtOnce() {
    harmless(views -> views.flipFlop(20_000));
  }

  @Test
  void whoHearsOneOfFiveTakesFewWithItAndIsBackAtOnce() {
    harmless(views -> views.lose(true, 0.8));
  }

  @Test
  void whoIsHeardOneTimeOfFiveTakesFewWithItAndIsBackAtOnce() {
    harmless(views -> views.lose(false, 0.8));
  }

  /** The measure measures: the faults do make members come and go. */
  @Test
  void aLineThatComesAndGoesIsSeen() {
    for (ProtocolConfig rules :
        new ProtocolConfig[] {ProtocolConfig.lan(), ProtocolConfig.lan().memberlistRules()}) {
      Views views = new Views(1, PEERS, FAULTY, rules);
      views.flipFlop(20_000);
      views.run(SECONDS);
      assertTrue(views.mostDepartures() > 1, "departures " + views.mostDepartures());
    }
  }

  private static void harmless(Consumer<Views> fault) {
    int others = 0;
    int byMemberlist = 0;
    for (int seed = 1; seed <= SEEDS; seed++) {
      Views theirs = new Views(seed, PEERS, FAULTY, ProtocolConfig.lan().memberlistRules());
      fault.accept(theirs);
      theirs.run(SECONDS);
      byMemberlist += theirs.wronglyLeft();
      Views ours = new Views(seed, PEERS, FAULTY, ProtocolConfig.lan());
      fault.accept(ours);
      ours.run(SECONDS);
      others += ours.wronglyLeft();
      ours.mend();
      ours.run(BACK_SECONDS);
      int[] back = ours.rangeAt(ours.seconds() - 1);
      assertEquals(PEERS, back[0], "seed " + seed + ", back after the end of it");
    }
    String what = "others that left: " + others + ", by memberlist's rules " + byMemberlist;
    System.out.println(what);
    assertTrue(others <= byMemberlist, what);
  }
}
