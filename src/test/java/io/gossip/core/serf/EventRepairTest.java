package io.gossip.core.serf;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.Dead;
import io.gossip.core.message.Origin;
import io.gossip.core.protocol.Identity;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.Swim;
import io.gossip.core.wire.MessageCodec;
import io.gossip.core.wire.SerfCodec;
import io.gossip.core.wire.SerfTags;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A peer sends its events to members whose digests differ. */
class EventRepairTest {
  private static final Bytes VERSIONS = Bytes.ofHex("010502020505");
  private static final int MANY = 1_100;

  private final SerfCodec codec = new SerfCodec();
  private final Swim swim =
      new Swim(
          "self", VERSIONS, ProtocolConfig.lan(), List.of(), new Random(1), new MessageCodec());
  private final Serf serf =
      new Serf(
          swim.door(), SerfConfig.defaults(200), codec, new SerfTags(), Keys.NONE, new Random(1));

  /** The addresses to which a stream was opened. */
  private final List<MemberAddress> told = new ArrayList<>();

  private final SerfEffects out =
      (SerfEffects)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {SerfEffects.class},
              (proxy, method, arguments) -> {
                if (method.getName().equals("openStream")) {
                  told.add((MemberAddress) arguments[1]);
                }
                return null;
              });
  private long now = 1_000_000;

  private static Identity member(int number) {
    MemberAddress address =
        MemberAddress.parse("10.0." + number / 200 + "." + (1 + number % 200) + ":7946");
    return new Identity("n" + number, address, Bytes.EMPTY, VERSIONS);
  }

  private void differs(int number) {
    serf.measured("n" + number, 1, codec.encode(Vivaldi.fresh(), 77));
  }

  private void look() {
    now += 5_000;
    serf.woken(now, new SerfWakeup.EventsDue(), out);
  }

  /** Under churn, many departed members accumulate. */
  @Test
  void departedMembersDoNotBlockTheRepair() {
    swim.under(serf);
    List<Identity> group = new ArrayList<>();
    for (int i = 0; i < MANY; i++) {
      group.add(member(i));
    }
    MemberAddress own = MemberAddress.parse("10.1.0.1:7946");
    swim.startAmong(now, new Identity("self", own, Bytes.EMPTY, VERSIONS), group, out);
    serf.offerEvent(now, serf.draftEvent("deploy", Bytes.EMPTY, false), _ -> {}, out);
    look();
    for (int i = 0; i < MANY - 1; i++) {
      differs(i);
      Dead leave = new Dead(1, "n" + i, "n" + i, Announcement.NONE);
      swim.received(now, new Origin(member(i).address(), 100), leave, out);
    }
    look();
    told.clear();
    differs(MANY - 1);
    look();
    assertEquals(List.of(member(MANY - 1).address()), told);
  }
}
