package io.gossip.services.keyed;

import io.gossip.member.Bytes;
import io.gossip.services.MinorityWait;
import io.gossip.services.keyed.Batch.Ack;
import io.gossip.services.keyed.Batch.Verdict;
import io.gossip.services.keyed.KeyedMessage.Claim;
import io.gossip.services.keyed.KeyedMessage.Cleared;
import io.gossip.services.keyed.KeyedMessage.Hello;
import io.gossip.services.keyed.KeyedMessage.Hint;
import io.gossip.services.keyed.KeyedMessage.Hurry;
import io.gossip.services.keyed.KeyedMessage.Redirect;
import io.gossip.services.keyed.KeyedMessage.Released;
import io.gossip.services.keyed.KeyedMessage.Request;
import io.gossip.services.keyed.KeyedMessage.Response;
import io.gossip.services.keyed.KeyedMessage.Resume;
import io.gossip.services.keyed.KeyedMessage.SentAt;
import io.gossip.services.keyed.KeyedMessage.Superseded;
import io.gossip.services.keyed.KeyedMessage.Taken;
import io.gossip.services.keyed.KeyedMessage.Waiting;
import io.gossip.services.keyed.Peer.Presence;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One member's part in one keyed service: it sends requests, and serves keys while it has workers.
 * Single-threaded. Call {@link #flush} after any number of inputs, and {@link #tick} every {@link
 * #TICK_MILLIS}.
 */
public final class KeyedEndpoint {
  /** The resolution of all timeouts. */
  public static final long TICK_MILLIS = 50;

  /** How long a sender waits for the acknowledgement of one attempt to send a batch. */
  static final long TRANSFER_MILLIS = 5_000;

  /** How long a drained endpoint waits for the others to acknowledge its last messages. */
  private static final long FAREWELL_MILLIS = 5_000;

  /** An endpoint that is not announced and refuses batches for this long has been restarted. */
  private static final long UNDELIVERABLE_MILLIS = 2_000;

  /** A longer gap between ticks is a pause, during which others may have replaced this member. */
  static final long PAUSE_MILLIS = 2_000;

  final Instances instances;

  private final KeyedEffects effects;
  private final Counts counts = new Counts();
  private final MinorityWait wait;
  private final Peers peers;
  private final Router router;
  private final Fencing fencing;
  private final Takeovers takeovers;
  private final Inbox inbox;

  /** The servers as of the last {@link #settle}. */
  private List<Status> servers = List.of();

  private boolean changed;
  private boolean suspended;
  private boolean takeoversDelayed;
  private long announcedVersion = -1;
  private long idleSince = Long.MIN_VALUE;
  private long lastTick = Long.MAX_VALUE;
  private long resumed = Long.MIN_VALUE;

  /**
   * Creates an idle endpoint.
   *
   * @param session a random number
   */
  public KeyedEndpoint(String member, long session, KeyedEffects effects) {
    this(member, session, effects, new MinorityWait(0));
  }

  /** Creates an endpoint whose owner passes the changes of the member list to the wait. */
  KeyedEndpoint(String member, long session, KeyedEffects effects, MinorityWait wait) {
    this.effects = effects;
    this.wait = wait;
    peers = new Peers(member, session, new PeerChanges());
    router = new Router(peers, wait, counts);
    takeovers = new Takeovers(peers, wait);
    fencing = new Fencing(peers, wait, effects);
    instances = new Instances(peers, wait, fencing, takeovers, effects, counts);
    inbox = new Inbox(peers, instances, effects, counts);
  }

  private final class PeerChanges implements Peers.Listener {
    @Override
    public void disconnected(Peer peer, Channel old) {
      router.disconnected(peer, old);
    }

    @Override
    public void changed() {
      changed = true;
    }

    @Override
    public void serverLost(long now, Peer server) {
      takeovers.serverLost(now, server);
    }
  }

  /**
   * Sends a request. The consumer receives exactly one result, and must not call this endpoint.
   *
   * @param caller the task, of any service, that makes the request; null if none does
   */
  public void request(
      long now,
      String key,
      Bytes payload,
      long timeoutMillis,
      @Nullable Task caller,
      Consumer<Result> done) {
    router.request(now, key, payload, timeoutMillis, caller, done);
  }

  /** Fails all requests that this endpoint has sent. */
  public void abort(String reason) {
    router.abort(reason);
  }

  /** Fails the requests that wait for a server, if there is none and none is joining. */
  public void failUnserved() {
    if (!othersServe()) {
      router.failUnsent();
    }
  }

  /** Whether another endpoint serves, or is about to. */
  public boolean othersServe() {
    return peers.others().stream()
        .anyMatch(peer -> peer.participates() && peer.status.phase() != Phase.DRAINING);
  }

  /** Adds a place where instances can run. All workers must have the same settings. */
  public void addWorker(int worker, Settings settings) {
    wait.setDelay(settings.takeoverDelayMillis());
    instances.workers.add(worker, settings);
  }

  /** Releases a worker's instances. Removing the last worker drains this endpoint. */
  public void removeWorker(int worker) {
    instances.workers.remove(worker);
    instances.evictAll(Ending.MOVED, slot -> slot.worker == worker);
  }

  /** Drains this endpoint although it has workers, or lets it serve again. */
  public void suspend(boolean value) {
    suspended = value;
  }

  /** Sets the names of the live members. */
  public void members(long now, Set<String> names) {
    peers.members(now, names);
    settle(now);
  }

  /** Notes that a member has left or is known to have crashed, before {@link #members} does. */
  public void exited(String member) {
    peers.exited(member);
  }

  /** Sets whether the process may soon be killed, so that its releases cannot wait for long. */
  void setStopping(long now, boolean stopping) {
    takeovers.setStopping(now, stopping);
  }

  /** Whether timers and releases wait, because a silent server may have taken their keys. */
  boolean savesHeld(long now) {
    return takeovers.savesHeld(now);
  }

  /**
   * How long the most overdue timer has waited for other timers. A pause or a hold is no such wait.
   */
  long timerDelayMillis(long now) {
    long since = Math.max(instances.timers.firstDue(), Math.max(resumed, takeovers.lastHeld()));
    return since < now ? now - since : 0;
  }

  /** Whether this server leaves keys to servers that it cannot reach. */
  boolean cutOff(long now) {
    return peers.phase() == Phase.SERVING
        && (instances.exclusive() ? fencing.cutOff() : takeovers.cutOff(now));
  }

  /** Sets the status that a member announces in shared state, or null if it announces none. */
  public void listed(long now, String member, @Nullable Status status) {
    peers.listed(now, member, status);
    settle(now);
  }

  /** See {@link KeyedEffects#announce}. */
  public void announced(Status status) {
    announcedVersion = Math.max(announcedVersion, status.version());
  }

  /** Processes a batch from a member, and returns the response. */
  public Ack received(long now, String member, Batch batch) {
    if (batch.to() != status().session()) {
      return new Ack(Verdict.NO_SESSION, 0, now);
    }
    Peer peer = peers.sender(now, member, batch.from());
    if (peer != null && batch.epoch() > peer.channel.epoch) {
      adopt(now, peer, batch.epoch());
    }
    settle(now);
    if (peer == null) {
      return new Ack(Verdict.DEFERRED, 0, now);
    }
    if (batch.epoch() < peer.channel.epoch) {
      return new Ack(Verdict.OUTDATED, peer.channel.epoch, now);
    }
    long sent = sentAt(now, batch);
    if (now - sent > TRANSFER_MILLIS) {
      // The sender may have declared this member failed since, and have ended these requests.
      return new Ack(Verdict.DEFERRED, 0, now);
    }
    peer.answeredAt = now;
    if (peer.channel.receive(batch.number())) {
      batch.messages().forEach(message -> apply(now, peer, message, sent));
    }
    return new Ack(Verdict.ACCEPTED, batch.epoch(), now);
  }

  /**
   * Adopts the epoch of an endpoint that had considered this one failed. Others may have done the
   * same, and taken over its keys.
   */
  private void adopt(long now, Peer peer, long epoch) {
    peers.adopt(peer, epoch);
    wait.replaced(now);
  }

  private static long sentAt(long now, Batch batch) {
    return !batch.messages().isEmpty() && batch.messages().get(0) instanceof SentAt sent
        ? Math.min(now, sent.time())
        : now;
  }

  private void apply(long now, Peer from, KeyedMessage message, long sent) {
    if (message instanceof Request request) {
      inbox.deliver(now, from, request, sent + request.budgetMillis());
    } else if (message instanceof Response response) {
      router.responded(now, from, response);
    } else if (message instanceof Redirect redirect) {
      router.redirected(now, from, redirect);
    } else if (message instanceof Resume resume) {
      from.redirectedKeys.remove(resume.key());
    } else if (message instanceof Hello hello) {
      Status status = new Status(from.status.member(), from.status.session(), hello.version());
      peers.learn(now, status);
      peers.connected(from);
      if (status.phase() == Phase.IDLE) {
        router.drained(from, status.version());
        changed = true;
      }
    } else if (message instanceof Hint hint) {
      peers.learn(now, hint.status());
    } else if (message instanceof Claim claim) {
      instances.claimed(now, from, claim.key());
    } else if (message instanceof Released released) {
      instances.handover.released(from, released);
      instances.reunion.released(from, released.key());
    } else if (message instanceof Cleared cleared) {
      instances.handover.cleared(from, cleared);
    } else if (message instanceof Superseded) {
      releaseAll(now);
    } else if (message instanceof Taken taken) {
      instances.evict(Ending.SUPERSEDED, instances.slot(taken.key()));
    } else if (message instanceof Waiting waiting) {
      inbox.waiting(from, waiting);
    } else if (message instanceof Hurry hurry) {
      instances.hurry(hurry.key());
    }
    settle(now);
  }

  /** Another endpoint may have loaded any key, so every instance must be loaded again. */
  private void releaseAll(long now) {
    noticePause(now); // A batch can be the first input after a pause.
    // The token tells an exclusive instance exactly whether it may still save.
    boolean stale = !instances.exclusive() && takeovers.wasAbsent(now);
    instances.contestAll();
    instances.evictAll(stale ? Ending.SUPERSEDED : Ending.MOVED, slot -> true);
    if (instances.exclusive()) {
      fencing.spend(now, fencing.token()); // A confirmed load would reuse the token.
    }
  }

  public void acknowledged(long now, Transfer transfer, Ack ack) {
    if (!transfer.current()) {
      return;
    }
    if (ack.verdict() != Verdict.NO_SESSION) {
      transfer.peer.clock.observed(transfer.started, now, ack.time());
    }
    Route route = transfer.channel.route;
    if (ack.verdict() == Verdict.ACCEPTED) {
      if (transfer.via() == null) {
        route.directWorks();
      }
      if (!transfer.overtaken()) {
        accepted(now, transfer);
      }
      return;
    }
    unaccepted(now, transfer, true);
    if (ack.verdict() == Verdict.NO_SESSION) {
      peers.remove(now, transfer.peer, Presence.ENDED);
    } else if (ack.verdict() == Verdict.OUTDATED && ack.epoch() > transfer.channel.epoch) {
      adopt(now, transfer.peer, ack.epoch());
    }
    settle(now);
  }

  private void accepted(long now, Transfer transfer) {
    Route route = transfer.channel.route;
    if (transfer.via() != null) {
      counts.add(KeyedCounter.RELAYED);
      if (route.reportDetour(now)) {
        effects.warn(
            "member %s does not respond directly; sending through %s"
                .formatted(transfer.member(), transfer.via()));
      }
    }
    route.accepted(transfer.via());
    transfer.channel.acknowledged();
    transfer.peer.acceptedAt = transfer.started;
    transfer.peer.askedAt = Long.MAX_VALUE;
    Takeovers.delivered(transfer.peer, transfer.batch());
  }

  private static void unaccepted(long now, Transfer transfer, boolean undelivered) {
    if (undelivered && !transfer.overtaken()) {
      transfer.channel.undelivered();
    }
    if (transfer.via() == null) {
      transfer.channel.route.directFailed(now, undelivered && !transfer.overtaken());
    }
  }

  public void transferFailed(long now, Transfer transfer, Transfer.Failure failure) {
    if (!transfer.current()) {
      return;
    }
    unaccepted(now, transfer, failure != Transfer.Failure.UNKNOWN);
    if (transfer.via() != null) {
      return; // The failure may be that of the relay.
    }
    if (failure == Transfer.Failure.UNSUPPORTED
        || (!transfer.peer.listed
            && transfer.channel.route.undeliverableSince(now - UNDELIVERABLE_MILLIS))) {
      peers.remove(now, transfer.peer, Presence.ENDED);
      settle(now);
    }
  }

  public void loaded(long now, Task task, @Nullable Object state) {
    instances.loaded(now, task, state);
  }

  public void loadFailed(long now, Task task, int code, String cause) {
    instances.loadFailed(now, task, code, cause);
  }

  public void handled(long now, Task task, Result result) {
    instances.handled(now, task, result);
  }

  public void released(long now, Task task, boolean succeeded) {
    instances.released(now, task, succeeded);
  }

  /** Ends a read or change of the roster with the roster that is now stored. */
  public void roster(long now, Roster roster) {
    if (fencing.received(now, roster) && instances.exclusive()) {
      boolean merged = fencing.supersedeAfterMerge();
      if (merged || fencing.removed()) {
        instances.contestAll();
      }
      instances.evictAll(Ending.MOVED, slot -> merged || !fencing.owns(slot.key));
    }
    settle(now);
  }

  public void rosterFailed() {
    fencing.failed();
  }

  /** See {@link Router#stillSeeking}. */
  void stillSeeking(long now) {
    router.stillSeeking(now);
  }

  /** Applies the timeouts. */
  public void tick(long now) {
    noticePause(now);
    lastTick = now;
    wait.advance(now);
    if (activeKeys() > 0 && !instances.exclusive()) {
      takeovers.noticeSilence(now);
    }
    takeovers.tick(now);
    peers.tick(now);
    settle(now);
    instances.tick(now, resumed);
    router.tick(now);
  }

  private void noticePause(long now) {
    if (lastTick <= now - PAUSE_MILLIS) {
      lastTick = now;
      resumed = now;
      takeovers.pauseEnded(now);
    }
  }

  /** Starts all work that the preceding inputs have made possible. */
  public void flush(long now) {
    noticePause(now);
    Channel loopback = peers.self.channel;
    do {
      for (KeyedMessage message; (message = loopback.poll(now)) != null; ) {
        apply(now, peers.self, message, now);
      }
      changePhase(now);
      instances.advance(now);
    } while (!loopback.empty());
    if (instances.exclusive()) {
      if (takeoversDelayed != wait.delaysTakeovers()) {
        takeoversDelayed = !takeoversDelayed;
        fencing.review(now);
      }
      fencing.poll(now);
    }
    for (Peer peer : peers.others()) {
      if (peer.presence == Presence.PRESENT && !peer.channel.empty()) {
        transmit(now, peer);
      }
    }
  }

  private void transmit(long now, Peer peer) {
    Route route = peer.channel.route;
    peer.askedAt = Math.min(peer.askedAt, now);
    if (route.startDirect(now)) {
      effects.send(Transfer.of(now, status().session(), peer, null));
    }
    String via = route.relayDue(now) ? route.startRelay(now, peers.relays(peer)) : null;
    if (via != null) {
      effects.send(Transfer.of(now, status().session(), peer, via));
    }
  }

  private void changePhase(long now) {
    boolean wanted = wantsToServe();
    Phase next =
        switch (peers.phase()) {
          case IDLE -> wanted ? Phase.JOINING : Phase.IDLE;
          case JOINING -> !wanted ? Phase.IDLE : mayServe(now) ? Phase.SERVING : Phase.JOINING;
          case SERVING -> wanted ? Phase.SERVING : Phase.DRAINING;
          case DRAINING -> activeKeys() == 0 ? Phase.IDLE : Phase.DRAINING;
        };
    if (next != peers.phase()) {
      peers.enter(next);
      idleSince = now;
      effects.announce(status());
      settle(now);
    }
  }

  private boolean wantsToServe() {
    return instances.workers.any() && !suspended;
  }

  private boolean mayServe(long now) {
    return knownToAll() && (!instances.exclusive() || fencing.leased(now));
  }

  /** Whether this endpoint would serve if shared data were available. */
  boolean awaitsSharedData(long now) {
    return peers.phase() == Phase.JOINING && knownToAll() && !mayServe(now);
  }

  private boolean knownToAll() {
    return announcedVersion == status().version()
        && peers.others().stream().allMatch(peer -> peer.connected || !peer.participates());
  }

  /** Applies a change of the servers. No message is processed between the change and this. */
  private void settle(long now) {
    if (changed) {
      changed = false;
      List<Status> before = servers;
      servers = peers.ranking().servers();
      boolean lostKeys = peers.phase() != Phase.SERVING || !before.containsAll(servers);
      inbox.serversChanged(lostKeys);
      instances.reunion.serversChanged(now);
      fencing.review(now);
      router.retry(now);
    }
  }

  public Status status() {
    return peers.self.status;
  }

  /** Whether this endpoint has no instances, and the others have heard so or had the time to. */
  public boolean drained(long now) {
    return peers.phase() == Phase.IDLE
        && (idleSince <= now - FAREWELL_MILLIS
            || peers.others().stream().allMatch(peer -> peer.channel.empty()));
  }

  /** Whether a removed worker may end. The last one waits for the drain. */
  public boolean finished(long now, int worker) {
    return !instances.workers.hasInstances(worker) && (wantsToServe() || drained(now));
  }

  /** The members that own keys, sorted by name. */
  public List<String> servers() {
    return servers.stream().map(Status::member).distinct().toList();
  }

  public int activeKeys() {
    return instances.workers.instances();
  }

  /** Empty if this endpoint has neither an instance of the key nor a request for it. */
  public Optional<KeyState> stateOf(String key) {
    return Optional.ofNullable(instances.slot(key)).map(KeyState::of);
  }

  /** The requests that wait here for their keys. */
  public int waitingRequests() {
    return instances.mailboxes.count();
  }

  /** The requests made here that have not ended. */
  public int pendingRequests() {
    return router.pending();
  }

  /** The token that a new instance would get; 0 unless the service is exclusive. */
  public long token() {
    return instances.exclusive() ? fencing.token() : 0;
  }

  /** The counters, by the lower-case names of {@link KeyedCounter}. */
  public Map<String, Long> counters() {
    return counts.byName();
  }
}
