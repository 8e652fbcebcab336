package io.gossip.stack;

import io.gossip.stack.Faults.Fault;
import io.gossip.stack.Faults.Kind;
import io.gossip.stack.SessionChecks.Outcome;
import io.gossip.stack.WebRequest.Response;
import io.gossip.stack.WebRequest.Save;
import io.gossip.stack.WebRequest.Status;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** Compares what a {@link Browser} reads in its session with what it was told before. */
final class SessionOracle {
  /** The timeout of a call, and so of a save. */
  private static final long SAVE_MILLIS = 10_000;

  /** A request that takes half as long has waited. */
  private static final long WAIT_MILLIS = SAVE_MILLIS / 2;

  /** Within this time, {@link Copies} and {@link Groups} have noted the effects of an accident. */
  private static final long NOTED_MILLIS = 500;

  private final Cluster cluster;
  private final boolean selfHealing;

  /** The values that the session must have; null for a key that it must not have. */
  private final Map<String, Object> expected = new TreeMap<>();

  /** The ID that the session must have; null if the browser cannot know what it holds. */
  private String id;

  private boolean plainHandler;
  private long visitBegan;
  private long divergedAt = Long.MIN_VALUE;

  /** When a machine last lacked its data directory, which can cost a durable group its quorum. */
  private long directoryDroppedAt = Long.MIN_VALUE;

  SessionOracle(Cluster cluster, boolean selfHealing) {
    this.cluster = cluster;
    this.selfHealing = selfHealing;
    cluster.every(NOTED_MILLIS / 2, this::noteAccidents);
    for (Rule rule : SessionChecks.RULES) {
      cluster.journal.coverage.add(
          rule,
          switch (rule) {
            case SESSIONS_SERVED, NO_WAIT_AFTER_REFUSAL, NO_WAIT_FOR_MADE_UP_COOKIE ->
                _ -> !quietSince(now());
            case CHANGE_SEEN, CHANGE_SEEN_AFTER_OVERLAP, REFUSED_LOGIN_KEEPS_SESSION ->
                _ -> cluster.groups.diverged() || saveMayFail(now(), now());
            default -> _ -> cluster.groups.diverged();
          });
    }
  }

  private void noteAccidents() {
    divergedAt = cluster.groups.diverged() ? now() : divergedAt;
    if (cluster.machines.stream().anyMatch(each -> each.directoryDropped)) {
      directoryDroppedAt = now();
    }
  }

  boolean knowsSession() {
    return id != null;
  }

  void visitBegins(boolean withPlainHandler) {
    plainHandler = withPlainHandler;
    id = null;
    expected.clear();
    visitBegan = now();
  }

  /** Judges any response by itself. */
  void answered(WebRequest request) {
    Response response = request.response;
    if (response.foundId() != null && response.foundId().equals(response.id())) {
      boolean carriesId =
          response.cookie() != null
              && response.cookie().contains(response.id())
              && request.cookie.contains(response.id());
      judge(Rule.COOKIE_ONLY_FOR_NEW_ID, !carriesId, () -> false, request + " sets the old ID");
    }
    // The flush of a slow request rightly fails if its session has ended meanwhile.
    boolean mayFail = (request.work != null || request.refused) && request.save == Save.FLUSH;
    if (quietSince(request.sentAt) && request.server.active() && !mayFail) {
      judge(Rule.SESSIONS_SERVED, prompt(request), () -> false, describeDelay(request));
    }
  }

  /** Judges the read after a first request or a login. */
  void idChanged(WebRequest request, WebRequest read) {
    String newId = request.response.id();
    boolean found = newId.equals(read.response.foundId());
    judgeSeen(request, read, found && shows(read, request.changes), false);
    if (onlyMapsAreFull(request)) {
      judgeWithFullMaps(request, found);
    }
    id = found ? newId : null;
    if (found) {
      expected.putAll(request.changes);
      judgeKept(Rule.SESSION_KEPT, read);
    }
  }

  void loginFailed(WebRequest login) {
    if (onlyMapsAreFull(login) && login.response.id() != null) {
      judgeWithFullMaps(login, false);
    }
    id = null;
  }

  private void judgeWithFullMaps(WebRequest request, boolean stored) {
    judge(Rule.LOGIN_WITH_FULL_MAPS, stored, dataMayBeLost(), request + " is not stored");
  }

  /** Only the member of a refused login knows the old ID, so it must be reachable. */
  void refused(WebRequest login, WebRequest read) {
    if (quietSince(login.sentAt) && read.server.active()) {
      judge(Rule.NO_WAIT_AFTER_REFUSAL, prompt(read), () -> false, describeDelay(read));
    }
    BooleanSupplier lost = dataMayBeLost();
    judgeKept(
        Rule.REFUSED_LOGIN_KEEPS_SESSION,
        read,
        () -> saveMayFail(login.sentAt, read.answeredAt) || lost.getAsBoolean());
  }

  /** Judges the read after some changes, and returns false if one that it lacks may yet arrive. */
  boolean changed(List<WebRequest> page, WebRequest read) {
    boolean seen = true;
    for (WebRequest request : page) {
      expected.keySet().removeAll(request.changes.keySet());
      if (!request.failed()) {
        boolean shown = shows(read, request.changes);
        // Without our handler, nothing tells the next request of a save that it has overtaken.
        if (!plainHandler || request.save == Save.FLUSH) {
          judgeSeen(request, read, shown, page.size() > 1);
        }
        seen &= shown;
      }
    }
    judgeKept(Rule.SESSION_KEPT, read);
    if (seen) {
      expect(page, read);
    }
    return seen || !knowsSession();
  }

  /** Judges a later read, after the first has missed a change. */
  void changedEarlier(List<WebRequest> page, WebRequest read) {
    for (WebRequest request : page) {
      if (!request.failed()) {
        judge(
            Rule.SESSION_KEPT,
            shows(read, request.changes),
            changeMayBeLost(request, read),
            describeMiss(read, request));
      }
    }
    expect(page, read);
  }

  private void expect(List<WebRequest> page, WebRequest read) {
    page.forEach(request -> expected.putAll(request.changes));
    if (page.stream().anyMatch(each -> each.failed() || !shows(read, each.changes))) {
      id = null;
    }
  }

  void incremented(List<WebRequest> page, WebRequest read) {
    int count = Browser.count(read.response.values());
    int added = count - Browser.count(expected);
    long told = page.stream().filter(each -> each.response.status() == Status.OK).count();
    long unknown = page.stream().filter(WebRequest::failed).count();
    judge(
        Rule.NO_SILENT_OVERWRITE,
        added >= told && added <= told + unknown && told + unknown > 0,
        dataMayBeLost(),
        told + " of " + page + " have succeeded, but the count has risen by " + added);
    expected.remove(Browser.COUNT);
    if (!changed(page, read)) {
      id = null;
    }
    expected.put(Browser.COUNT, count);
  }

  void oldIdUsed(WebRequest login, WebRequest replay) {
    judge(
        Rule.OLD_ID_INVALID,
        replay.response.values().isEmpty(),
        dataMayBeLost(),
        replay + " finds values with the cookie from before " + login);
  }

  void endedAfterLogin(WebRequest slow, WebRequest read) {
    judgeKept(slow.changes.isEmpty() ? Rule.SESSION_KEPT : Rule.LOGIN_HOLDS, read);
  }

  void loggedInBefore(List<WebRequest> late, WebRequest login, WebRequest read) {
    if (login.failed()) {
      id = null;
      return;
    }
    id = login.response.id();
    expected.putAll(login.changes);
    // The store must remember the old ID for as long as a request takes without a fault.
    boolean delayed = late.stream().anyMatch(each -> each.answeredAt - login.sentAt > SAVE_MILLIS);
    BooleanSupplier lost = changeMayBeLost(login, read);
    judgeKept(Rule.LOGIN_HOLDS, read, () -> delayed || lost.getAsBoolean());
  }

  /** Judges the reads with the cookies from before and after a logout. */
  void loggedOut(WebRequest logout, List<WebRequest> reads) {
    for (WebRequest read : logout.failed() ? List.<WebRequest>of() : reads) {
      Map<String, Object> values = read.response.values();
      judge(
          Rule.LOGOUT_HOLDS,
          !id.equals(read.response.foundId())
              && values.entrySet().stream().noneMatch(expected.entrySet()::contains),
          dataMayBeLost(),
          read + " finds " + values + " after " + logout);
    }
    id = null;
  }

  void madeUpCookieUsed(WebRequest request) {
    if (quietSince(request.sentAt) && request.server.active()) {
      judge(Rule.NO_WAIT_FOR_MADE_UP_COOKIE, prompt(request), () -> false, describeDelay(request));
    }
  }

  /** The circumstances choose the rule before the result is known. */
  private void judgeSeen(WebRequest request, WebRequest read, boolean seen, boolean overlapped) {
    Rule rule =
        overlapped && request.save != Save.FLUSH
            ? Rule.CHANGE_SEEN_AFTER_OVERLAP
            : Rule.CHANGE_SEEN;
    judge(rule, seen, changeMayBeLost(request, read), describeMiss(read, request));
  }

  private void judgeKept(Rule rule, WebRequest read) {
    judgeKept(rule, read, dataMayBeLost());
  }

  private void judgeKept(Rule rule, WebRequest read, BooleanSupplier excuse) {
    boolean kept = id.equals(read.response.foundId()) && shows(read, expected);
    judge(rule, kept, excuse, describeMiss(read, "the session with " + expected));
    id = kept ? id : null;
  }

  private void judge(Rule rule, boolean held, BooleanSupplier excuse, String evidence) {
    Journal journal = cluster.journal;
    if (held) {
      journal.sessions.count(rule, Outcome.HELD);
      return;
    }
    cluster.time.after(
        NOTED_MILLIS,
        () -> {
          boolean excused = excuse.getAsBoolean();
          journal.sessions.count(rule, excused ? Outcome.EXCUSED : Outcome.BROKEN);
          if (!excused) {
            journal.broken(rule, evidence);
          }
        });
  }

  private static boolean shows(WebRequest read, Map<String, ?> values) {
    Map<String, Object> found = read.response.values();
    return values.keySet().stream()
        .allMatch(key -> Objects.equals(found.get(key), values.get(key)));
  }

  private static boolean prompt(WebRequest request) {
    return !request.failed() && request.answeredAt - request.sentAt < WAIT_MILLIS;
  }

  private static String describeMiss(WebRequest read, Object missed) {
    Object found = read.response.foundId() == null ? "no session" : read.response.values();
    return read + " finds " + found + ", and misses " + missed;
  }

  private static String describeDelay(WebRequest request) {
    return "%s ends after %d ms: %s %s"
        .formatted(
            request,
            request.answeredAt - request.sentAt,
            request.response.status(),
            request.response.failure());
  }

  // The excuses

  /** The excuses of any map, for the writes of the present visit. */
  private BooleanSupplier dataMayBeLost() {
    long since = visitBegan;
    return () ->
        divergedAt >= since
            || cluster.copies.writes.stream()
                .anyMatch(
                    write ->
                        write.at >= since && write.excuse != null && SessionLayer.wrote(write));
  }

  /** Without a flush, the response does not promise that the save succeeds. */
  private BooleanSupplier changeMayBeLost(WebRequest request, WebRequest read) {
    long until = Math.min(read.answeredAt, request.answeredAt + SAVE_MILLIS);
    BooleanSupplier lost = dataMayBeLost();
    return () ->
        (request.save != Save.FLUSH && saveMayFail(request.answeredAt, until))
            || lost.getAsBoolean();
  }

  private boolean saveMayFail(long from, long to) {
    long since = from - Copies.SETTLE_MILLIS;
    return directoryDroppedAt >= since || !dataFaults(since, to).isEmpty();
  }

  private boolean onlyMapsAreFull(WebRequest request) {
    List<Fault> faults = dataFaults(request.sentAt - Copies.SETTLE_MILLIS, request.answeredAt);
    return !faults.isEmpty() && faults.stream().allMatch(each -> each.kind == Kind.FULL_MAPS);
  }

  /** After accidents that need not heal by themselves, shared data may wait for an operator. */
  private boolean quietSince(long time) {
    return selfHealing
        && !cluster.groups.diverged()
        && dataFaults(time - LivenessOracle.RECOVERY_MILLIS, now()).isEmpty();
  }

  private List<Fault> dataFaults(long from, long to) {
    return cluster.faults.between(from, to).stream()
        .filter(each -> each.kind != Kind.STORE_DOWN && each.kind != Kind.OVERLOAD)
        .toList();
  }

  private long now() {
    return cluster.time.now();
  }
}
