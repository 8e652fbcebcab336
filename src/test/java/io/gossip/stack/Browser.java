package io.gossip.stack;

import static io.vertx.core.Future.succeededFuture;

import io.gossip.shareddata.sessions.PendingSaves;
import io.gossip.stack.WebRequest.Response;
import io.gossip.stack.WebRequest.Save;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.ext.web.Session;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * A user with a cookie jar, whose requests go to any ready member. A visit begins with an empty
 * jar. Each of its pages makes some requests at once, and then reads the session for the {@link
 * SessionOracle}. It ends with a logout, or when the browser cannot know what the session holds.
 */
final class Browser {
  enum Page {
    CHANGE,
    CHANGES_OF_DIFFERENT_KEYS,
    CHANGES_OF_ONE_KEY,
    LOGIN,
    LOGIN_DURING_A_SLOW_REQUEST,
    LOGIN_BEFORE_LATE_REQUESTS,
    REFUSED_LOGIN,
    LOGOUT_DURING_A_SLOW_REQUEST,
    MADE_UP_COOKIE
  }

  /** The key that concurrent requests increment. */
  static final String COUNT = "page-count";

  private static final List<Page> USUAL_PAGES =
      List.of(
          Page.CHANGE,
          Page.CHANGE,
          Page.CHANGE,
          Page.CHANGES_OF_DIFFERENT_KEYS,
          Page.CHANGES_OF_DIFFERENT_KEYS,
          Page.CHANGES_OF_ONE_KEY,
          Page.CHANGES_OF_ONE_KEY,
          Page.LOGIN,
          Page.LOGIN,
          Page.LOGIN_DURING_A_SLOW_REQUEST,
          Page.LOGOUT_DURING_A_SLOW_REQUEST,
          Page.LOGOUT_DURING_A_SLOW_REQUEST,
          Page.LOGIN_BEFORE_LATE_REQUESTS,
          Page.REFUSED_LOGIN,
          Page.MADE_UP_COOKIE);

  private static final List<String> KEYS = List.of("a", "b", "c", "d", "e", "f");
  private static final int MAX_THINK_MILLIS = 5_000;
  private static final long TIMEOUT_MILLIS = 30_000;

  /** Without a fault, a save ends within this time. */
  private static final long SAVE_MILLIS = 2_000;

  private final Cluster cluster;
  private final Random random;
  private final SessionOracle oracle;
  private final Map<AppProcess, SessionLayer> servers = new HashMap<>();

  /** Null while the jar is empty. */
  private String cookie;

  /** The second cookies in the jar, and when each expires. */
  private final Map<Integer, Long> savingTags = new TreeMap<>();

  /** Whether the application of this visit uses the store without our handler. */
  private boolean plainHandler;

  private int values;

  /** Empty for all pages. */
  private List<Page> only = List.of();

  Browser(Cluster cluster, Random random, boolean selfHealing) {
    this.cluster = cluster;
    this.random = random;
    this.oracle = new SessionOracle(cluster, selfHealing);
  }

  Browser only(Page page) {
    only = List.of(page);
    return this;
  }

  /** Opens one page after another, for as long as the {@link Writers} write. */
  void browse() {
    pause(1 + random.nextInt(MAX_THINK_MILLIS))
        .compose(_ -> oracle.knowsSession() ? open(drawPage()).mapEmpty() : beginVisit().mapEmpty())
        .onComplete(_ -> browse(), this::crashed);
  }

  /** Makes one request that stores a session of this size, and forgets its cookie. */
  void visitWithoutJar(int bytes) {
    WebRequest request = new WebRequest("a request without a cookie", Save.FLUSH);
    request.also(session -> session.put("a", new byte[bytes]));
    send(request, null).onComplete(_ -> oracle.answered(request), this::crashed);
  }

  /** A future would otherwise swallow the exception, and end the browser silently. */
  private void crashed(Throwable cause) {
    cluster.journal.threw(cause);
  }

  private Page drawPage() {
    return Setup.pick(random, only.isEmpty() ? USUAL_PAGES : only);
  }

  private Future<?> open(Page page) {
    return switch (page) {
      case CHANGE -> change(1);
      case CHANGES_OF_DIFFERENT_KEYS -> change(2 + random.nextInt(KEYS.size() - 1));
      case CHANGES_OF_ONE_KEY -> increment();
      case LOGIN -> logIn();
      case LOGIN_DURING_A_SLOW_REQUEST -> logInDuringASlowRequest();
      case LOGIN_BEFORE_LATE_REQUESTS -> logInBeforeLateRequests();
      case REFUSED_LOGIN -> failToLogIn();
      case LOGOUT_DURING_A_SLOW_REQUEST -> logOutDuringASlowRequest();
      case MADE_UP_COOKIE -> makeUpCookie();
    };
  }

  // The pages

  /** Half of the new sessions are empty. */
  private Future<?> beginVisit() {
    cookie = null;
    savingTags.clear();
    plainHandler = random.nextInt(3) == 0;
    oracle.visitBegins(plainHandler);
    WebRequest first = new WebRequest("the first request", drawSave());
    if (random.nextBoolean()) {
      first.put("a", value());
    }
    return send(first).compose(_ -> first.failed() ? succeededFuture() : verifyNewId(first));
  }

  private Future<?> change(int requests) {
    List<String> keys = new ArrayList<>(KEYS);
    Collections.shuffle(keys, random);
    List<WebRequest> page = new ArrayList<>();
    for (String key : keys.subList(0, requests)) {
      page.add(
          new WebRequest("a change", drawSave()).put(key, random.nextInt(5) > 0 ? value() : null));
    }
    return sendAll(page).compose(_ -> verify(page));
  }

  /** Only a flush tells a request of its conflict. Each also changes a key of its own. */
  private Future<?> increment() {
    List<WebRequest> page = new ArrayList<>();
    for (String key : KEYS.subList(0, 2 + random.nextInt(2))) {
      page.add(
          new WebRequest("an increment", Save.FLUSH)
              .put(key, value())
              .also(session -> session.put(COUNT, count(session.data()) + 1)));
    }
    return sendAll(page)
        .compose(_ -> read())
        .andThen(read -> oracle.incremented(page, read.result()));
  }

  static int count(Map<String, Object> session) {
    return (int) session.getOrDefault(COUNT, 0);
  }

  private Future<?> logIn() {
    String old = cookie;
    WebRequest login = login();
    return send(login)
        .compose(
            _ ->
                login.failed()
                    ? succeededFuture(login).andThen(_ -> oracle.loginFailed(login))
                    : verifyNewId(login))
        .compose(
            _ ->
                oracle.knowsSession()
                    ? replay(old).andThen(read -> oracle.oldIdUsed(login, read.result()))
                    : succeededFuture());
  }

  private Future<?> logInDuringASlowRequest() {
    WebRequest slow = new WebRequest("a slow request", drawSave());
    if (random.nextBoolean()) {
      slow.put("late", value());
    }
    return during(slow, this::logIn)
        .compose(
            _ ->
                oracle.knowsSession()
                    ? read().andThen(read -> oracle.endedAfterLogin(slow, read.result()))
                    : succeededFuture());
  }

  /** The page's other requests have the old ID, and arrive during or after the login. */
  private Future<?> logInBeforeLateRequests() {
    List<WebRequest> late = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      late.add(new WebRequest("a late request", Save.LATER));
      late.getLast().delayMillis = random.nextLong(1L << random.nextInt(1, 10));
    }
    Future<?> answered = sendAll(late);
    WebRequest login = login();
    return Future.all(answered, send(login))
        .compose(_ -> read())
        .andThen(read -> oracle.loggedInBefore(late, login, read.result()));
  }

  /** The value becomes one that cannot be stored after the session has accepted it. */
  private Future<?> failToLogIn() {
    WebRequest login =
        login()
            .also(
                session -> {
                  List<Object> roles = new ArrayList<>();
                  session.put("roles", roles);
                  roles.add(new Object());
                });
    login.refused = true;
    return send(login).compose(_ -> read()).andThen(read -> oracle.refused(login, read.result()));
  }

  private Future<?> logOutDuringASlowRequest() {
    String old = cookie;
    WebRequest slow =
        random.nextBoolean()
            ? login()
            : new WebRequest("a slow request", drawSave()).put("late", value());
    WebRequest logout = new WebRequest("a logout", Save.FLUSH).also(Session::destroy);
    return during(slow, () -> send(logout))
        .compose(_ -> pause(SAVE_MILLIS))
        .compose(_ -> Future.all(replay(cookie), replay(old)))
        .andThen(reads -> oracle.loggedOut(logout, reads.result().list()));
  }

  /** A stranger changes the ID in a new cookie of their own. */
  private Future<?> makeUpCookie() {
    WebRequest first = new WebRequest("a stranger's request", Save.FLUSH);
    return send(first, null)
        .compose(
            _ -> {
              if (first.failed()) {
                return succeededFuture();
              }
              String id = first.response.id();
              String madeUp = first.response.cookie().replace(id, "0".repeat(id.length()));
              WebRequest request = new WebRequest("a made-up cookie", Save.NEVER);
              return send(request, madeUp).andThen(_ -> oracle.madeUpCookieUsed(request));
            });
  }

  private WebRequest login() {
    return new WebRequest("a login", drawSave()).put("user", value()).also(Session::regenerateId);
  }

  private Save drawSave() {
    return random.nextBoolean() ? Save.FLUSH : Save.LATER;
  }

  /** No value is used twice. */
  private String value() {
    return "v" + values++;
  }

  /** Runs an action after a request has got its session, and ends that request afterwards. */
  private Future<?> during(WebRequest slow, Supplier<Future<?>> action) {
    Promise<Void> work = Promise.promise();
    slow.work = work.future();
    Future<?> answered = send(slow);
    return Future.any(slow.running.future(), answered)
        .compose(_ -> pause(1))
        .compose(_ -> action.get())
        .compose(
            _ -> {
              slow.sentAt = cluster.time.now(); // Its own work is no delay of the store.
              work.complete();
              return answered;
            });
  }

  // The reads

  private Future<WebRequest> verifyNewId(WebRequest request) {
    return read().andThen(read -> oracle.idChanged(request, read.result()));
  }

  /** A change that the next request has missed must still arrive. */
  private Future<?> verify(List<WebRequest> page) {
    return read()
        .compose(
            next ->
                oracle.changed(page, next)
                    ? succeededFuture()
                    : pause(SAVE_MILLIS)
                        .compose(_ -> read())
                        .andThen(later -> oracle.changedEarlier(page, later.result())));
  }

  /** Repeats the request until it succeeds. */
  private Future<WebRequest> read() {
    WebRequest read = new WebRequest("a read", Save.LATER);
    return send(read)
        .compose(_ -> read.failed() ? pause(1_000).compose(_ -> read()) : succeededFuture(read));
  }

  /** Like {@link #read}, with a copy of a cookie. */
  private Future<WebRequest> replay(String copy) {
    WebRequest read = new WebRequest("a replay", Save.NEVER);
    return send(read, copy)
        .andThen(_ -> oracle.answered(read))
        .compose(
            _ -> read.failed() ? pause(1_000).compose(_ -> replay(copy)) : succeededFuture(read));
  }

  // The network

  private Future<?> sendAll(List<WebRequest> page) {
    return Future.all(page.stream().map(this::send).toList());
  }

  /** Uses the jar. */
  private Future<?> send(WebRequest request) {
    savingTags.values().removeIf(expiry -> expiry <= cluster.time.now());
    request.savingTags = plainHandler ? List.of() : List.copyOf(savingTags.keySet());
    return send(request, cookie)
        .andThen(
            _ -> {
              String set = request.response.cookie();
              if (set != null) {
                cookie = set.equals(Response.EXPIRED) ? null : set;
              }
              request
                  .response
                  .savingTag()
                  .ifPresent(
                      tag -> savingTags.put(tag, cluster.time.now() + PendingSaves.WAIT_MILLIS));
              oracle.answered(request);
            });
  }

  /** Waits until a member is ready, and never ends once the deployment is being stopped. */
  private Future<?> send(WebRequest request, String sent) {
    Promise<Response> response = Promise.promise();
    request.cookie = sent;
    cluster.whenever(
        () -> !ready().isEmpty(),
        () -> {
          if (cluster.writers.writing()) {
            transmit(request, Setup.pick(random, ready()), response);
          }
        });
    return response
        .future()
        .andThen(
            told -> {
              request.response = told.result();
              request.answeredAt = cluster.time.now();
            });
  }

  private List<AppProcess> ready() {
    return cluster.running().stream()
        .filter(each -> each.ready() && !each.machine.foreign)
        .toList();
  }

  private void transmit(WebRequest request, AppProcess server, Promise<Response> response) {
    request.server = server;
    request.sentAt = cluster.time.now();
    SessionLayer layer = servers.computeIfAbsent(server, _ -> new SessionLayer(server, random));
    server.after(
        request.delayMillis + random.nextInt(2),
        () -> {
          layer
              .handle(request)
              .onComplete(
                  told -> cluster.time.after(random.nextInt(2), () -> response.tryComplete(told)),
                  this::crashed);
        });
    cluster.whenever(
        () ->
            response.future().isComplete()
                || !server.up()
                || cluster.time.now() > request.sentAt + TIMEOUT_MILLIS,
        () -> response.tryComplete(Response.failed("no response")));
  }

  private Future<Void> pause(long millis) {
    return Future.future(due -> cluster.time.after(millis, due::complete));
  }
}
