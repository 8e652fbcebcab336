package io.gossip.services.keyed;

import io.gossip.services.MinorityWait;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the roster of an exclusive service in step with its servers. A key has one owner in each
 * roster, and each roster has a higher token than the one before. An instance gets the token of a
 * roster that was read after its key became free, so tokens order the owners of every key. Only a
 * change of the servers writes, and one read confirms any number of keys.
 *
 * <p>The keys of a removed server are not loaded until its lease has run out, because a server that
 * was declared failed may still have read the roster.
 *
 * <p>Without a {@linkplain Roster#quorum quorum}, both sides of a partition can write the roster.
 * Two rules then keep them from taking the keys from each other:
 *
 * <ul>
 *   <li>Only a listed server removes one that is merely silent, and not while it waits as a
 *       minority.
 *   <li>A server that is not listed, and cannot reach all that are, only applies: it adds an entry
 *       in the joining phase, which any listed server deletes. If the entry stays, no listed server
 *       reads the roster any more, and the applicant replaces them.
 * </ul>
 *
 * <p>The last rule also binds a removed server with a quorum, because its view may be stale.
 */
final class Fencing {
  /** How long after the start of its last successful read a server may run requests. */
  static final long LEASE_MILLIS = 3_000;

  /**
   * How long an applicant's entry must stay in the roster before it replaces the listed servers.
   */
  static final long APPLICATION_MILLIS = 5_000;

  /** How long an applicant waits before it applies again after its entry was deleted. */
  static final long REAPPLY_MILLIS = 10_000;

  private static final long RENEW_MILLIS = 1_000;

  /** The pause between calls while they fail or the roster is out of date. */
  private static final long RETRY_MILLIS = 40;

  /** The time that the first server has to remove a departed one, before all others try. */
  private static final long FIRST_TURN_MILLIS = 300;

  /** How long a listed server has to make contact after its member has returned. */
  private static final long RETURN_MILLIS = 2_000;

  private static final long NEVER = Long.MAX_VALUE;

  /** A removed server, which may run the keys that it had in this ranking until the given time. */
  private record Lease(Status server, Ranking ranking, long end) {}

  private final Peers peers;
  private final MinorityWait wait;
  private final KeyedEffects effects;
  private final List<Lease> leases = new ArrayList<>();
  private Roster roster = Roster.EMPTY;
  private Ranking ranking = new Ranking(List.of());

  /** One call runs at a time, so {@link #lastStart} belongs to the roster that arrives. */
  private boolean inFlight;

  private boolean failing;
  private long startedCalls;
  private long confirmedCall;
  private long wantedCall;
  private long lastStart = Long.MIN_VALUE;
  private long leaseEnd = Long.MIN_VALUE;
  private long outdatedSince = NEVER;
  private long appliedSince = NEVER;
  private long applyFrom = Long.MIN_VALUE;

  /** No further instance gets this token: while the roster has it, that is outdated. */
  private long spentToken = -1;

  /** The highest token that this server has had from a roster of other shared data; 0 if none. */
  private long foreignToken;

  /** Whether this server was removed while it served, and is not listed again yet. */
  private boolean removed;

  /**
   * The time since which the others must have answered before this server adds itself or loads.
   * Their earlier promises are void if they have declared it failed, which it may not know yet.
   */
  private long unprovenSince = NEVER;

  private List<Status> corrected = List.of();

  /** The listed servers that this one cannot reach and may not remove. */
  private List<Status> unreachable = List.of();

  Fencing(Peers peers, MinorityWait wait, KeyedEffects effects) {
    this.peers = peers;
    this.wait = wait;
    this.effects = effects;
  }

  long token() {
    return roster.token();
  }

  boolean leased(long now) {
    return now < leaseEnd;
  }

  boolean owns(String key) {
    return ranking.owns(session(), key);
  }

  private long session() {
    return peers.self.status.session();
  }

  /** Whether the others have removed this server, and so may load its keys without asking. */
  boolean removed() {
    return removed;
  }

  /** Whether the roster gives keys to servers that this one cannot reach. */
  boolean cutOff() {
    return !unreachable.isEmpty();
  }

  /** Asks for a read that starts after now, and returns its number. */
  long confirmation() {
    wantedCall = startedCalls + 1;
    return wantedCall;
  }

  boolean answered(long call) {
    return call <= confirmedCall && !failing;
  }

  /** Whether that read, or a later one, permits loading the keys that have no {@link #holder}. */
  boolean confirms(long now, long call) {
    assert roster.token() != spentToken || outdatedSince != NEVER;
    return call <= confirmedCall && leased(now) && outdatedSince == NEVER && unprovenSince == NEVER;
  }

  /** Returns a server that may run this key and that the handover cannot ask, if there is one. */
  @Nullable Status holder(long now, String key) {
    if (cutOff() && !owns(key)) {
      return ranking.owner(key);
    }
    for (Status server : unreachable) {
      Peer peer = peers.find(server.session());
      if (peer == null || peer.clearedVersion != peers.self.version()) {
        return server;
      }
    }
    return leaseHolder(now, key);
  }

  /** Returns a removed server whose lease may still cover this key, if there is one. */
  @Nullable Status leaseHolder(long now, String key) {
    for (Lease lease : leases) {
      if (binds(now, lease) && lease.ranking.owns(lease.server.session(), key)) {
        return lease.server;
      }
    }
    return null;
  }

  boolean anyLease(long now) {
    return !leases.isEmpty() && leases.stream().anyMatch(lease -> binds(now, lease));
  }

  private boolean binds(long now, Lease lease) {
    Peer peer = peers.find(lease.server.session());
    return now < lease.end && !stopped(lease.server) && (peer == null || !peer.participates());
  }

  /** Whether a server is known to have drained, crashed or restarted since it was listed. */
  private boolean stopped(Status entry) {
    Peer peer = peers.find(entry.session());
    return peer != null && (peer.stopped() || peer.status.phase() != Phase.SERVING);
  }

  private static boolean serves(Status entry) {
    return entry.phase() == Phase.SERVING;
  }

  /** Compares the roster with the servers. It may lack others, which add themselves. */
  void review(long now) {
    Ranking servers = peers.ranking();
    List<Status> missing =
        ranking.servers().stream().filter(each -> !servers.contains(each.session())).toList();
    List<Status> silent = missing.stream().filter(each -> !stopped(each)).toList();
    boolean listed = ranking.contains(session());
    boolean serving = peers.phase() == Phase.SERVING;
    unreachable = silent.stream().allMatch(each -> mayRemove(now, each)) ? List.of() : silent;
    List<Status> wanted = new ArrayList<>(roster.servers());
    wanted.removeIf(each -> missing.contains(each) && !unreachable.contains(each));
    if (!cutOff()) {
      wanted.removeIf(each -> !serves(each));
      if (serving && !listed && unprovenSince == NEVER) {
        wanted.add(peers.self.status);
      }
    } else if (!serving) {
      wanted.removeIf(each -> each.session() == session());
    } else if (!listed && appliedSince == NEVER && now >= applyFrom && !waiting()) {
      Status self = peers.self.status;
      wanted.removeIf(each -> each.session() == session());
      wanted.add(new Status(self.member(), self.session(), self.version() - 1));
    }
    corrected = wanted;
    boolean current = wanted.equals(roster.servers()) && roster.token() != spentToken;
    outdatedSince = current ? NEVER : Math.min(outdatedSince, now);
  }

  private boolean mayRemove(long now, Status silent) {
    if (roster.quorum() && !removed) {
      return true;
    }
    // A returning server adds itself to the roster at about the time that it contacts this one, and
    // must not be removed again in between.
    Peer peer = peers.find(silent.session());
    boolean returning = peer != null && peer.live() && now < peer.returnedAt + RETURN_MILLIS;
    boolean unopposed =
        appliedSince != NEVER && leaseEnd - LEASE_MILLIS - appliedSince >= APPLICATION_MILLIS;
    return !returning && !waiting() && (ranking.contains(session()) || unopposed);
  }

  private boolean waiting() {
    return !roster.quorum() && wait.delaysTakeovers();
  }

  /**
   * Gives no further instance this token, because one that was given up may still write with it.
   */
  void spend(long now, long token) {
    spentToken = Math.max(spentToken, token);
    review(now);
  }

  /** Starts the next read or change, if one is due. */
  void poll(long now) {
    if (unprovenSince != NEVER && peers.answeredSince(unprovenSince)) {
      unprovenSince = NEVER;
      review(now);
    }
    if (inFlight) {
      return;
    }
    boolean serving = peers.phase() == Phase.SERVING;
    boolean ownEntryWrong =
        outdatedSince != NEVER
            && (!Objects.equals(ownEntry(corrected), ownEntry(roster.servers()))
                || roster.token() == spentToken);
    if (peers.phase() == Phase.IDLE && (!ownEntryWrong || failing)) {
      return;
    }
    boolean outdated = outdatedSince != NEVER && (serving || ownEntryWrong);
    boolean confirmationWanted = wantedCall > confirmedCall;
    long pause = outdated || failing ? RETRY_MILLIS : confirmationWanted ? 0 : RENEW_MILLIS;
    if (lastStart > now - pause) {
      return;
    }
    inFlight = true;
    startedCalls++;
    lastStart = now;
    if (outdated && (ownEntryWrong || first() || outdatedSince <= now - FIRST_TURN_MILLIS)) {
      effects.changeRoster(roster.token(), corrected);
    } else {
      effects.readRoster();
    }
  }

  private @Nullable Status ownEntry(List<Status> entries) {
    return entries.stream().filter(each -> each.session() == session()).findAny().orElse(null);
  }

  private boolean first() {
    return peers.ranking().servers().get(0).session() == session();
  }

  /**
   * Applies a roster, and returns whether it is new. Rosters that this server has missed do not
   * matter: only it adds itself, so if it is still listed, nobody has bypassed its handover.
   */
  boolean received(long now, Roster read) {
    assert inFlight;
    boolean interrupted = !leased(now);
    inFlight = false;
    failing = false;
    confirmedCall = startedCalls;
    leaseEnd = lastStart + LEASE_MILLIS;
    leases.removeIf(lease -> now >= lease.end);
    boolean changed = read.token() != roster.token();
    if (changed && read.quorum() && !read.succeeds(roster)) {
      foreignToken = Math.max(foreignToken, roster.token());
    }
    roster = read;
    boolean wasListed = ranking.contains(session());
    if (changed) {
      adopt(now);
    }
    boolean out = !ranking.contains(session()) && peers.phase() == Phase.SERVING;
    removed = out && (removed || wasListed);
    if (wasListed ? out : interrupted) {
      unprovenSince = now;
      peers.askAll();
    } else if (interrupted) {
      peers.askAll(); // Servers that are about to remove this one must learn of its new lease.
    }
    if (changed || interrupted || cutOff() || appliedSince != NEVER) {
      followApplication(now, interrupted);
      review(now);
    }
    if (!changed && roster.token() <= foreignToken && ranking.contains(session())) {
      spend(now, roster.token()); // Raft may have raised its tokens since this one was drawn.
    }
    return changed;
  }

  /**
   * After a merge of two Raft groups, makes the listed servers load their keys again. This server
   * may have stored higher tokens than their instances have, which would then keep acknowledging
   * changes that they can never save. It waits for a token above its former one, or the new
   * instances would be refused too.
   *
   * @return whether this server must now release its own keys
   */
  boolean supersedeAfterMerge() {
    if (foreignToken == 0 || roster.token() <= foreignToken) {
      return false;
    }
    foreignToken = 0;
    for (Status server : ranking.servers()) {
      Peer peer = peers.find(server.session());
      if (peer != null && !peers.isSelf(peer)) {
        peer.supersede();
        if (peer.live()) {
          Takeovers.report(peer);
        }
      }
    }
    return true;
  }

  private void adopt(long now) {
    Ranking before = ranking;
    ranking = new Ranking(roster.servers().stream().filter(Fencing::serves).toList());
    ranking.servers().forEach(server -> peers.learn(now, server));
    for (Status server : before.servers()) {
      if (!ranking.contains(server.session())) {
        leases.add(new Lease(server, before, now + LEASE_MILLIS));
      }
    }
  }

  private void followApplication(long now, boolean interrupted) {
    Status own = ownEntry(roster.servers());
    if (own == null && appliedSince != NEVER) {
      applyFrom = now + REAPPLY_MILLIS;
    }
    if (own == null || serves(own)) {
      appliedSince = NEVER;
    } else if (appliedSince == NEVER || interrupted) {
      // While shared data was unavailable, the listed servers could not object.
      appliedSince = now;
    }
  }

  void failed() {
    inFlight = false;
    failing = true;
  }
}
