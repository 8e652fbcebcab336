package io.gossip.core.peer;

import io.gossip.core.peer.Reachability.Outcome;
import io.gossip.core.protocol.LayerDoor;
import io.gossip.core.protocol.MemberChange;
import io.gossip.core.protocol.MemberRecord;
import io.gossip.member.Evidence;
import io.gossip.member.Evidence.Attempt;
import io.gossip.member.Evidence.Way;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.PartitionNews;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Notices that a good part of the group is lost at once, which is rather the network's fault than
 * theirs, and that at least half of it is back. Who announced a maintenance is not missed.
 *
 * <p>Verdicts come one by one, and on a small side late. So nothing is said on their word alone:
 * when enough members are lost, all others are pinged over TCP at the same time. Who answers is on
 * this side, who is silent on the other, and whoever's port refuses has ended and is on neither.
 *
 * <p>The few on a small side would need minutes to probe all others one by one. So the question is
 * asked as soon as a member does not answer and neither do those who should have tried for us; all
 * who are silent are then suspected at once.
 *
 * <p>The sides are reassessed when a member returns. While none does, a few members of the other
 * side are pinged periodically, because they may all have crashed during the partition.
 */
final class Partitions {
  /** One member alone is no side. */
  private static final int MIN_LOST = 2;

  /** Members that are asked at a time; the rest of a larger group is judged by its state. */
  private static final int MOST_ASKED = 32;

  /** Rounds of questions within the longest suspicion, while it is not clear who is where. */
  private static final int ROUNDS = 4;

  /** Enough for a connection whose first packet is lost. */
  private static final long MOMENT_MILLIS = 1_500;

  /**
   * Longest suspicions between two losses of one partition: a small side doubts itself, and takes
   * its time for each.
   */
  private static final int SUSPICIONS_BETWEEN = 3;

  /** Members of the other side that are pinged in each longest suspicion. */
  private static final int SAMPLED = 4;

  /** Suspects a member that does not answer. */
  interface Suspecting {
    void suspect(long now, String name, Attempt attempt, PeerEffects out);
  }

  private final LayerDoor door;
  private final Reachability reachability;
  private final Responders responders;
  private final Suspecting suspecting;
  private final int percent;

  /** Members declared dead for no known reason, and when; the oldest first. */
  private final Map<String, Long> lost = new LinkedHashMap<>();

  /** No time in {@link #lost} is earlier, which saves a scan for each failure of a large loss. */
  private long earliestLoss = Long.MAX_VALUE;

  private final Map<String, Outcome> answers = new HashMap<>();

  /** Both sides as they were published; empty while there is no partition. */
  private final Set<String> here = new TreeSet<>();

  private final Set<String> there = new TreeSet<>();

  /** Those of the other side that were heard of since. */
  private final Set<String> back = new TreeSet<>();

  /** Those of them that were back already when the last questions were asked. */
  private final Set<String> backBefore = new TreeSet<>();

  private boolean confirming;

  /** Whether members were removed from the other side since it was last published. */
  private boolean shrunk;

  /** When the last questions were asked. */
  private long askedAt = Long.MIN_VALUE;

  private boolean waking;
  private boolean sampling;
  private int sampled;
  private long since;

  /** Members that have been asked and have not answered yet. */
  private int asked;

  /**
   * @param percent of the group that has to be lost at once; 0 for never
   */
  Partitions(
      LayerDoor door,
      Reachability reachability,
      Responders responders,
      int percent,
      Suspecting suspecting) {
    this.reachability = reachability;
    this.responders = responders;
    this.suspecting = suspecting;
    this.door = door;
    this.percent = percent;
  }

  void changed(long now, MemberChange change, PeerEffects out) {
    String name = change.record().name();
    if (percent == 0 || name.equals(door.self())) {
      return;
    }
    if (change.type() == MemberEventType.SUSPECT) {
      suspected(now, change, out);
    } else if (change.type() == MemberEventType.FAILED && change.record().awayUntil() <= now) {
      failed(now, change, out);
    } else if (change.type() == MemberEventType.JOIN || change.type() == MemberEventType.ALIVE) {
      responded(now, name, out);
    } else if (change.type() == MemberEventType.LEAVE || change.type() == MemberEventType.REAP) {
      forget(now, name, out);
    }
  }

  /** It is not the only one that was silent: perhaps many are. */
  private void suspected(long now, MemberChange change, PeerEffects out) {
    long silent =
        change.evidence().attempts().stream()
            .filter(each -> each.way() == Way.INDIRECT && each.outcome() == Evidence.Outcome.SILENT)
            .count();
    boolean rested = askedAt == Long.MIN_VALUE || now - askedAt > door.suspicionMaxMillis();
    if (1 + silent >= MIN_LOST && rested && there.isEmpty()) {
      ask(now, out);
    }
  }

  private void failed(long now, MemberChange change, PeerEffects out) {
    String name = change.record().name();
    back.remove(name);
    if (change.evidence().refused()) {
      forget(now, name, out);
      return;
    }
    expireLosses(now);
    if (there.isEmpty()) {
      dropLossesBefore(responders.respondedAt(name));
    }
    lost.put(name, now);
    earliestLoss = Math.min(earliestLoss, now);
    if (!there.isEmpty()) {
      lookLater(out);
    } else if (asked == 0 && enough(lost.size())) {
      ask(now, out);
    }
  }

  /** The losses of one partition follow each other; how long all of them take does not matter. */
  private void expireLosses(long now) {
    long window = SUSPICIONS_BETWEEN * door.suspicionMaxMillis();
    if (lost.values().stream().allMatch(at -> now - at > window)) {
      lost.clear();
    }
  }

  /** A member that failed while the other side still responded was not lost to the partition. */
  private void dropLossesBefore(long lastResponse) {
    if (earliestLoss < lastResponse) {
      lost.values().removeIf(at -> at < lastResponse);
      earliestLoss = lastResponse;
    }
  }

  private boolean enough(int missing) {
    if (missing < MIN_LOST || 100L * missing < (long) percent * door.present()) {
      return false;
    }
    long gone = lost.keySet().stream().filter(name -> !present(name)).count();
    return 100L * missing >= percent * (door.present() + gone);
  }

  private boolean present(String name) {
    MemberState state = door.state(name);
    return state != null && state.present();
  }

  private void lookLater(PeerEffects out) {
    if (!waking) {
      waking = true;
      out.wakeAfter(door.suspicionMaxMillis() / ROUNDS, new DiagnosisWakeup.SidesDue());
    }
  }

  void woken(long now, PeerEffects out) {
    waking = false;
    if (!there.isEmpty()) {
      ask(now, out);
    }
  }

  private void sampleLater(PeerEffects out) {
    if (!sampling) {
      sampling = true;
      out.wakeAfter(door.suspicionMaxMillis(), new DiagnosisWakeup.SampleDue());
    }
  }

  /** Pings the next few members of the other side. Anything but silence reassesses the sides. */
  void sample(long now, PeerEffects out) {
    sampling = false;
    List<String> names = List.copyOf(there);
    for (int i = 0; i < Math.min(SAMPLED, names.size()); i++) {
      sampled = (sampled + 1) % names.size();
      MemberRecord member = door.member(now, names.get(sampled));
      if (member != null) {
        reachability.ping(member, this::sampled, out);
      }
    }
    if (!names.isEmpty()) {
      sampleLater(out);
    }
  }

  private void sampled(long now, String name, Outcome outcome, PeerEffects out) {
    if (outcome == Outcome.REFUSED) {
      reachability.markCrashed(name);
      crashed(now, name, out);
    } else if (outcome == Outcome.REACHABLE) {
      responded(now, name, out);
    }
  }

  /** The port of a failed member refuses connections, so its host is reachable. */
  void crashed(long now, String name, PeerEffects out) {
    boolean apart = there.contains(name);
    forget(now, name, out);
    if (apart && !there.isEmpty() && there.size() < MIN_LOST) {
      heal(now, out);
    }
  }

  /** Pings those first of whom least is known. */
  private void ask(long now, PeerEffects out) {
    if (asked > 0) {
      return;
    }
    askedAt = now;
    if (there.isEmpty()) {
      expireLosses(now);
    }
    answers.clear();
    backBefore.clear();
    backBefore.addAll(back);
    List<MemberRecord> others = new ArrayList<>(door.members(now));
    others.removeIf(other -> other.name().equals(door.self()) || order(other) < 0);
    others.sort(Comparator.comparingInt(this::order));
    confirming = false;
    ask(others.subList(0, Math.min(MOST_ASKED, others.size())), out);
  }

  private void ask(List<MemberRecord> chosen, PeerEffects out) {
    asked += chosen.size();
    chosen.forEach(other -> reachability.ping(other, this::ended, out));
  }

  private int order(MemberRecord other) {
    if (there.contains(other.name())) {
      // Once the network is back, the rest of the other side matters most.
      return back.isEmpty() && !shrunk ? 3 : 0;
    }
    if (other.state().present()) {
      return other.state() == MemberState.SUSPECT ? 1 : 2;
    }
    return lost.containsKey(other.name()) ? 0 : -1;
  }

  /** A member was heard of otherwise: that counts as much as the answer to one of these. */
  void responded(long now, String name, PeerEffects out) {
    lost.remove(name);
    back(now, name, Outcome.REACHABLE, out);
    returned(now, name, out);
  }

  private void ended(long now, String name, Outcome outcome, PeerEffects out) {
    if (outcome == Outcome.REACHABLE) {
      answers.put(name, outcome);
    } else {
      answers.putIfAbsent(name, outcome);
    }
    oneLess(now, out);
  }

  /** An answer less to wait for; that goes for the moment of those who were silent, too. */
  void oneLess(long now, PeerEffects out) {
    if (--asked == 0 && !confirms(now, out)) {
      judge(now, out);
    }
  }

  /**
   * Silence takes ten seconds to show, an answer none, and the two would tell of different moments:
   * so all are asked once more. Who was silent has a moment to answer; then the network is back.
   */
  private boolean confirms(long now, PeerEffects out) {
    if (confirming || !answers.containsValue(Outcome.UNREACHABLE)) {
      return false;
    }
    confirming = true;
    asked = 1; // the moment
    out.wakeAfter(MOMENT_MILLIS, new DiagnosisWakeup.MomentOver());
    List<MemberRecord> again = new ArrayList<>();
    for (String name : new TreeSet<>(answers.keySet())) {
      MemberRecord member = door.member(now, name);
      if (member != null && answers.get(name) == Outcome.UNREACHABLE) {
        reachability.ping(member, this::back, out);
      } else if (member != null && answers.remove(name, Outcome.REACHABLE)) {
        again.add(member);
      }
    }
    ask(again, out);
    return true;
  }

  /** One that was silent has been asked once more. */
  private void back(long now, String name, Outcome outcome, PeerEffects out) {
    if (asked > 0
        && outcome != Outcome.UNREACHABLE
        && answers.put(name, outcome) == Outcome.UNREACHABLE) {
      confirming = false; // The network may be healing, so the others get another chance.
    }
  }

  private void judge(long now, PeerEffects out) {
    final boolean known = !there.isEmpty();
    Set<String> silent = new TreeSet<>();
    answers.forEach(
        (name, answer) -> {
          if (answer == Outcome.REFUSED) {
            crashed(now, name, out);
            reachability.markCrashed(name);
          } else if (answer == Outcome.REACHABLE) {
            lost.remove(name);
            returned(now, name, out);
          } else if (door.shows(name)) {
            silent.add(name);
          }
        });
    if (!known) {
      dropLossesBefore(silent.stream().mapToLong(responders::respondedAt).max().orElse(0));
      silent.removeIf(name -> !present(name) && !lost.containsKey(name));
    }
    if (answers.size() >= MOST_ASKED && 2 * silent.size() >= answers.size()) {
      // Those that were asked speak for the lost that were not.
      silent.addAll(lost.keySet());
    }
    boolean many = enough(silent.size());
    if (many) {
      // Few may just be slow, and a probe of its own finds out.
      silent.forEach(name -> suspecting.suspect(now, name, silence(now), out));
    }
    if (known ? !there.isEmpty() : many) {
      if (!known) {
        since = lost.values().stream().reduce(askedAt, Math::min);
      }
      tell(now, silent, out);
    }
  }

  private Attempt silence(long now) {
    return new Attempt(askedAt, Way.TCP, "", Evidence.Outcome.SILENT, now - askedAt);
  }

  /** Publishes both sides, unless they were told so already. */
  private void tell(long now, Set<String> silent, PeerEffects out) {
    back.removeAll(silent);
    Set<String> apart = new TreeSet<>(there);
    apart.removeAll(back);
    apart.addAll(silent);
    Set<String> returning = new TreeSet<>(back);
    returning.removeAll(backBefore);
    returning.addAll(apart);
    if (returning.equals(there) && !shrunk) {
      // A partition may just be ending: the few that are back first are no news yet.
      apart.clear();
      apart.addAll(there);
    } else {
      back.clear();
    }

    Set<String> side = new TreeSet<>();
    door.forEachShown(
        (name, state, layerTime) -> {
          if (state.present() && !apart.contains(name)) {
            side.add(name);
          }
        });
    if (!apart.equals(there) || shrunk) {
      shrunk = false;
      there.clear();
      there.addAll(apart);
      here.clear();
      here.addAll(side);
      out.partition(news(now, false));
    }
    if (!back.isEmpty() || there.stream().anyMatch(this::present)) {
      lookLater(out);
    }
    sampleLater(out);
  }

  private void returned(long now, String name, PeerEffects out) {
    if (there.contains(name) && back.add(name)) {
      reassess(now, out);
    }
  }

  private void reassess(long now, PeerEffects out) {
    if (2 * back.size() >= there.size()) {
      heal(now, out);
    } else {
      lookLater(out);
    }
  }

  private PartitionNews news(long now, boolean healed) {
    return new PartitionNews(now, healed, since, List.copyOf(here), List.copyOf(there));
  }

  private void heal(long now, PeerEffects out) {
    out.partition(news(now, true));
    shrunk = false;
    lost.clear();
    here.clear();
    there.clear();
    back.clear();
  }

  /** Who left, has ended, or is given up for good, belongs to neither side. */
  private void forget(long now, String name, PeerEffects out) {
    lost.remove(name);
    here.remove(name);
    back.remove(name);
    if (there.remove(name)) {
      shrunk = true;
      reassess(now, out);
    }
  }

  /** Names on the other side that have not returned, sorted; empty while there is no partition. */
  Set<String> there() {
    Set<String> silent = new TreeSet<>(there);
    silent.removeAll(back);
    return silent;
  }

  /** When the first of them was lost, epoch milliseconds. */
  long since() {
    return since;
  }
}
