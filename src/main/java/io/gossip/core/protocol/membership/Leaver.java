package io.gossip.core.protocol.membership;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.Dead;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Signature;
import io.gossip.core.message.Source;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.context.OwnWord;
import io.gossip.core.protocol.context.Packer;
import io.gossip.core.protocol.context.Streams;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.table.Entry;
import io.gossip.core.protocol.table.Self;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Leaves with a word (memberlist §14): others then know that nothing is wrong. Beyond memberlist
 * some are told directly, with a ping whose ack says that they have heard it.
 */
public final class Leaver {
  private final SwimContext core;
  private final DeadRule deadRule;
  private final Streams streams;
  private final Packer packer;

  /** Whether accepted events or messages are still queued. They would end with the process. */
  private BooleanSupplier sending = () -> false;

  private final Map<Long, String> asked = new HashMap<>();
  private final Set<String> heard = new HashSet<>();
  private boolean waiting;

  /** Of this run's leaves; the time of an earlier one may still run. */
  private long number;

  public Leaver(SwimContext core, DeadRule deadRule, Streams streams, Packer packer) {
    this.core = core;
    this.deadRule = deadRule;
    this.streams = streams;
    this.packer = packer;
  }

  /** Keeps a leave from ending, until its timeout, while broadcasts are unsent. */
  public void waitWhile(BooleanSupplier unsent) {
    sending = unsent;
  }

  public void start(long now, Effects out) {
    Self self = core.self();
    if (self.leaving()) {
      return;
    }
    self.leaving(true);
    core.queue().remove(self.address().toString());
    Dead claim = claim();
    deadRule.apply(now, claim, null, out);
    waiting = true;
    asked.clear();
    heard.clear();
    out.wakeAfter(core.config().memory().leaveMillis(), new Wakeup.LeaveOver(++number));
    unheard(now, out);
    endIfSpread(out);
  }

  private Dead claim() {
    Self self = core.self();
    Signature by = core.signatures().parting(core, self.entry());
    Announcement said = by.missing() ? Announcement.NONE : Announcement.of(by);
    return new Dead(self.entry().incarnation(), self.name, self.name, said);
  }

  /** Tells as many as have not confirmed yet, others each time. */
  public void unheard(long now, Effects out) {
    int missing = core.config().operations().leaveAcks() - heard.size();
    if (!waiting || missing <= 0) {
      return;
    }
    List<Entry> told =
        core.members()
            .pickAtLeastOne(
                missing,
                entry ->
                    entry != core.self().entry()
                        && entry.present()
                        && !heard.contains(entry.name()));
    for (Entry entry : told) {
      long seqNo = core.nextSeqNo();
      asked.put(seqNo, entry.name());
      Source source = OwnWord.source(core, entry);
      Ping ping = new Ping(seqNo, entry.name(), source, Announcement.PLAIN);
      packer.sendAlone(List.of(claim(), ping), entry, out);
    }
    if (!told.isEmpty()) {
      out.wakeAfter(core.config().gossip().intervalMillis(), new Wakeup.LeaveUnheard());
    }
  }

  /** True if the ack confirms our leave. */
  public boolean acked(long seqNo, Effects out) {
    String name = asked.remove(seqNo);
    if (name == null) {
      return false;
    }
    heard.add(name);
    endIfSpread(out);
    return true;
  }

  /** Called after every input: the leave ends as soon as it was sent often enough, and heard. */
  public void endIfSpread(Effects out) {
    if (!waiting) {
      return;
    }
    boolean said = !core.queue().holds(core.self().name);
    int wanted = Math.min(core.config().operations().leaveAcks(), core.others());
    if ((said && heard.size() >= wanted && !sending.getAsBoolean()) || !accompanied()) {
      end(out);
    }
  }

  /** Whether somebody is there to be told: a group that is just taking us in counts too. */
  public boolean accompanied() {
    return core.others() > 0 || streams.joining();
  }

  /** A leave has had its time, whoever has heard of it. */
  public void over(long leave, Effects out) {
    if (waiting && leave == number) {
      end(out);
    }
  }

  public void cancel() {
    waiting = false;
  }

  private void end(Effects out) {
    waiting = false;
    out.leaveEnded();
  }
}
