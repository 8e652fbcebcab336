package io.gossip.core.protocol.detection;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.Announcement.RefusalAsked;
import io.gossip.core.message.Encoded;
import io.gossip.core.message.IndirectPing;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Source;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.context.OwnWord;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.table.Entry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The members that one crash confirmation asks whether they still reach the target. Many are sent a
 * standard indirect ping, which every implementation relays. A few of them are witnesses, whose
 * response is required: a stalled member that reaches the target must not be outvoted by those that
 * a firewall rejects.
 */
final class Witnesses {
  /** Members whose response is awaited. In a cluster of up to ten, these are all the others. */
  private static final int WITNESSES = 8;

  /** Members that relay a ping. If a tenth can reach the target, 99.9% of samples include one. */
  private static final int RELAYS = 64;

  /** A member that has not yet reported that the target is unreachable. */
  static final class Witness {
    final String name;
    final long questionSeqNo;
    final long relaySeqNo;

    /** Whether it checks the port itself. Otherwise its nack is its response. */
    boolean checksPort;

    Witness(String name, long questionSeqNo, long relaySeqNo, boolean checksPort) {
      this.name = name;
      this.questionSeqNo = questionSeqNo;
      this.relaySeqNo = relaySeqNo;
      this.checksPort = checksPort;
    }
  }

  private final SwimContext context;
  private final RefusalAsked question;
  private final List<Witness> pending = new ArrayList<>();
  private final List<Long> relaySeqNos = new ArrayList<>();

  /** Selects the members and asks them. */
  Witnesses(SwimContext context, Entry target, Effects out) {
    this.context = context;
    this.question = new RefusalAsked(target.name(), target.incarnation());
    Source source = new Source(context.self().address(), context.self().name);
    long shared = context.nextSeqNo();
    relaySeqNos.add(shared);
    for (Entry other : select(context, target)) {
      boolean witness = pending.size() < WITNESSES && (other.ours() || other.sendsNacks());
      long seqNo = witness ? context.nextSeqNo() : shared;
      List<Encoded> parts = new ArrayList<>(2);
      if (witness) {
        Witness asked = new Witness(other.name(), context.nextSeqNo(), seqNo, other.ours());
        pending.add(asked);
        relaySeqNos.add(seqNo);
        if (asked.checksPort) {
          parts.add(question(asked, other));
        }
      }
      IndirectPing relay =
          new IndirectPing(seqNo, target.address(), target.name(), witness, source);
      parts.add(context.encoder().encode(relay));
      out.sendPacket(other.address(), parts, false);
    }
  }

  /**
   * The peers that monitor the target come first, because they know its port and can confirm the
   * crash. The rest is a random sample.
   */
  private static List<Entry> select(SwimContext context, Entry target) {
    List<Entry> others = new ArrayList<>();
    for (Entry entry : context.members().ring()) {
      if (entry != target && entry != context.self().entry() && entry.present()) {
        others.add(entry);
      }
    }
    Set<Entry> selected =
        new LinkedHashSet<>(Ring.predecessors(context, target, Inquests.WATCHERS));
    for (int i = 0; i < others.size() && selected.size() < RELAYS; i++) {
      Collections.swap(others, i, i + context.random().nextInt(others.size() - i));
      selected.add(others.get(i));
    }
    return List.copyOf(selected);
  }

  private Encoded question(Witness witness, Entry member) {
    Source source = OwnWord.source(context, member);
    return context
        .encoder()
        .encode(new Ping(witness.questionSeqNo, witness.name, source, Announcement.of(question)));
  }

  /** The sequence numbers of the indirect pings. An ack with one of them came from the target. */
  List<Long> relaySeqNos() {
    return relaySeqNos;
  }

  /** The witness that was asked to check the port with this sequence number, if still pending. */
  @Nullable Witness asked(long seqNo) {
    return pending.stream().filter(each -> each.questionSeqNo == seqNo).findAny().orElse(null);
  }

  void responded(Witness witness) {
    pending.remove(witness);
  }

  /** Returns whether the nack was a witness's response. */
  boolean nacked(long seqNo) {
    return pending.removeIf(each -> each.relaySeqNo == seqNo && !each.checksPort);
  }

  /** The witnesses that are still members and have not responded. */
  List<Entry> pending() {
    List<Entry> members = new ArrayList<>();
    for (Witness witness : pending) {
      Entry member = context.members().get(witness.name);
      if (member != null && member.present()) {
        members.add(member);
      }
    }
    return members;
  }

  /** Repeats the questions that have no response, in case a datagram was lost. */
  void askAgain(Effects out) {
    for (Witness witness : pending) {
      Entry member = context.members().get(witness.name);
      if (witness.checksPort && member != null && member.present()) {
        out.sendPacket(member.address(), List.of(question(witness, member)), false);
      }
    }
  }
}
