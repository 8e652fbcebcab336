package io.gossip.core.protocol;

import static io.gossip.core.protocol.Fixture.FIRST;
import static io.gossip.core.protocol.Fixture.OWN;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Origin;
import io.gossip.core.message.Ping;
import io.gossip.member.Bytes;
import java.util.List;
import java.util.Random;

/** Drives a {@link Swim} through its public inputs, with a fake clock. */
public final class SwimDriver {
  public final RecordedEffects out = new RecordedEffects();
  public final Swim swim =
      new Swim(
          "self",
          Fixture.PLAIN,
          ProtocolConfig.lan(),
          List.of("seed"),
          new Random(3),
          Fixture.ENCODER);
  public long now = 1_000_000;

  public void start() {
    swim.start(now, OWN, Bytes.EMPTY, 1, out);
  }

  /** Starts in a settled cluster with one other member, "peer" at {@link Fixture#FIRST}. */
  public void startWithPeer() {
    Identity own = new Identity("self", OWN, Bytes.EMPTY, Fixture.PLAIN);
    swim.startAmong(
        now, own, List.of(own, new Identity("peer", FIRST, Bytes.EMPTY, Fixture.PLAIN)), out);
  }

  /** Fires the latest timer of a kind after its delay. Fails if none was requested. */
  public void fire(Class<? extends Wakeup> kind) {
    RecordedEffects.Delay timer =
        out.wakeups.stream()
            .filter(each -> kind.isInstance(each.wakeup()))
            .reduce((earlier, later) -> later)
            .orElseThrow(() -> new AssertionError("no " + kind.getSimpleName()));
    out.wakeups.removeIf(each -> kind.isInstance(each.wakeup()));
    now += timer.millis();
    swim.woken(now, timer.wakeup(), out);
  }

  public void receive(GossipMessage message) {
    swim.received(now, new Origin(FIRST, 100), message, out);
  }

  public RecordedEffects.Stream lastStream() {
    return out.streams.get(out.streams.size() - 1);
  }

  public void respond(GossipMessage response) {
    swim.streamAnswered(now, lastStream().token(), response, out);
  }

  /** Acknowledges the ping in the latest packet. */
  public void ack(Announcement announcement) {
    Ping ping = out.packets.get(out.packets.size() - 1).first(Ping.class);
    receive(new Ack(ping.seqNo(), Bytes.NIL, announcement));
  }
}
