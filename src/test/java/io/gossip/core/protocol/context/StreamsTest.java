package io.gossip.core.protocol.context;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gossip.core.message.PushPull;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.context.Streams.Purpose;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StreamsTest {
  private static final PushPull REQUEST = PushPull.about("a");
  private final Streams streams = new Streams();
  private final RecordedEffects out = new RecordedEffects();

  @ParameterizedTest
  @CsvSource({
    "JOIN, true, true, false",
    "REJOIN, true, true, false",
    "PUSH_PULL, true, false, false",
    "NAME_LOOK, false, true, false",
    "TCP_PING, false, false, true",
    "RECHECK, false, false, true"
  })
  void anOpenStreamCountsAccordingToItsPurpose(
      Purpose purpose, boolean exchange, boolean join, boolean ping) {
    streams.open(purpose, Fixture.FIRST, REQUEST, out);
    assertEquals(exchange, streams.exchanging(Fixture.FIRST));
    assertFalse(streams.exchanging(Fixture.SECOND));
    assertEquals(join ? List.of(Fixture.FIRST) : List.of(), streams.dialed().toList());
    assertEquals(ping, purpose.pings());
  }

  @Test
  void tokensAreNeverReused() {
    List<Long> tokens =
        List.of(
            streams.next(),
            streams.oneWay(Fixture.FIRST, REQUEST, out),
            streams.open(Purpose.JOIN, Fixture.FIRST, REQUEST, out));
    assertEquals(3, Set.copyOf(tokens).size());
  }
}
