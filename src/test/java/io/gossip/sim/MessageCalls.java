package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.member.Bytes;
import io.gossip.sim.Life.Absence;
import java.util.List;

/**
 * Sends broadcast messages. Each message whose call has succeeded must reach every other member
 * once. Messages have no history, so any cut or pause of the receiver excuses a loss.
 */
final class MessageCalls implements LifecycleWorkload {
  /** The time in which members list each other again after an absence. */
  private static final long RETURN_MILLIS = 10_000;

  private final BroadcastLedger ledger;
  private int number;

  MessageCalls(Simulation sim) {
    this.ledger = new BroadcastLedger(sim);
  }

  @Override
  public void started(Life member) {
    member.peer().messages().handler((origin, payload) -> ledger.delivered(member, payload.text()));
  }

  @Override
  public void call(Life member, Runnable succeeded) {
    SimPeer peer = member.peer();
    String text = "message " + number++;
    Runnable done = ledger.called(member, text, succeeded);
    peer.peer().sendToChannel(peer.now(), Bytes.ofText(text), "", done, peer.effects());
  }

  @Override
  public void settled(List<Life> running) {
    for (Life member : running) {
      assertEquals(
          List.of(),
          ledger.lacking(member, call -> call.owedTo(member) && !excused(call, member)),
          member + " lacks messages");
    }
    ledger.close();
  }

  private static boolean excused(BroadcastLedger.Call call, Life receiver) {
    long from = call.calledAt() - RETURN_MILLIS;
    long until = call.succeededAt() + BroadcastLedger.SPREAD_MILLIS;
    return call.sender().equals(receiver)
        || receiver.was(Absence.PAUSED, from, until)
        || receiver.was(Absence.CUT_OFF, from, until)
        || call.sender().was(Absence.CUT_OFF, from, until);
  }
}
