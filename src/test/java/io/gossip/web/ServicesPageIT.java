package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.gossip.Futures.await;
import static io.gossip.Futures.within;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.app.Gossip;
import io.gossip.assembly.LocalMember;
import io.gossip.bus.Schemas;
import io.gossip.cli.Console;
import io.gossip.client.GossipClient;
import io.gossip.client.KeyedException;
import io.gossip.client.KeyedInstance;
import io.gossip.client.KeyedService;
import io.gossip.client.NotExclusive;
import io.gossip.client.SingletonDeployment;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.monitoring.Monitoring;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.gossip.services.calls.CallKind;
import io.gossip.services.calls.CallSeries;
import io.gossip.services.calls.Cause;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The Services page of a member that runs no service itself. */
@Timeout(120)
class ServicesPageIT extends InTheBrowser {
  private static final String MARKUP = "<img src=x>\u202e";

  private final LoopbackPeers peers = new LoopbackPeers();

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  private static Deployable job() {
    return context -> Future.succeededFuture();
  }

  private static KeyedService serve(GossipClient client, String service) throws Exception {
    KeyedService carts = client.keyed(service);
    await(
        carts.serve(
            NotExclusive.keyed(),
            key -> Future.succeededFuture(""),
            (cart, request) -> Future.succeededFuture(cart),
            (key, cart) -> Future.succeededFuture()));
    return carts;
  }

  @Test
  void showsWhereSingletonsRunAndHowKeysAreDistributed() throws Exception {
    List<String> seeds =
        List.of(
            "127.0.0.1:"
                + peers.start(LoopbackPeers.options("agent").setAddress("agent")).actualPort());
    for (String name : List.of("shop-1", "shop-2")) {
      peers.start(LoopbackPeers.options(name).setAddress(name).setSeeds(seeds));
    }
    try (Dashboard dashboard = new Dashboard(chromium, Site.on(peers.vertx(), "agent"))) {
      dashboard.at("").find(".pages a", "Services").click();
      assertThat(dashboard.find("main")).containsText("No reachable member runs a keyed service");

      serve(peers.client("shop-1"), "carts");
      KeyedService carts = serve(peers.client("shop-2"), "carts");
      SingletonDeployment first =
          await(peers.client("shop-1").singleton("billing", () -> job(), NotExclusive.singleton()));
      await(
          peers
              .client("shop-2")
              .singleton(
                  MARKUP,
                  () -> context -> Future.failedFuture("expected by the test"),
                  NotExclusive.singleton().setRetryMillis(600_000)));
      assertThat(dashboard.find(".is-singletons tbody tr", "billing"))
          .hasText(Pattern.compile("^billingRunningshop-1[\\d:]+–No1$"));
      assertThat(dashboard.find(".is-singletons tbody tr", "Not running"))
          .hasText(
              Pattern.compile(
                  "^<img src=x>.u202eNot running––.*expected by the test"
                      + "Waiting to retry on shop-2–1$"));
      assertThat(dashboard.find(".is-servers tbody tr"))
          .containsText(new String[] {"shop-1Serving50%", "shop-2Serving50%"});
      for (int key = 0; key < 40; key++) {
        await(carts.request("cart-" + key, ""));
      }
      SingletonDeployment second =
          await(peers.client("shop-2").singleton("billing", () -> job(), NotExclusive.singleton()));
      // A candidate reports a move only if it has seen the earlier instance.
      Waiting.until(
          peers.vertx(), 20, () -> Future.succeededFuture(second.member()), Optional::isPresent);
      await(first.close());
      assertThat(dashboard.find(".is-singletons tbody tr", "billing").locator("td").nth(1))
          .hasText("shop-2");
      assertThat(dashboard.find(".last-move")).containsText("Moved because shop-1");
      assertThat(dashboard.find(".is-keyed > .toolbar")).containsText("40 active keys");
      assertThat(dashboard.find(".is-rate .detail")).hasText("40 from 1 member");
      assertThat(dashboard.find("main img")).hasCount(0);
      dashboard.isAccessible();
      dashboard.shots("services");

      dashboard.at("");
      assertThat(dashboard.find(".not-running .role")).hasText("singleton <img src=x>\\u202e");
      dashboard.isAccessibleInEveryLayout();
      dashboard.shots("overview-singleton-down");
    }
  }

  @Test
  void showsTheLastAndNextRunOfEachJob() throws Exception {
    GossipClusterOptions options = new GossipClusterOptions().setSharedData("memory");
    options.setExpectNodes(1).setGossip(LoopbackPeers.options("shop-1").setAddress("shop-1"));
    Gossip gossip = within(60, Gossip.start(peers.vertx(), options));
    Instant later = Instant.parse("2100-06-15T12:00:00Z");
    Promise<Void> imported = Promise.promise();
    await(gossip.schedule("census", _ -> later, (_, _) -> Future.succeededFuture()));
    await(gossip.schedule("import", Duration.ofSeconds(1), (_, _) -> imported.future()));
    await(
        gossip.schedule(
            MARKUP,
            Duration.ofSeconds(2),
            (_, _) -> Future.failedFuture(new IOException("disk full"))));
    Site site = Site.on(peers.vertx(), "shop-1");
    try (Dashboard dashboard = new Dashboard(chromium, site).at("?page=services")) {
      assertThat(dashboard.find(".is-jobs tbody tr", "import"))
          .hasText(Pattern.compile("^importRunningshop-1[\\d:]+ Started on shop-1[\\d:]+$"));
      assertThat(dashboard.find(".is-jobs tbody tr", "census"))
          .hasText(Pattern.compile("^censusWaitingshop-1–.*2100.*1$"));
      imported.complete();
      assertThat(dashboard.find(".is-jobs tbody tr", "import"))
          .hasText(Pattern.compile(" Succeeded after .* on shop-1"));
      assertThat(dashboard.find(".is-jobs tbody tr", "disk full"))
          .hasText(Pattern.compile("^<img src=x>.u202eFailedshop-1.* Failed after .*: disk full"));
      assertThat(dashboard.find(".cluster-page .notice")).containsText("has failed");
      assertThat(dashboard.find(".is-singletons")).hasCount(0);
      assertThat(dashboard.find("main img")).hasCount(0);
      dashboard.isAccessibleInEveryLayout();
      dashboard.shots("services-jobs");
    }
    Schemas.assertValid("services", site.get("/api/v1/services?activity=true").json());
    Schemas.assertValid("stats", await(gossip.client().stats()));
    String health = site.get("/api/v1/health").body();
    assertTrue(health.contains("job-failed"), health);
    String metrics = site.get("/metrics").body();
    assertTrue(
        metrics.contains(
            "gossip_job_next_run_timestamp_seconds{name=\"census\"} "
                + (double) later.getEpochSecond()),
        metrics);
    assertTrue(metrics.contains("gossip_job_last_run_timestamp_seconds{name=\"import\"}"), metrics);
    String text = Console.run("services", "--web=" + site.verticle.url()).out();
    assertTrue(text.matches("(?s).*census +shop-1 +- +- +" + later + ".*"), text);
    assertTrue(text.matches("(?s).*import +shop-1 +\\S+Z +succeeded .*"), text);
  }

  @Test
  void theServersExplainTheErrorsFromTheHandler() throws Exception {
    peers.group("shop-1", "shop-2");
    KeyedInstance cart =
        request ->
            "save".equals(request.body())
                ? Future.failedFuture(new IOException("disk full"))
                : Future.failedFuture("alice has no credit");
    await(
        peers
            .client("shop-2")
            .keyed("carts")
            .serve(NotExclusive.keyed(), key -> Future.succeededFuture(cart)));
    for (String body : List.of("save", "pay", "pay")) {
      assertThrows(
          KeyedException.class,
          () -> await(peers.client("shop-1").keyed("carts").request("cart-1", body)));
    }
    Site site = Site.on(peers.vertx(), "shop-1");
    try (Dashboard dashboard = new Dashboard(chromium, site).at("?page=services")) {
      assertThat(dashboard.find(".is-errors .detail")).hasText("3 from the handler");
      assertThat(dashboard.find(".is-servers [data-label=Errors]")).hasText("3 (1 unexpected)");
      assertThat(dashboard.find(".last-error"))
          .containsText(
              new String[] {
                "Handler failed on shop-2: disk full", "Handler on shop-2 returned error 500"
              });
      dashboard.shots("services-errors");
    }
    JsonObject json = site.get("/api/v1/services?activity=true").json();
    Schemas.assertValid("services", json);
    assertFalse(json.encode().contains("alice"), json.encode());
    String text = Console.run("services", "carts", "--web=" + site.verticle.url()).out();
    assertTrue(text.contains("3 (1 unexpected)"), text);
    assertTrue(text.contains("last error response of carts (handler on shop-2"), text);
  }

  @Test
  void leadsFromTheOverviewToAKeyAndToItsServer() throws Exception {
    peers.group("shop-1", "shop-2");
    KeyedService carts = serve(peers.client("shop-2"), "carts");
    await(peers.client("shop-1").singleton("billing", () -> job(), NotExclusive.singleton()));
    peers.vertx().setPeriodic(50, due -> carts.request(MARKUP, ""));
    try (Dashboard dashboard = new Dashboard(chromium, Site.on(peers.vertx(), "shop-2"))) {
      List<String> urls = new ArrayList<>();
      dashboard.page.onRequest(request -> urls.add(request.url()));
      dashboard.at("");
      assertThat(dashboard.find("[data-member=shop-2] .share")).hasText("carts 100%");
      assertThat(dashboard.find("[data-member=shop-1] .is-singleton")).containsText("billing");
      assertThat(dashboard.find(".is-traffic [data-label=Requests]"))
          .hasText(Pattern.compile("^[1-9][\\d.]*/s$"));
      assertThat(dashboard.find(".raft-summary")).hasCount(0);
      dashboard.isAccessibleInEveryLayout();
      dashboard.shots("overview-services");

      dashboard.find(".is-traffic a", "carts").first().click();
      assertThat(dashboard.find(".is-busiest tbody th")).hasText("<img src=x>\\u202e");
      assertLocation(dashboard, "cart-9", "cart-9 belongs to shop-2. It is not active.");
      assertLocation(dashboard, MARKUP, "<img src=x>\\u202e belongs to shop-2. Active and");
      assertThat(dashboard.find(".is-keyed > .toolbar")).containsText("1 active key");
      assertThat(dashboard.find("main img")).hasCount(0);
      assertThat(dashboard.page).hasURL(Pattern.compile("\\?page=services&service=carts$"));
      assertEquals(List.of(), urls.stream().filter(url -> url.contains("cart-9")).toList());
      dashboard.isAccessibleInEveryLayout();
      dashboard.shots("service-keys");

      dashboard.find(".is-servers a", "shop-2").click();
      assertThat(dashboard.find(".workload tbody tr")).hasText("cartsServing100%1");
      dashboard.find(".internal summary").click();
      assertThat(dashboard.find(".internal tr", "keyed.carts")).isVisible();
      assertThat(dashboard.find(".set-key")).isVisible();
      assertThat(dashboard.find(".keys button")).hasCount(0);
      dashboard.isAccessibleInEveryLayout();
      dashboard.shots("member-services");
    }
    WebOptions readOnly = new WebOptions().setPort(0).setAddress("shop-2").setActions("off");
    try (Dashboard reader = new Dashboard(chromium, new Site(peers.vertx(), readOnly))) {
      reader.at("?page=services");
      assertThat(reader.find("main")).containsText("Only operators can look up keys");
      assertThat(reader.find(".key-tools")).hasCount(0);
    }
  }

  @Test
  void theOverviewRefreshesItsHeadlineWhenAServiceFails() throws Exception {
    peers.group("shop-1");
    serve(peers.client("shop-1"), "carts");
    Monitoring monitoring = LocalMember.of(peers.vertx(), "shop-1").monitoring();
    try (Dashboard dashboard = new Dashboard(chromium, Site.on(peers.vertx(), "shop-1"))) {
      // The event stream would also refresh the headline, only later. This stub only keeps the page
      // connected.
      dashboard.page.addInitScript(
          """
          const real = window.fetch;
          const tick = new TextEncoder().encode('event: user-event\\ndata: {"name":"tick"}\\n\\n');
          window.fetch = async (url, options) => !url.includes("events?run=") ? real(url, options)
            : new Response(new ReadableStream({ start(stream) { setInterval(() => stream.enqueue(tick), 1000); } }), { headers: options.headers });
          """);
      assertThat(dashboard.at("").find(".is-traffic")).containsText("Serving");
      long now = monitoring.now();
      monitoring
          .calls()
          .series(CallKind.KEYED_LOAD, "carts")
          .failed(now - 5_000, now, Cause.of("the store is down"));
      assertThat(dashboard.find(".is-traffic")).containsText("Failing");
      assertThat(dashboard.find(".health")).containsText("the store is down");
    }
  }

  private static void assertLocation(Dashboard dashboard, String key, String expected) {
    dashboard.page.getByLabel("Where is this key?").fill(key);
    dashboard.page.keyboard().press("Enter");
    assertThat(dashboard.find(".location")).containsText(expected);
  }

  @Test
  void showsProblemsAndWarnsBeforeTheLastServerEntersMaintenance() throws Exception {
    peers.group("shop-1", "shop-2");
    for (String member : List.of("shop-1", "shop-2")) {
      serve(peers.client(member), "carts");
    }
    serve(peers.client("shop-1"), "orders");
    Monitoring monitoring = LocalMember.of(peers.vertx(), "shop-2").monitoring();
    CallSeries loads = monitoring.calls().series(CallKind.KEYED_LOAD, "carts");
    CallSeries requests = monitoring.calls().series(CallKind.KEYED_REQUEST, "stock");
    try (Dashboard dashboard = new Dashboard(chromium, Site.on(peers.vertx(), "shop-1"))) {
      dashboard.at("?page=services");
      long now = monitoring.now();
      loads.failed(now - 5_000, now, Cause.of(MARKUP));
      requests.failed(now - 5_000, now, Cause.of("no member serves stock"));
      assertThat(dashboard.find("[data-service=carts] .is-servers tbody tr"))
          .containsText(new String[] {"shop-1Service failing", "shop-2Service failing"});
      assertThat(dashboard.find(".cluster-page .notice", "carts"))
          .containsText("<img src=x>\\u202e. Check the service's store");
      assertThat(dashboard.find("[data-service=stock]")).containsText("No member serves it.");
      assertThat(dashboard.find("[data-service=orders] .is-servers tbody tr"))
          .containsText("shop-1Serving");
      assertThat(dashboard.find("main img")).hasCount(0);
      dashboard.isAccessible();
      dashboard.shots("services-failing");

      assertThat(dashboard.find("[data-service=carts] .last-error"))
          .containsText("Load failed on shop-2: <img src=x>\\u202e");

      loads.reset();
      requests.reset();
      assertThat(dashboard.find(".cluster-page .notice")).hasCount(0);
      assertThat(dashboard.find("[data-service=stock]")).hasCount(0);

      dashboard.find(".actions-button").click();
      dashboard.find(".actions .do", "Announce maintenance").click();
      dashboard.find("dialog button", "Continue").click();
      assertThat(dashboard.find("dialog .effect")).containsText("move to other members: carts.");
      assertThat(dashboard.find("dialog .notice")).containsText("It is the last server of orders.");
      dashboard.isAccessible();
      dashboard.shots("maintenance");
    }
  }
}
