package io.gossip.core.protocol.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Encoded;
import io.gossip.core.message.Suspect;
import io.gossip.core.protocol.table.RumourId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How long and how many updates are kept and offered for repair. */
class UpdateRetentionTest {
  private final Rumours updates = new Rumours(true);
  private final BroadcastQueue queue = new BroadcastQueue();

  private static Encoded update(int number) {
    return new Encoded(new Suspect(number, "member", "accuser"), new byte[1]);
  }

  private Heard add(long now, int number) {
    return updates.tell(now, queue, "key" + number, update(number));
  }

  private boolean offers(long now) {
    return updates.any(now, heard -> heard.worthOffering(4));
  }

  private int receiveObsolete(long now, int number) {
    assertFalse(updates.pass(now, update(number), () -> {}));
    return RumourId.of(update(number).message());
  }

  @Test
  void anUpdateIsKeptForThirtySeconds() {
    Heard heard = add(1_000, 1);
    assertTrue(offers(31_000));
    assertTrue(updates.known(31_000, heard.id));
    assertFalse(offers(31_001));
    assertFalse(updates.known(31_001, heard.id));
  }

  @Test
  void expiryKeepsAnObsoleteUpdateKnownForFiveSeconds() {
    int id = receiveObsolete(1_000, 1);
    receiveObsolete(6_000, 2);
    assertFalse(offers(6_000));
    assertTrue(updates.known(6_000, id));
  }

  @Test
  void theLatest1024ObsoleteUpdatesAreKnown() {
    int first = receiveObsolete(0, 1);
    for (int i = 2; i <= 1_024; i++) {
      receiveObsolete(0, i);
    }
    assertTrue(updates.known(0, first));
    receiveObsolete(0, 1_025);
    assertFalse(updates.known(0, first));
  }

  @Test
  void duplicatesEndTheOffersUntilAMemberMissesTheUpdate() {
    Heard heard = add(0, 1);
    updates.echo(update(1).message());
    assertTrue(offers(0));
    updates.echo(update(1).message());
    assertFalse(offers(0));
    updates.missed(heard);
    for (int i = 0; i < 6; i++) {
      assertTrue(offers(0));
      heard.countOffer();
    }
    assertFalse(offers(0));
  }

  @Test
  void aReplacedUpdateIsNotOffered() {
    updates.tellLatest(0, queue, "member", update(1));
    updates.tellLatest(0, queue, "member", update(2));
    assertFalse(updates.get(RumourId.of(update(1).message())).worthOffering(4));
  }

  @Test
  void aBurstPushes1024UpdatesAndKeepsTheLatestOnOffer() {
    List<Heard> burst = new ArrayList<>();
    for (int i = 0; i < 4_100; i++) {
      burst.add(add(0, i));
    }
    assertEquals(1_024, updates.takeFresh(any -> true).size());
    assertTrue(updates.any(0, burst.get(4_000)::equals));
  }

  @Test
  void onlyTheReceivedMessageIsForwardedInItsOriginalEncoding() {
    Encoded received = update(1);
    List<Encoded> found = new ArrayList<>();
    updates.pass(
        0,
        received,
        () -> {
          found.add(updates.passed(received.message()));
          found.add(updates.passed(update(2).message()));
        });
    assertSame(received, found.get(0));
    assertNull(found.get(1));
  }
}
