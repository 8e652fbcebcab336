package io.gossip.shareddata.sessions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.Slow;
import io.gossip.harness.ProcessCluster;
import io.gossip.shareddata.sessions.SiteCluster.Store;
import io.gossip.shareddata.sessions.SiteVisitor.Page;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What browsers see of their sessions on three processes, with both handlers. */
@Slow
@Timeout(300)
@ParameterizedClass
@EnumSource(Store.class)
class SessionSiteTest {
  private static final String OWN = "/own";
  private static final String PLAIN = "/plain";

  /** Half of the time after which a request gives up waiting for a save. */
  private static final Duration NO_WAIT = Duration.ofMillis(PendingSaves.WAIT_MILLIS / 2);

  @TempDir private static Path folder;
  private static SiteCluster site;

  private final Store store;

  SessionSiteTest(Store store) {
    this.store = store;
  }

  @BeforeParameterizedClassInvocation
  static void start(Store store) throws Exception {
    site = new SiteCluster(store, Files.createDirectory(folder.resolve(store.name())));
    site.start(false);
  }

  @AfterParameterizedClassInvocation
  static void stop() throws InterruptedException {
    site.stop();
  }

  @AfterEach
  void clearTheMap() {
    new SiteVisitor(site, OWN).call("/store?0");
  }

  private static SiteVisitor withCart(String handler) {
    SiteVisitor visitor = new SiteVisitor(site, handler);
    visitor.get("/?put=cart&value=tea");
    return visitor;
  }

  private static List<Page> atOnce(int count, IntFunction<CompletableFuture<Page>> request) {
    return IntStream.range(0, count).mapToObj(request).toList().stream()
        .map(CompletableFuture::join)
        .toList();
  }

  private static Page withoutWait(Supplier<Page> request) {
    long start = System.nanoTime();
    Page page = request.get();
    assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(NO_WAIT);
    return page;
  }

  private static void assertLogsIn(SiteVisitor visitor) {
    assertThat(visitor.get("/login?user=ada").status()).isEqualTo(200);
    Page next = visitor.get("/");
    assertThat(next.user()).isEqualTo("ada");
    assertThat(next.values()).contains(entry("cart", "tea"));
  }

  @ParameterizedTest
  @ValueSource(strings = {OWN, PLAIN})
  void onlyANewIdIsSentAndAnEmptySessionKeepsIt(String handler) {
    SiteVisitor visitor = new SiteVisitor(site, handler);
    String first = visitor.get("/").id();
    assertThat(visitor.get("/").id()).isEqualTo(first);
    String id = visitor.get("/login?user=ada").id();

    for (int i = 0; i < 20; i++) {
      Page page = visitor.get("/?cache&put=seen" + i + "&value=now");
      assertThat(page.id()).isEqualTo(id).isNotEqualTo(first);
      assertThat(page.cookies()).noneMatch(cookie -> cookie.contains(id));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {OWN, PLAIN})
  void theNextRequestSeesEveryLoginAndTheOldIdNothing(String handler) {
    for (int i = 0; i < 100; i++) {
      SiteVisitor visitor = withCart(handler);
      SiteVisitor stranger = visitor.with(visitor.cookie());
      assertLogsIn(visitor);
      Page old = stranger.get("/");
      assertThat(old.user()).isNull();
      assertThat(old.values()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {OWN, PLAIN})
  void aSlowRequestDoesNotUndoALogin(String handler) {
    for (int i = 0; i < 10; i++) {
      SiteVisitor visitor = withCart(handler);
      Supplier<Page> slow = visitor.hold("/?put=upload&value=done");
      assertLogsIn(visitor);
      assertThat(slow.get().status()).isEqualTo(200);
      assertThat(visitor.get("/").user()).isEqualTo("ada");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {OWN, PLAIN})
  void theOtherRequestsOfAPageDoNotUndoItsLogin(String handler) {
    assumeTrue(store != Store.LOCAL, "that store gives each late request a new session");
    for (int page = 0; page < 20; page++) {
      SiteVisitor visitor = withCart(handler);
      String login = page % 2 == 0 ? "/login?user=ada" : "/login?user=ada&flush";
      atOnce(20, i -> visitor.send(i == 0 ? login : "/?put=k" + i + "&value=v"));
      Page next = visitor.get("/");
      assertThat(next.user()).isEqualTo("ada");
      assertThat(next.values()).contains(entry("cart", "tea"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {OWN, PLAIN})
  void aLogoutHoldsAgainstARunningRequest(String handler) {
    SiteVisitor visitor = withCart(handler);
    assertLogsIn(visitor);
    SiteVisitor copy = visitor.with(visitor.cookie());
    Supplier<Page> slow = visitor.hold("/?put=upload&value=done");

    visitor.get("/?logout&flush");
    assertThat(slow.get().status()).isEqualTo(200);

    assertThat(visitor.get("/").user()).isNull();
    assertThat(copy.get("/").user()).isNull();
  }

  @Test
  void theNextRequestSeesSixOverlappingChanges() {
    assertThat(roundsThatMissAChange(OWN, 1_000, 6)).isZero();
    ProcessCluster.log(
        "%s without our handler: of 100 rounds, %d miss a single change, and %d one of six",
        store, roundsThatMissAChange(PLAIN, 100, 1), roundsThatMissAChange(PLAIN, 100, 6));
  }

  /** Each round has its own session, so that a missed change causes no conflict. */
  private static int roundsThatMissAChange(String handler, int rounds, int changes) {
    int missing = 0;
    for (int round = 0; round < rounds; round++) {
      SiteVisitor visitor = withCart(handler);
      atOnce(changes, i -> visitor.send("/?put=k" + i + "&value=v"));
      missing += visitor.get("/").values().size() == 1 + changes ? 0 : 1;
    }
    return missing;
  }

  @ParameterizedTest
  @ValueSource(strings = {OWN, PLAIN})
  void aFailedLoginLeavesTheOldSession(String handler) {
    assumeTrue(store != Store.LOCAL, "that store accepts any value");
    SiteVisitor visitor = withCart(handler);
    String cookie = visitor.cookie();
    assertThat(visitor.get("/login?user=ada&enum").body().getString("error"))
        .startsWith("Cannot store the session's key role");

    for (String failure : List.of("enum", "spoil", "spoil&flush")) {
      visitor.get("/login?user=ada&" + failure);
      Page next = withoutWait(() -> visitor.get("/"));
      assertThat(next.user()).isNull();
      assertThat(next.values()).containsOnly(entry("cart", "tea"));
      assertThat(visitor.cookie()).isEqualTo(cookie);
    }
    assertLogsIn(visitor);
  }

  @Test
  void requestsWithoutACookieTakeNoRoomFromUsersOrOtherData() {
    SiteVisitor returning = withCart(PLAIN);
    returning.get("/");
    SiteVisitor gone = withCart(PLAIN);
    // Their sessions take one and a half times maxDataBytes.
    String large = "/?put=token&value=" + "x".repeat(1_000);
    for (int i = 0; i < 100; i++) {
      atOnce(48, _ -> new SiteVisitor(site, PLAIN).send(large));
      assertLogsIn(withCart(PLAIN));
    }

    assertLogsIn(returning);
    assertThat(gone.get("/").values().isEmpty()).isEqualTo(store == Store.RAFT);
    assertThat(returning.call("/window").status()).isEqualTo(200);
    for (int i = 0; i < 30; i++) {
      assertThat(returning.call("/store?" + SiteCluster.MAX_DATA_BYTES / 48).status())
          .isEqualTo(200);
    }
  }

  @Test
  void aFullMapStopsNeitherLoginsNorWindows() {
    assumeTrue(store == Store.RAFT, "only Raft has a limit for sessions");
    SiteVisitor visitor = withCart(PLAIN);
    int bytes = SiteCluster.MAX_DATA_BYTES / 16;
    while (bytes > 0) {
      bytes = visitor.call("/store?" + bytes).status() == 200 ? bytes : bytes / 2;
    }

    assertLogsIn(visitor);
    assertLogsIn(withCart(OWN));
    assertThat(visitor.call("/window").status()).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(strings = {OWN, PLAIN})
  void aMadeUpCookieCostsOneRead(String handler) throws Exception {
    SiteVisitor visitor = withCart(handler);
    String id = visitor.get("/").id();
    String madeUp = visitor.cookie().replace(id, "0".repeat(id.length()));
    long before = site.reads();

    for (int i = 0; i < 50; i++) {
      assertThat(withoutWait(() -> visitor.with(madeUp).get("/?flush")).values()).isEmpty();
    }

    assertThat(site.reads() - before).isEqualTo(store == Store.LOCAL ? 0 : 50);
  }
}
