package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.serf.UserEvent;
import io.gossip.member.Bytes;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.sim.Life.Absence;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Sends user events. Each event whose call has succeeded must reach every member once. Only a long
 * pause of the receiver or a long cut excuses a loss, and the receiver must then report it.
 */
final class EventCalls implements LifecycleWorkload {
  private static final int BUSY_EVENTS_PER_SECOND = 200;

  /** The manual promises a repair for 20 s, of which a rejoin after a cut takes a part. */
  private static final long REPAIRED_MILLIS = 10_000;

  private final Simulation sim;
  private final BroadcastLedger ledger;
  private final Map<Life, Integer> read = new HashMap<>();
  private final Map<Life, Long> reported = new HashMap<>();
  private final Map<String, Life> lives = new HashMap<>();
  private final Map<String, Life> greetings = new HashMap<>();
  private int number;

  EventCalls(Simulation sim) {
    this.sim = sim;
    this.ledger = new BroadcastLedger(sim);
    sim.watch(
        new Observer() {
          @Override
          public void published(long now, SimPeer peer, MemberEvent event) {
            if (event.type() == MemberEventType.JOIN && !event.member().self()) {
              greet(lives.get(peer.name()), lives.get(event.member().name()));
            }
          }
        });
  }

  /** A member that hears of a join sends an event at once, which the new member must receive. */
  private void greet(Life member, Life joined) {
    if (joined.was(Absence.JOINING, sim.now(), sim.now())
        && !member.was(Absence.JOINING, sim.now(), sim.now())) {
      String text = "greeting " + number++;
      sim.after(
          0,
          () -> {
            if (member.acceptsCalls()) {
              greetings.put(text, joined);
              member.peer().input(() -> send(member, text, () -> {}));
            }
          });
    }
  }

  private boolean owed(BroadcastLedger.Call call, Life receiver) {
    return call.owedTo(receiver) || receiver.equals(greetings.get(call.text()));
  }

  @Override
  public void started(Life member) {
    read.put(member, member.peer().heard().size());
    reported.put(member, 0L);
    lives.put(member.name(), member);
  }

  @Override
  public void call(Life member, Runnable succeeded) {
    send(member, "event " + number++, () -> {});
    // Members that are called at the same instant send equal events.
    send(member, "equal " + sim.now(), succeeded);
  }

  @Override
  public void load(Life member) {
    for (int i = 0; i < BUSY_EVENTS_PER_SECOND; i++) {
      send(member, "load " + number++, () -> {});
    }
  }

  private void send(Life member, String text, Runnable succeeded) {
    SimPeer peer = member.peer();
    Runnable done = ledger.called(member, text, succeeded);
    peer.peer()
        .serf()
        .event(peer.now(), "evict", Bytes.ofText(text), false, sent -> done.run(), peer.effects());
  }

  @Override
  public void settled(List<Life> running) {
    for (Life member : running) {
      List<UserEvent> heard = member.peer().heard();
      heard
          .subList(read.put(member, heard.size()), heard.size())
          .forEach(event -> ledger.delivered(member, event.payload().text()));
      assertEquals(
          List.of(),
          ledger.lacking(member, call -> owed(call, member) && !excused(call, member)),
          member + " lacks events");
      int lost = ledger.lacking(member, call -> owed(call, member)).size();
      int most = ledger.lacking(member, call -> call.calledAt() >= member.startedAt()).size();
      long total = member.peer().peer().missedEvents();
      long missed = total - reported.put(member, total);
      assertTrue(lost == 0 || missed > 0, member + " lacks " + lost + " events, and reports none");
      assertTrue(missed <= most, member + " lacks " + most + " events, and reports " + missed);
    }
    ledger.close();
  }

  private static boolean excused(BroadcastLedger.Call call, Life receiver) {
    long from = call.calledAt() - REPAIRED_MILLIS;
    long until = call.succeededAt() + REPAIRED_MILLIS;
    return !call.sender().equals(receiver)
        && (receiver.longest(Absence.PAUSED, call.calledAt(), until) > REPAIRED_MILLIS
            || receiver.longest(Absence.CUT_OFF, from, until) > REPAIRED_MILLIS
            || call.sender().longest(Absence.CUT_OFF, from, until) > REPAIRED_MILLIS);
  }
}
