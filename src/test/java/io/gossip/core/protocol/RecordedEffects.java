package io.gossip.core.protocol;

import io.gossip.core.message.Encoded;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Notice;
import io.gossip.core.message.Repair;
import io.gossip.core.message.Watch;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Remembers what the core asked for, in order. */
public final class RecordedEffects implements Effects {
  public record Packet(MemberAddress to, List<Encoded> parts, boolean checksummed) {
    public <M extends GossipMessage> M first(Class<M> kind) {
      return parts.stream()
          .map(Encoded::message)
          .filter(kind::isInstance)
          .map(kind::cast)
          .findFirst()
          .orElse(null);
    }
  }

  public record Stream(long token, MemberAddress to, GossipMessage request) {}

  public record Delay(long millis, Wakeup wakeup) {}

  public final List<Packet> packets = new ArrayList<>();
  public final List<Stream> streams = new ArrayList<>();
  public final List<GossipMessage> replies = new ArrayList<>();
  public final List<Stream> watches = new ArrayList<>();
  public final List<Long> kept = new ArrayList<>();
  public final List<Long> closed = new ArrayList<>();
  public final List<Delay> wakeups = new ArrayList<>();

  /** The last review of watch streams that was asked for; stays when the rest is cleared. */
  Wakeup.WatchDue review;

  public final List<MemberChange> changes = new ArrayList<>();
  public final List<String> conflicts = new ArrayList<>();
  public final List<MemberAddress> nameOwners = new ArrayList<>();
  public final List<Refusal> refusals = new ArrayList<>();
  public final List<String> mismatches = new ArrayList<>();
  public final List<String> resolves = new ArrayList<>();
  public final List<String> joinProblems = new ArrayList<>();
  int leavesEnded;

  @Override
  public void sendPacket(MemberAddress to, List<Encoded> parts, boolean checksummed) {
    packets.add(new Packet(to, parts, checksummed));
  }

  @Override
  public void openStream(long token, MemberAddress to, GossipMessage request) {
    streams.add(new Stream(token, to, request));
  }

  @Override
  public void reply(long token, GossipMessage answer) {
    replies.add(answer);
  }

  @Override
  public void closeStream(long token) {
    closed.add(token);
  }

  @Override
  public void openWatch(long token, MemberAddress to, Watch hello) {
    watches.add(new Stream(token, to, hello));
  }

  @Override
  public void closeWatch(long token) {
    closed.add(token);
  }

  @Override
  public void keepStream(long token, Watch answer) {
    kept.add(token);
  }

  @Override
  public void wakeAfter(long millis, Wakeup wakeup) {
    wakeups.add(new Delay(millis, wakeup));
    if (wakeup instanceof Wakeup.WatchDue due) {
      review = due;
    }
  }

  @Override
  public void resolve(String seed) {
    resolves.add(seed);
  }

  /** Messages of users. */
  public final List<Bytes> delivered = new ArrayList<>();

  @Override
  public void deliver(MemberAddress from, Bytes payload) {
    delivered.add(payload);
  }

  public final List<Repair> repairs = new ArrayList<>();

  @Override
  public void repaired(MemberAddress from, Repair repair) {
    repairs.add(repair);
  }

  public final List<Notice> notices = new ArrayList<>();

  @Override
  public void noticed(MemberAddress from, Notice notice) {
    notices.add(notice);
  }

  public final List<Long> greeted = new ArrayList<>();

  @Override
  public void greeted(long seqNo) {
    greeted.add(seqNo);
  }

  @Override
  public void layerState(Bytes state) {}

  /** Round trips in milliseconds, by member. */
  public final Map<String, Double> measured = new HashMap<>();

  @Override
  public void measured(String member, double rttMillis, Bytes payload) {
    measured.put(member, rttMillis);
  }

  /** Where members have seen us that know nobody there. */
  public final List<MemberAddress> mirrored = new ArrayList<>();

  @Override
  public void mirrored(String member, MemberAddress seen) {
    mirrored.add(seen);
  }

  /** Probes that went unanswered: at first, then for good. */
  public final int[] unanswered = new int[2];

  @Override
  public void unanswered(boolean byAll) {
    unanswered[byAll ? 1 : 0]++;
  }

  /** Where somebody has taken us into a group. */
  public final List<MemberAddress> joinedBy = new ArrayList<>();

  @Override
  public void joined(MemberAddress by) {
    joinedBy.add(by);
  }

  public final List<MemberAddress> rivals = new ArrayList<>();

  @Override
  public void rivalAnswered(MemberAddress rival) {
    rivals.add(rival);
  }

  @Override
  public void nameTaken(MemberAddress owner) {
    nameOwners.add(owner);
  }

  @Override
  public void changed(MemberChange change) {
    changes.add(change);
  }

  @Override
  public void joinEnded(long token, MemberAddress address, String problem) {
    joinProblems.add(problem);
  }

  @Override
  public void leaveEnded() {
    leavesEnded++;
  }

  @Override
  public void conflicted(String name, MemberAddress known, MemberAddress claimed) {
    conflicts.add(name);
  }

  @Override
  public void incompatible(Refusal reason, MemberAddress from, String problem) {
    mismatches.add(reason.text() + ": " + problem);
  }

  @Override
  public void refused(Refusal reason, MemberAddress from) {
    refusals.add(reason);
  }

  /** The first delay asked for with this kind of wakeup. */
  public <W extends Wakeup> W wakeup(Class<W> kind) {
    return wakeups.stream()
        .map(Delay::wakeup)
        .filter(kind::isInstance)
        .map(kind::cast)
        .findFirst()
        .orElse(null);
  }

  public void clear() {
    packets.clear();
    streams.clear();
    replies.clear();
    wakeups.clear();
    changes.clear();
    refusals.clear();
    conflicts.clear();
  }
}
