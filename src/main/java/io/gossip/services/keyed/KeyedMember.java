package io.gossip.services.keyed;

import io.gossip.member.Bytes;
import io.gossip.member.MemberEvent;
import io.gossip.member.StateEntry;
import io.gossip.member.internal.Printable;
import io.gossip.services.Arrival;
import io.gossip.services.Failure;
import io.gossip.services.KeyListing;
import io.gossip.services.MinorityWait;
import io.gossip.services.ServiceHost;
import io.gossip.services.Standing;
import io.gossip.services.calls.CallSeries.LastFailure;
import io.gossip.services.keyed.Timers.Timer;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One process's part in one keyed service. It outlasts redeployments of the peer, and has one
 * {@link KeyedEndpoint} for each name under which the peer runs. Single-threaded, and deterministic
 * given its hosts. A callback must not call this object before it has returned.
 *
 * <p>Call {@link #start} once. A {@link Departure} stops all services of a process.
 */
public final class KeyedMember implements Departure.Service {
  /** The failure of work that needs a peer while there is none. */
  private static final Failure NOT_RUNNING =
      new Failure(Failure.UNAVAILABLE, "this peer has stopped or left the cluster");

  /**
   * How long the start of a worker waits for shared data. Its quorum may need members that are
   * started only when this one is ready.
   */
  private static final long SHARED_DATA_MILLIS = 10_000;

  private static final long RETRY_MILLIS = 1_000;
  private static final long REFRESH_MILLIS = 5_000;

  /** Runs the action of a timer on the task's worker, as {@link KeyedHost} runs the functions. */
  @FunctionalInterface
  public interface TimerAction {
    void run(Task task, Consumer<@Nullable Failure> done);
  }

  private record Waiter(BooleanSupplier condition, Runnable action) {}

  /** Work that needs the peer, and what to do if there is none. */
  private record Deferred(Consumer<KeyedEndpoint> action, Consumer<Failure> refusal) {}

  private final String service;
  private final String stateKey;
  private final ServiceHost host;
  private final KeyedHost application;
  private final KeyedEncoding encoding;
  private final MinorityWait wait;
  private final Arrival arrival;
  private final KeyedMembership membership;
  private final Warnings warnings;
  private final KeyedCalls calls;
  private final OwnRequests ownRequests = new OwnRequests();

  /** The workers that can have instances, including removed ones that still release theirs. */
  private final Set<Integer> workers = new HashSet<>();

  /** A subset of the workers. */
  private final Set<Integer> activeWorkers = new LinkedHashSet<>();

  private final Map<Integer, Consumer<@Nullable Failure>> starting = new LinkedHashMap<>();
  private final List<Waiter> waiters = new ArrayList<>();
  private final List<Deferred> deferred = new ArrayList<>();
  private Settings settings;
  private Session session;
  private long deployment;
  private boolean filled;
  private boolean checkingPeer;
  private boolean flushScheduled;
  private boolean refusing;
  private Conditions conditions = Conditions.NONE;

  /** The drains that have not ended; never negative. */
  private int drains;

  private int withdrawals;

  /**
   * Creates a member that only sends.
   *
   * @param defaults what {@link #settings} returns until a worker is added
   */
  public KeyedMember(
      String service,
      Settings defaults,
      ServiceHost host,
      KeyedHost application,
      KeyedEncoding encoding) {
    this.service = service;
    this.stateKey = Announcement.PREFIX + service;
    this.host = host;
    this.application = application;
    this.encoding = encoding;
    this.settings = defaults;
    this.wait = new MinorityWait(Settings.DEFAULT_TAKEOVER_DELAY_MILLIS, host::seedSearch);
    this.arrival = new Arrival(host, wait, text -> host.log(Level.WARNING, text, null));
    this.membership = new KeyedMembership(host, wait, this::membersChanged);
    this.warnings = new Warnings(host);
    this.calls = new KeyedCalls(service, host);
    this.session = new Session("");
  }

  /** Begins to follow the peer, and starts the timer that applies all timeouts. */
  public void start() {
    host.follow(stateKey, new Follower());
    scheduleTick();
  }

  private void scheduleTick() {
    host.after(
        KeyedEndpoint.TICK_MILLIS,
        () -> {
          scheduleTick();
          tick();
        });
  }

  /** The current endpoint, to read its state. */
  public KeyedEndpoint endpoint() {
    return session.endpoint;
  }

  public Settings settings() {
    return settings;
  }

  /** The counts of the last two minutes, up to the last full second. */
  public Activity.Report activity() {
    return calls.activity();
  }

  /** The latest error that a handler has returned on purpose, which health ignores. */
  public Optional<LastFailure> lastErrorResponse() {
    return calls.lastErrorResponse();
  }

  /** The estimated requests per second of a sample of the keys that this member serves. */
  public Map<String, Double> keyRates() {
    return calls.keyRates();
  }

  /** The conditions as of the last tick. */
  public Conditions conditions() {
    return conditions;
  }

  /**
   * Sends a request. The consumer receives exactly one result.
   *
   * @param caller the task, of any service, whose function makes the request; null if none does
   */
  public void request(
      String key, Bytes payload, long timeoutMillis, @Nullable Task caller, Consumer<Result> done) {
    scheduleFlush();
    if (refusing) {
      host.later(() -> done.accept(Result.notRun(Result.UNAVAILABLE, "this member is leaving")));
      return;
    }
    Consumer<Result> tracked = ownRequests.track(calls.request(host.now(), done));
    withPeer(
        endpoint -> endpoint.request(host.now(), key, payload, timeoutMillis, caller, tracked),
        cause -> tracked.accept(Result.notRun(cause.code(), cause.message())));
  }

  /** Ends the instance to which a task belongs after its current task, unless it has ended. */
  public void end(Task task, boolean release) {
    scheduleFlush();
    session.endpoint.instances.end(host.now(), task, release);
  }

  /**
   * Sets a timer of the instance to which a task belongs.
   *
   * @param id unique within the instance
   * @param code names the application's function; see {@link Timers}
   */
  public void setTimer(
      Task task, long id, long millis, boolean periodic, String code, TimerAction action) {
    Instances instances = session.endpoint.instances;
    Consumer<Task> run =
        turn ->
            action.run(
                turn,
                input(
                    failure -> {
                      ended(turn, failure, "a timer has failed for key");
                      instances.timerEnded(host.now(), turn, id);
                    }));
    if (task.instanceAlive()) {
      instances.timers.add(
          new Timer(task.slot, id, periodic ? millis : 0, code, run), host.now() + millis);
    }
  }

  public void cancelTimer(Task task, long id) {
    if (task.instanceAlive()) {
      session.endpoint.instances.timers.cancel(task.slot, id);
    }
  }

  /** Reports the exception of a handler, before its {@link Result}, which has only the text. */
  public void handlerFailed(Task task, Failure failure) {
    ended(task, failure, "the handler has failed for key");
  }

  private void ended(Task task, @Nullable Failure failure, String problem) {
    calls.ended(task, failure);
    if (failure != null) {
      warnings.failed(problem, task.key(), failure.message(), failure.cause());
    }
  }

  /**
   * Processes a call from another member, and returns the response.
   *
   * @throws RuntimeException if the payload is invalid
   */
  private Bytes receive(String from, Bytes payload) {
    scheduleFlush();
    try {
      return BatchCodec.encode(
          session.endpoint.received(host.now(), from, BatchCodec.decodeBatch(payload)));
    } catch (RuntimeException e) {
      warnings.warn("cannot process a batch from " + Printable.of(from), e);
      throw e;
    }
  }

  /**
   * Adds a place where instances can run. Call {@link #removeWorker} even if this fails.
   *
   * @param id a number that no other worker has had
   * @param done receives null once this member serves, or is known to be unable to for now
   */
  public void addWorker(int id, Settings given, Consumer<@Nullable Failure> done) {
    scheduleFlush();
    starting.put(id, done);
    withPeer(endpoint -> activate(id, given), cause -> endStart(id, cause));
  }

  private void activate(int id, Settings given) {
    if (!activeWorkers.isEmpty() && !given.equals(settings)) {
      endStart(
          id,
          new Failure(
              Failure.CONFLICT,
              "options must be those with which this member already serves %s, %s, were %s"
                  .formatted(service, settings, given)));
    } else if (starting.containsKey(id)) {
      settings = given;
      workers.add(id);
      activeWorkers.add(id);
      session.endpoint.addWorker(id, given);
      long limit = host.now() + SHARED_DATA_MILLIS;
      when(
          () ->
              !starting.containsKey(id)
                  || session.endpoint.status().phase() == Phase.SERVING
                  || suspended()
                  || (host.now() >= limit && session.endpoint.awaitsSharedData(host.now())),
          () -> endStart(id, null));
    }
  }

  private void endStart(int id, @Nullable Failure failure) {
    Consumer<@Nullable Failure> done = starting.remove(id);
    if (done != null) {
      done.accept(failure);
    }
  }

  /** Ends once the worker has no instances and, if it was the last, this member has drained. */
  public void removeWorker(int id, Runnable done) {
    scheduleFlush();
    endStart(id, closedEarly(service));
    if (activeWorkers.remove(id)) {
      session.endpoint.removeWorker(id);
      session.endpoint.flush(host.now());
    }
    when(
        () ->
            !workers.contains(id)
                || (withdrawals == 0 && session.endpoint.finished(host.now(), id)),
        () -> {
          workers.remove(id);
          done.run();
        });
  }

  /** The failure of a worker that was removed while it started. */
  public static Failure closedEarly(String service) {
    return new Failure(
        Failure.UNAVAILABLE, "the verticle was undeployed before it could serve " + service);
  }

  @Override
  public void drain(Runnable done) {
    scheduleFlush();
    if (ownRequests.anyPending() && !session.endpoint.othersServe()) {
      // The only server completes its own requests first, because no server could run them after
      // its drain. A minority does not wait: its requests may be blocked on another server's keys
      // until the process is killed.
      BooleanSupplier ended = ownRequests.soFar();
      when(
          () ->
              ended.getAsBoolean()
                  || conditions.cutOff()
                  || wait.standing(host.now()) == Standing.SEEKING,
          () -> beginDrain(done));
    } else {
      beginDrain(done);
    }
  }

  private void beginDrain(Runnable done) {
    scheduleFlush();
    drains++;
    when(() -> withdrawals == 0 && session.endpoint.drained(host.now()), done);
  }

  @Override
  public void awaitRequests(Consumer<Boolean> done) {
    scheduleFlush();
    when(ownRequests.soFar(), () -> done.accept(ownRequests.quiet()));
  }

  @Override
  public void refuseRequests() {
    refusing = true;
  }

  @Override
  public void endDrain() {
    scheduleFlush();
    drains--;
    assert drains >= 0 : service;
    refusing = false;
  }

  private boolean suspended() {
    return drains > 0 || !ready() || !membership.mayServe();
  }

  private boolean ready() {
    return filled && deployment != 0 && session.member.equals(membership.self());
  }

  private void withPeer(Consumer<KeyedEndpoint> action, Consumer<Failure> refusal) {
    if (ready() && deferred.isEmpty()) {
      action.accept(session.endpoint);
    } else if (deferred.size() >= Settings.MAX_REQUESTS) {
      refusal.accept(
          new Failure(Failure.TOO_MANY, Settings.MAX_REQUESTS + " requests wait for the peer"));
    } else {
      deferred.add(new Deferred(action, refusal));
      checkPeer();
    }
  }

  /** Fails the deferred work unless the peer is running, and so about to be reported. */
  private void checkPeer() {
    // A drain waits for the other servers to answer, which they never do if the peer has stopped.
    boolean draining =
        membership.self() != null && session.endpoint.status().phase() == Phase.DRAINING;
    if (checkingPeer || (deferred.isEmpty() && !draining)) {
      return;
    }
    checkingPeer = true;
    int asked = deferred.size();
    Consumer<@Nullable Failure> checked =
        input(
            failure -> {
              checkingPeer = false;
              if (failure != null) {
                List<Deferred> refused = deferred.subList(0, Math.min(asked, deferred.size()));
                refused.forEach(each -> each.refusal.accept(failure));
                refused.clear();
                if (draining && failure.code() == Failure.UNAVAILABLE) {
                  membership.lost();
                }
              }
            });
    host.read(stateKey, listing -> checked.accept(present(listing) ? null : NOT_RUNNING), checked);
  }

  private static boolean present(KeyListing listing) {
    return listing.members().stream().anyMatch(each -> each.self() && each.state().present());
  }

  private List<Announcement> announcements(KeyListing listing) {
    return listing.entries().stream().flatMap(entry -> encoding.decode(entry).stream()).toList();
  }

  private void membersChanged() {
    connect();
    String self = membership.self();
    // A peer that was redeployed under another name is another member.
    boolean renamed = self != null && !self.equals(session.member);
    boolean replace = renamed && session.endpoint.status().phase() == Phase.IDLE;
    if (self == null || renamed || deployment == 0) {
      session.endpoint.abort(NOT_RUNNING.message());
    }
    if (self != null && replace) {
      session = new Session(self);
      activeWorkers.forEach(id -> session.endpoint.addWorker(id, settings));
    }
    membership.applyTo(session.endpoint, host.now(), replace);
    if (ready()) {
      deferred.forEach(each -> each.action.accept(session.endpoint));
      deferred.clear();
    }
    scheduleFlush();
  }

  /** Follows a redeployment of the peer, and returns whether there was one. */
  private boolean connect() {
    long before = deployment;
    deployment = host.serve(stateKey, this::receive);
    return deployment != before;
  }

  private void tick() {
    scheduleFlush();
    if (connect() || (membership.self() != null && !ready())) {
      membersChanged();
    }
    checkPeer();
    session.endpoint.instances.progressed(application.lastRelease());
    // An exclusive service needs shared data, whose wait a shorter delay here does not end.
    if (settings.exclusive()
        && host.seedSearch().remainingMillis(host.now(), Settings.DEFAULT_TAKEOVER_DELAY_MILLIS)
            > 0) {
      session.endpoint.stillSeeking(host.now());
    }
    session.endpoint.tick(host.now());
    if (drains > 0) {
      session.endpoint.failUnserved();
    }
    ownRequests.tick();
    calls.tick();
    session.refresh();
    reportConditions();
  }

  private void reportConditions() {
    Conditions before = conditions;
    conditions =
        new Conditions(
            session.endpoint.cutOff(host.now()),
            session.endpoint.savesHeld(host.now()),
            session.endpoint.timerDelayMillis(host.now()),
            session.endpoint.status().phase() == Phase.SERVING
                ? membership.disagreeing(settings.exclusive())
                : List.of());
    warnings.timerDelay(conditions.timerDelayMillis());
    conditions.report(before, settings, wait, text -> host.log(Level.WARNING, text, null));
  }

  /** Makes a callback an input, which a flush follows. */
  private <T extends @Nullable Object> Consumer<T> input(Consumer<T> callback) {
    return value -> {
      scheduleFlush();
      callback.accept(value);
    };
  }

  /** All inputs that are already queued share one flush. */
  private void scheduleFlush() {
    if (!flushScheduled) {
      flushScheduled = true;
      host.later(this::flush);
    }
  }

  private void flush() {
    assert workers.containsAll(activeWorkers) : service;
    flushScheduled = false;
    session.endpoint.suspend(suspended());
    session.endpoint.setStopping(host.now(), drains > 0 || activeWorkers.isEmpty() || !ready());
    session.endpoint.flush(host.now());
    if (!waiters.isEmpty()) {
      List<Waiter> due = waiters.stream().filter(each -> each.condition.getAsBoolean()).toList();
      waiters.removeAll(due);
      due.forEach(each -> each.action.run());
    }
  }

  private void when(BooleanSupplier condition, Runnable action) {
    waiters.add(new Waiter(condition, action));
  }

  private final class Follower implements ServiceHost.Follower {
    @Override
    public void listed(KeyListing listing) {
      membership.members(listing.members());
      membership.announcements(announcements(listing));
      filled = true;
      membersChanged();
    }

    @Override
    public void changed(MemberEvent event) {
      membership.changed(event);
    }

    @Override
    public void changed(StateEntry entry) {
      membership.announcement(entry.peer(), encoding.decode(entry).orElse(null));
    }

    @Override
    public void lost() {
      membership.lost();
    }
  }

  /** An endpoint with its effects. */
  private final class Session implements KeyedEffects {
    final String member;
    final KeyedEndpoint endpoint;
    private int announcedKeys;
    private long refreshAt = Long.MAX_VALUE;
    private boolean announcementFailed;

    Session(String member) {
      this.member = member;
      this.endpoint = new KeyedEndpoint(member, host.random(), this, wait);
    }

    @Override
    public void send(Transfer transfer) {
      host.call(
          transfer.member(),
          transfer.via(),
          stateKey,
          BatchCodec.encode(transfer.batch()),
          KeyedEndpoint.TRANSFER_MILLIS,
          input(response -> acknowledged(transfer, response)),
          input(failure -> endpoint.transferFailed(host.now(), transfer, outcomeOf(failure))));
    }

    private static Transfer.Failure outcomeOf(Failure failure) {
      return switch (failure.code()) {
        case Failure.UNAVAILABLE -> Transfer.Failure.NOT_DELIVERED;
        case Failure.CONFLICT -> Transfer.Failure.UNSUPPORTED;
        default -> Transfer.Failure.UNKNOWN;
      };
    }

    private void acknowledged(Transfer transfer, Bytes response) {
      Batch.Ack ack;
      try {
        ack = BatchCodec.decodeAck(response);
      } catch (IllegalArgumentException e) {
        endpoint.transferFailed(host.now(), transfer, Transfer.Failure.UNKNOWN);
        return;
      }
      endpoint.acknowledged(host.now(), transfer, ack);
    }

    @Override
    public void announce(Status status) {
      announcementFailed = false;
      refreshAt = host.now() + REFRESH_MILLIS;
      announcedKeys = endpoint.activeKeys();
      if (status.phase() == Phase.IDLE) {
        // A peer that has left has deleted the key itself.
        withdrawals++;
        host.delete(
            stateKey,
            () -> {
              scheduleFlush();
              withdrawals--;
            });
        return;
      }
      host.write(
          stateKey,
          encoding.encode(service, new Announcement(status, settings.exclusive(), announcedKeys)),
          failure -> {
            if (failure == null && status.phase() == Phase.JOINING) {
              arrival.await(caughtUp -> exchange(status));
            } else {
              announced(status, failure);
            }
          });
    }

    /**
     * Waits until the others have this member's announcement, and it has theirs. Members that do
     * not respond in time are treated as being behind a partition.
     */
    private void exchange(Status status) {
      Consumer<Failure> failed = failure -> announced(status, failure);
      host.everywhere(
          _ -> host.read(stateKey, listing -> exchanged(status, listing), failed), failed);
    }

    private void exchanged(Status status, KeyListing listing) {
      announcements(listing).forEach(each -> membership.announcement(each.status().member(), each));
      announced(status, null);
    }

    private void announced(Status status, @Nullable Failure failure) {
      scheduleFlush();
      if (failure == null) {
        endpoint.announced(status);
      } else if (status.equals(endpoint.status()) && !suspended()) {
        announcementFailed = true;
        refreshAt = host.now() + RETRY_MILLIS;
        failStart("cannot announce this member in shared state", failure);
      }
    }

    /**
     * Repeats a failed or deleted announcement, and updates the number of keys in the current one.
     */
    void refresh() {
      if (host.now() >= refreshAt
          && (announcementFailed || deleted() || announcedKeys != endpoint.activeKeys())) {
        announce(endpoint.status());
      }
    }

    /** An operator can delete any state key. Without this one, new clients miss this server. */
    private boolean deleted() {
      return endpoint.status().phase() == Phase.SERVING && !membership.hasAnnouncement(member);
    }

    private void failStart(String problem, Failure failure) {
      if (starting.isEmpty()) {
        warn(problem + ": " + failure.message());
      }
      String text = "cannot serve " + service + ": " + problem + ": " + failure.message();
      for (int id : List.copyOf(starting.keySet())) {
        endStart(id, new Failure(failure.code(), text, failure.cause()));
      }
    }

    @Override
    public void load(Task task) {
      application.load(
          task,
          input(
              state -> {
                calls.ended(task, null);
                endpoint.loaded(host.now(), task, state);
              }),
          input(
              failure -> {
                ended(task, failure, "cannot load key");
                endpoint.loadFailed(host.now(), task, failure.code(), failure.message());
              }));
    }

    @Override
    public void handle(Task task, Bytes request) {
      calls.handling(task.key());
      application.handle(
          task,
          request,
          result -> {
            scheduleFlush();
            if (result.kind() == Result.Kind.SUCCEEDED) {
              calls.ended(task, null);
            }
            endpoint.handled(host.now(), task, result);
          });
    }

    @Override
    public void release(Task task) {
      application.release(
          task,
          input(
              failure -> {
                ended(task, failure, "cannot release key");
                if (endpoint.status().phase() == Phase.DRAINING) {
                  application.noteRelease();
                }
                endpoint.released(host.now(), task, failure == null);
              }));
    }

    @Override
    public void readRoster() {
      roster().read();
    }

    @Override
    public void changeRoster(long token, List<Status> servers) {
      roster().change(token, servers);
    }

    private StoredRoster roster() {
      return new StoredRoster(
          host, encoding, service, input(this::rosterRead), input(this::rosterFailed));
    }

    private void rosterRead(Roster roster) {
      endpoint.roster(host.now(), roster);
    }

    private void rosterFailed(Failure failure) {
      endpoint.rosterFailed();
      if (suspended() || activeWorkers.isEmpty()) {
        return;
      }
      if (failure.code() == Failure.CONFLICT) {
        failStart(
            "an exclusive service requires shared data",
            new Failure(
                Failure.CONFLICT, failure.message() + ". " + SharedDataRemedy.of("KeyedOptions")));
      } else {
        warn(
            "cannot confirm ownership in shared data, whose state /api/v1/health explains: "
                + failure.message());
      }
    }

    @Override
    public void timedOut(Task task, String late) {
      calls.timedOut(task, late);
    }

    @Override
    public void warn(String problem) {
      warnings.warn(problem, null);
    }

    @Override
    public void warnAlways(String problem) {
      host.log(Level.WARNING, problem, null);
    }
  }
}
