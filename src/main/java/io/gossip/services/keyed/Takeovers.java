package io.gossip.services.keyed;

import io.gossip.services.MinorityWait;
import io.gossip.services.MinorityWait.Answers;
import io.gossip.services.keyed.KeyedMessage.Superseded;
import io.gossip.services.keyed.KeyedMessage.Taken;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rules for the keys of servers that have failed but may still run: when this endpoint may load
 * them, what it tells such a server on its return, and when it must not save its own. A {@link
 * MinorityWait} keeps the time.
 *
 * <p>An application does not save a superseded instance. A returning server is therefore told which
 * keys were taken, so that a false failure costs it no others. If the list may be incomplete, it
 * drops the others only if it was absent: paused, or in a lasting minority.
 */
final class Takeovers {
  /** Beyond this, a server's list of taken keys is given up. */
  static final int MAX_TAKEN_KEYS = 10_000;

  /** The limit of all lists together, because most departed endpoints never return. */
  private static final int MAX_LISTED_KEYS = 10 * MAX_TAKEN_KEYS;

  /** Failures this close together are one incident, in which neither served the other's keys. */
  private static final long SAME_INCIDENT_MILLIS = 3_000;

  /**
   * How long a server that stops still holds its saves. That suffices to learn of a takeover after
   * a pause, and leaves most of a grace period of 30 s to the store.
   */
  static final long STOP_MILLIS = 5_000;

  /** A shorter hold is the normal wait for an answer. */
  private static final long REPORT_MILLIS = 2_000;

  private static final long NEVER = Long.MAX_VALUE;

  private final Peers peers;
  private final MinorityWait wait;

  /** The last time at which most servers had answered. */
  private long confirmedAt = Long.MIN_VALUE;

  /** The last time at which this server was paused, or in a lasting minority. */
  private long absentAt = Long.MIN_VALUE;

  private long outnumberedSince = NEVER;
  private boolean confirmationWanted;
  private long heldSince = NEVER;
  private long lastHeld = Long.MIN_VALUE;
  private long stoppingSince = NEVER;

  Takeovers(Peers peers, MinorityWait wait) {
    this.peers = peers;
    this.wait = wait;
    wait.watch(this::poll);
  }

  private Answers poll(long now, long since) {
    for (Peer peer : peers.others()) {
      if (peer.status.phase() != Phase.IDLE && peer.acceptedAt < since) {
        peers.probe(peer);
      }
    }
    if (!most(peer -> peer.answeredSince(since))) {
      return Answers.FEW;
    }
    confirmedAt = now;
    return peers.answeredSince(since) ? Answers.ALL : Answers.MOST;
  }

  /** Whether this server and those that match are the majority of the live servers. */
  private boolean most(Predicate<Peer> onThisSide) {
    int lead = 1;
    for (Peer peer : peers.others()) {
      if (peer.participates()) {
        lead += onThisSide.test(peer) ? 1 : -1;
      }
    }
    return lead > 0 || (lead == 0 && wait.isMajority(side(onThisSide)));
  }

  private NavigableSet<String> side(Predicate<Peer> onThisSide) {
    return Stream.concat(Stream.of(peers.self), peers.others().stream().filter(onThisSide))
        .map(peer -> peer.status.member())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  void setStopping(long now, boolean stopping) {
    stoppingSince = stopping ? Math.min(stoppingSince, now) : NEVER;
  }

  /**
   * Whether timers and releases must wait, because they could save over the data of a newer
   * instance on a silent server. A member that only sends has none.
   */
  boolean holdsSaves(long now) {
    boolean holds = stoppingSince > now - STOP_MILLIS && mayBeReplaced(now);
    heldSince = holds ? Math.min(heldSince, now) : NEVER;
    lastHeld = savesHeld(now) ? now : lastHeld;
    return holds;
  }

  /** Whether a server that does not answer may have loaded keys of this one. */
  boolean mayBeReplaced(long now) {
    return wait.lacksAnswers(now) || anyAwaited();
  }

  /** The last time at which {@link #savesHeld} was true. */
  long lastHeld() {
    return lastHeld;
  }

  /** Whether saves have been held for long enough to tell the operator. */
  boolean savesHeld(long now) {
    return heldSince <= now - REPORT_MILLIS;
  }

  /** Whether this endpoint leaves keys to a server that may be in the majority. */
  boolean cutOff(long now) {
    return wait.serversSilent(now) || anyAwaited();
  }

  private boolean anyAwaited() {
    return peers.missing().stream()
        .anyMatch(peer -> mayRun(peer) && wait.awaits(peer.status.member(), peer.live()));
  }

  /** Returns the missing server for which this key is reserved, if any. */
  @Nullable Status reservedFor(long now, String key) {
    for (Peer peer : peers.missing()) {
      // A suspicion can run out just after a cut has ended and the server has been answered. On the
      // strength of that answer, it would save over a new instance here.
      if (mayHaveInstances(peer)
          && wait.promised(now, peer.answeredAt)
          && outranks(peer, RendezvousHash.of(key))) {
        return peer.status;
      }
      boolean awaited = wait.awaits(peer.status.member(), peer.live());
      if (mayRun(peer)
          && (awaited || peer.missingSince > confirmedAt)
          && outranks(peer, RendezvousHash.of(key))
          && (awaited || wait.lacksMostAnswers(now))) {
        confirmationWanted |= !awaited;
        return peer.status;
      }
    }
    return null;
  }

  /** Returns true once when the answers have arrived for which a key was reserved. */
  boolean justConfirmed(long now) {
    boolean confirmed = confirmationWanted && !wait.lacksMostAnswers(now);
    confirmationWanted &= !confirmed;
    return confirmed;
  }

  private static boolean mayRun(Peer peer) {
    return peer.status.phase() == Phase.SERVING && !peer.stopped();
  }

  private static boolean mayHaveInstances(Peer peer) {
    return mayRun(peer) || (peer.status.phase() == Phase.DRAINING && !peer.stopped());
  }

  private boolean outranks(Peer peer, long keyHash) {
    return RendezvousHash.draw(keyHash, peer.nameHash)
        >= RendezvousHash.draw(keyHash, peers.self.nameHash);
  }

  /** Notes a load for the missing servers that may have an instance of the key. */
  void loading(String key) {
    long keyHash = peers.missing().isEmpty() ? 0 : RendezvousHash.of(key);
    for (Peer peer : peers.missing()) {
      if ((peer.listAbandoned && !peer.live()) || !outranks(peer, keyHash)) {
        continue;
      }
      if (peer.live()) {
        // The server has already been sent its list of taken keys, and regains its keys as soon as
        // it answers, so it must learn of this one now.
        peer.send(new Taken(key));
      }
      peer.taken.add(key);
      if (peer.taken.size() > MAX_TAKEN_KEYS) {
        peer.supersede();
      }
    }
  }

  /** A server has drained or is missing, and cannot tell the others which keys it has taken. */
  void serverLost(long now, Peer server) {
    if (wait.delaysTakeovers() || wait.serversSilent(now)) {
      return; // The server is on the other side of the partition, or had to wait too.
    }
    long before = server.live() ? now : now - SAME_INCIDENT_MILLIS;
    for (Peer peer : peers.missing()) {
      // A member that starts can know a healthy server's announcement before its member.
      boolean failed = !peer.live() && (peer.met || !peer.taken.isEmpty());
      if (failed && peer.missingSince < before && outlasted(server, peer)) {
        peer.superseded = true;
      }
    }
  }

  /**
   * Whether a lost server has run on this side while another was missing. An isolated member sees
   * the healthy servers fail one by one, and would make them release all their instances.
   */
  private boolean outlasted(Peer server, Peer missing) {
    if (server.live() || server.stopped()) {
      return true;
    }
    // A sender that is cut off from both servers cannot know whether they have reconnected since.
    boolean cutOffSender = peers.self.status.phase() == Phase.IDLE && wait.outnumbered();
    return server.acceptedAt >= missing.missingSince && !cutOffSender;
  }

  /**
   * Tells a server that has returned what was taken from it. The names come first, because it may
   * save all other instances on {@link Superseded}.
   */
  static void report(Peer peer) {
    peer.taken.forEach(key -> peer.send(new Taken(key)));
    if (peer.superseded) {
      peer.send(new Superseded());
    }
  }

  /** A report that has arrived is not repeated, because it would end the keys' new instances. */
  static void delivered(Peer peer, Batch batch) {
    if (peer.superseded || !peer.taken.isEmpty()) {
      for (KeyedMessage message : batch.messages()) {
        if (message instanceof Taken taken) {
          peer.taken.remove(taken.key());
        } else if (message instanceof Superseded) {
          peer.superseded = false;
          peer.listAbandoned = false;
        }
      }
    }
  }

  /** Gives up the lists of the endpoints that have been missing longest. */
  private void limitLists() {
    int listed = peers.missing().stream().mapToInt(peer -> peer.taken.size()).sum();
    for (Peer peer : peers.missing()) {
      if (listed > MAX_LISTED_KEYS && !peer.live() && !peer.taken.isEmpty()) {
        listed -= peer.taken.size();
        peer.supersede();
      }
    }
  }

  /**
   * Notices a cut that may end before the member list shows it. One server may have taken over by
   * then, while most have yet to hear of the failure, so their answers must not allow a save.
   */
  void noticeSilence(long now) {
    if (!most(peer -> peer.askedAt > now - MinorityWait.ANSWER_MILLIS)) {
      wait.unanswered(now);
    }
  }

  void pauseEnded(long now) {
    absentAt = now;
    wait.doubt(now);
  }

  /**
   * Whether this server is returning from an absence. If not, an endpoint that considered it failed
   * was itself the one that was cut off.
   */
  boolean wasAbsent(long now) {
    return absentAt >= now - MinorityWait.INCIDENT_MILLIS;
  }

  void tick(long now) {
    // A member that returns spreads its suspicions, which briefly outnumber a healthy server.
    outnumberedSince = wait.outnumbered() ? Math.min(outnumberedSince, now) : NEVER;
    if (outnumberedSince <= now - MinorityWait.ANSWER_MILLIS || wait.serversSilent(now)) {
      absentAt = now;
    }
    if (heldSince != NEVER) {
      holdsSaves(now);
    }
    limitLists();
    long lastLoss = Long.MIN_VALUE;
    for (Peer peer : peers.missing()) {
      if (peer.met && peer.status.phase() != Phase.IDLE) {
        lastLoss = Math.max(lastLoss, peer.missingSince);
      }
    }
    // Without traffic, nothing else shows which servers have outlasted a missing one.
    for (Peer peer : peers.others()) {
      if (peer.participates() && peer.acceptedAt < lastLoss) {
        peers.probe(peer);
      }
    }
  }
}
