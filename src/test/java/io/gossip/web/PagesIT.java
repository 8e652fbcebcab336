package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ReducedMotion;
import io.gossip.bus.Schemas;
import io.gossip.member.Member;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.storage.StorageOptions;
import io.gossip.storage.StorageVerticle;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Navigation between the dashboard's pages, and the pages other than the member list. */
class PagesIT extends NineOnThePage {
  /** Finds the elements that overflow the main area. */
  private static final String BESIDE =
      """
      () => {
        const { right } = document.querySelector("main").getBoundingClientRect();
        return [...document.querySelectorAll("main .toolbar > *, main .counts > *, main .health *")]
          .filter(part => part.getBoundingClientRect().right > right + 1)
          .map(part => part.className + " " + part.textContent);
      }\
      """;

  @Test
  void eachPageAddsABrowserHistoryEntry() {
    look.at("");
    look.find(".pages a", "Members").click();
    look.find(".search").fill("api-4");
    assertThat(look.find("tr.row")).hasCount(1);
    look.find(".subpages a", "Topology").click();
    assertThat(look.find(".zones li")).hasCount(1);
    look.find(".subpages a", "Topology").click(); // already open, so no history entry
    look.page.goBack();
    assertThat(look.page).hasURL(Pattern.compile("\\?q=api-4&page=members$"));
    assertThat(look.find("tr.row")).hasCount(1);
    look.page.goBack();
    assertThat(look.find(".health")).isVisible();
    assertThat(look.find(".picture [data-member]")).hasCount(9);
    look.page.goForward();
    assertThat(look.find(".pages [aria-current]")).hasText("Members");
  }

  @Test
  void theSearchAlsoFiltersLatenciesAndEvents() {
    peer.distances((a, b) -> 2);
    look.at("?page=latency&q=api-4");
    assertThat(look.find(".matrix tbody tr:not(.zone-line)")).hasCount(1);
    assertThat(look.find(".matrix thead th")).hasCount(9);
    look.find(".pages a", "History").click();
    look.find(".subpages a", "Events").click();
    assertThat(look.find(".search")).hasValue("api-4");
    assertThat(look.find(".event")).hasCount(1);
    look.find(".search").fill("");
    assertThat(look.find(".event")).hasCount(9);
    peer.happened(MemberEventType.ALIVE, peer.known("api-4"), "is back", 0);
    assertThat(look.find(".event").first()).hasText(Pattern.compile("^api-4 is back(now|\\d+ s)$"));
    peer.happened(MemberEventType.UPDATE, peer.known("api-4"), "restarted", 0);
    assertThat(look.find(".event").first())
        .hasText(Pattern.compile("^api-4 restarted(now|\\d+ s)$"));
  }

  @Test
  void linksInAPastViewKeepItsTime() {
    look.at("");
    assertThat(look.find(".picture [data-member]")).hasCount(9);
    look.find(".link-button").click();
    look.find(".past").click();
    assertThat(look.page).hasURL(Pattern.compile("\\?at=\\d+$"));
    assertThat(look.find(".pages a", "Members"))
        .hasAttribute("href", Pattern.compile("^\\?page=members&at=\\d+$"));
    Locator link = look.find(".picture [data-member='api-4'] a");
    link.dispatchEvent("pointerdown");
    assertThat(link).hasAttribute("href", Pattern.compile("\\?at=\\d+&member=api-4$"));
  }

  @Test
  void aPastViewThatFailsToLoadCanBeClosed() {
    look.page.route(
        Pattern.compile(".*/api/v1/film.*"),
        route -> route.fulfill(new Route.FulfillOptions().setStatus(500).setBody("{}")));
    look.expects("status of 500").at("?at=" + System.currentTimeMillis());
    assertThat(look.find(".machine .notice")).hasText("The server returned status 500.");
    look.find(".machine button", "Close").click();
    assertThat(look.find(".machine")).hasCount(0);
    assertThat(look.page).hasURL(Pattern.compile("/$"));
  }

  @Test
  void aPeriodThatEndsBeforeItStartsStillShowsASummary() {
    long now = System.currentTimeMillis();
    look.at("?page=history&from=" + (now - 600_000) + "&until=" + (now - 700_000));
    assertThat(look.find(".summary")).isVisible();
  }

  @Test
  void everyPageBelongsToOneOfSixTabs() {
    look.at("");
    assertThat(look.find(".pages a"))
        .hasText(
            new String[] {"Overview", "Members", "Services", "Shared data", "History", "Metrics"});
    Map.of(
            "members", "Members List",
            "map", "Members Topology",
            "latency", "Members Latency",
            "views", "Members Views",
            "services", "Services",
            "cluster", "Shared data",
            "history", "History Incidents",
            "events", "History Events",
            "charts", "Metrics")
        .forEach(
            (page, names) -> {
              look.at("?page=" + page).find("main h2").waitFor();
              assertEquals(
                  names, String.join(" ", look.find("nav [aria-current]").allTextContents()));
            });
  }

  @Test
  void theOverviewIgnoresTheSearchOfTheListAlsoAfterAReload() {
    look.at("?q=api-4&page=members");
    assertThat(look.find("tr.row")).hasCount(1);
    look.find(".pages a", "Overview").click();
    assertThat(look.page).hasURL(Pattern.compile("\\?q=api-4$"));
    look.page.reload();
    assertThat(look.find(".picture [data-member]")).hasCount(9);
  }

  @Test
  void furtherFindingsAreNotReadAsFurtherMembers() {
    changes("api-5", MemberEventType.FAILED, MemberState.DEAD, "", 0);
    peer.stats(differing("api-4"));
    look.at("?page=members");
    assertThat(look.find(".health-line .verdict")).hasText("1 of 9 members has failed");
    assertThat(look.find(".more-findings")).hasText("+1 other finding");
  }

  @Test
  void theHistoryDescribesAPeriodAndLinksToIt() throws Exception {
    look.at("");
    assertThat(look.find(".picture [data-member]")).hasCount(9);
    site.postJson("/api/v1/tags", "{\"tags\":{\"role\":\"web\"}}");
    String[] elsewhere = {"content-type", "application/json", "origin", "https://evil.example"};
    site.anonymous().post("/api/v1/leave", "{}", elsewhere);
    site.anonymous().post("/api/v1/leave", "{}", elsewhere);
    peer.says(new JsonObject("{\"name\":\"deploy\",\"payload\":\"djI=\",\"lamport\":3}"));
    assertThat(look.find(".event[data-type='user-event']")).hasCount(1);
    changes("api-5", MemberEventType.SUSPECT, MemberState.SUSPECT, "", 0);
    changes("api-5", MemberEventType.FAILED, MemberState.DEAD, "its port refuses", 0);
    changes("api-2", MemberEventType.FAILED, MemberState.DEAD, "no answer", 0);
    changes("api-5", MemberEventType.ALIVE, MemberState.ALIVE, "", 0);
    look.at("?page=history");
    assertThat(look.find(".summary")).containsText("api-5 and api-2 were declared failed.");
    assertThat(look.find(".summary"))
        .containsText("api-2 had not come back by the end of this period. api-5 came back.");
    assertThat(look.find(".summary")).containsText("The event deploy (v2) was received, ");
    assertThat(look.find(".history .event", "api-5 became suspect.")).hasCount(1);
    assertThat(look.find(".history .event", "api-5 was declared failed after being suspect"))
        .hasCount(1);
    assertThat(look.find(".history .event", "api-5 came back")).hasCount(1);
    assertThat(look.find(".history .event[data-kind=action]"))
        .containsText("The owner of this peer changed the tags of this peer.");
    assertThat(look.find(".history .event[data-kind=no-action]"))
        .containsText(
            "A client at 127.0.0.1 tried to make this peer leave the cluster, but was refused (2 times).");
    look.isAccessible();
    look.shots("history");
    look.find(".history button", "Copy link").click();
    assertThat(look.page).hasURL(Pattern.compile("page=history&from=\\d{13}&until=\\d{13}$"));
    changes("api-8", MemberEventType.FAILED, MemberState.DEAD, "", 0);
    look.page.reload();
    assertThat(look.find(".summary")).containsText("api-5 and api-2 were declared failed.");
  }

  @Test
  void theSummaryNamesATagThatAllFailedMembersShare() {
    for (String name : List.of("api-2", "api-5", "api-8")) {
      changes(name, MemberEventType.FAILED, MemberState.DEAD, "no answer", 0);
    }
    look.at("?page=history");
    assertThat(look.find(".summary")).containsText("This includes every member with zone=eu-3.");
    changes("store-6", MemberEventType.FAILED, MemberState.DEAD, "no answer", 0);
    assertThat(look.find(".summary")).containsText("api-8 and store-6 were declared failed.");
    assertThat(look.find(".summary")).not().containsText("zone");
  }

  @Test
  void theHistoryShowsHowLongViewsDiffered() throws Exception {
    StorageOptions options = new StorageOptions().setAddress("nine").setKind("memory");
    String store = vertx.deployVerticle(new StorageVerticle(options)).await(10, TimeUnit.SECONDS);
    peer.happened(
        MemberEventType.UPDATE, FakePeer.member("api-2", 2, MemberState.ALIVE, 60), "", 60);
    peer.stats(differing("api-4", "api-7"));
    look.at("?page=history");
    assertThat(look.find(".history .event[data-kind=differed]"))
        .hasText(
            Pattern.compile(
                "^api-4 and api-7 had a different view of the cluster for \\d+ seconds?\\."));
    peer.stop(); // the store would wait for the last event of a running peer
    vertx.undeploy(store).await(10, TimeUnit.SECONDS);
  }

  private static JsonObject differing(String... names) {
    JsonObject agreement =
        new JsonObject()
            .put("agreed", false)
            .put("differing", new JsonArray(List.of(names)))
            .put("view", "9f86d081884c7d65")
            .put("layer", "0000000000000001");
    return FakePeer.stats().put("agreement", agreement);
  }

  @Test
  void aLonePeerShowsJoinInstructionsInsteadOfAnEmptyTable() {
    share(new JsonArray());
    for (String name : peer.names()) {
      if (!name.equals("api-1")) {
        peer.happens(MemberEventType.REAP, peer.known(name), "");
      }
    }
    look.at("?page=views");
    assertThat(look.find(".views")).hasText("There are no other members.");
    look.at("");
    assertThat(look.find(".verdict")).hasText("This peer is the only member");
    assertThat(look.find(".next")).containsText("gossip agent --join 10.0.4.1:7946");
  }

  @Test
  void theWallIsNeverGreenWithStaleData() throws Exception {
    look.page.emulateMedia(new Page.EmulateMediaOptions().setReducedMotion(ReducedMotion.REDUCE));
    look.expects("ERR_").at("?page=wall");
    assertThat(look.find(".wall")).hasClass(Pattern.compile("tone-alive"));
    assertThat(look.find(".wall .many")).hasText("9of 9 alive");
    look.isAccessible();
    // Skips the 20 seconds without an update after which the wall is covered.
    look.page.evaluate("document.querySelector('.cover').getAnimations()[0].finish()");
    assertThat(look.find(".cover")).hasCSS("opacity", "1");
    site.close();
    assertThat(look.find(".wall .verdict")).containsText("Disconnected for");
    assertThat(look.find(".wall")).not().hasClass(Pattern.compile("tone-alive"));
    look.page.keyboard().press("Escape");
    assertThat(look.find(".pages")).isVisible();
  }

  @Test
  void theWallDoesNotCountMembersThatLeft() {
    changes("api-2", MemberEventType.LEAVE, MemberState.LEFT, "left", 0);
    changes("api-5", MemberEventType.FAILED, MemberState.DEAD, "", 0);
    look.at("?page=wall");
    assertThat(look.find(".wall .many")).hasText("7of 8 alive");
    assertThat(look.find(".wall .verdict")).hasText("1 of 8 members has failed");
  }

  @Test
  void theWallFitsAThousandMembersOnAnyScreen() throws Exception {
    TroubledGroup group = new TroubledGroup(vertx, 1000);
    Site large = Site.on(vertx, group.prefix()).following();
    try (Dashboard wall = new Dashboard(chromium, large).at("?page=wall")) {
      assertThat(wall.find(".wall .verdict")).hasText("All 1,000 members are alive and agree.");
      for (List<Integer> size :
          List.of(List.of(360, 740), List.of(768, 1024), List.of(1280, 800))) {
        wall.page.setViewportSize(size.get(0), size.get(1));
        assertEquals(
            0,
            wall.page.evaluate(
                "(() => { const { scrollWidth, clientWidth } = document.querySelector('.wall');"
                    + " return scrollWidth - clientWidth; })()"),
            size + " px");
      }
    }
  }

  /** Above 200 members, tables are split, groups are collapsed and maps show only markers. */
  @Test
  @Timeout(400)
  void pagesOfALargeClusterAreAccessible() throws Exception {
    TroubledGroup group = new TroubledGroup(vertx, 250);
    Site large = Site.on(vertx, group.prefix()).following();
    large.heard(group.comesTo("zones"));
    Map<String, String> pages =
        Map.ofEntries(
            Map.entry("", ".health .finding"),
            Map.entry("?page=members", "tr.row"),
            Map.entry("?page=members&view=tiles", ".tile"),
            Map.entry("?page=members&view=shared", ".everyone tr"),
            Map.entry("?page=map", ".spot"),
            Map.entry("?page=map&by=~rtt", ".space .spot"),
            Map.entry("?page=latency", ".matrix td[title]"),
            Map.entry("?page=views", ".views .verdict"),
            Map.entry("?page=events", ".event"),
            Map.entry("?page=history", ".summary"),
            Map.entry("?member=node-1", ".steps-of-one"),
            Map.entry("?page=wall", ".wall .concerned"));
    try (Dashboard view = new Dashboard(chromium, large)) {
      view.page.setDefaultTimeout(60_000);
      pages.forEach(
          (address, shown) -> {
            view.at(address).find(shown).first().waitFor();
            view.isAccessible();
          });
    }
  }

  @Test
  void sharedStateHasOneColumnPerKey() {
    JsonArray entries = new JsonArray();
    for (String name : List.of("api-2", "api-5", "store-3")) {
      entries.add(key(name, "load", 0.5));
    }
    entries.add(key("api-2", "note", "<b>"));
    share(entries);
    look.at("?page=members&view=shared");
    assertThat(look.find(".everyone thead")).hasText(Pattern.compile("load\\s*note$"));
    assertThat(look.find(".everyone tr[data-member='api-2']")).containsText("0.5<b>");
    assertThat(look.find(".everyone tr[data-member='api-1']")).containsText("9 of 9");
    look.isAccessible();
    look.shots("shared-state");
  }

  @Test
  void aVoterIsNamedOnItsPageAndALostQuorumOnTheOverview() {
    long now = System.currentTimeMillis();
    JsonObject voting =
        new JsonObject()
            .put("leader", "api-2")
            .put("leaderSince", now - 60_000)
            .put("term", 4)
            .put("voters", new JsonArray().add("api-1").add("api-2").add("api-5"))
            .put("votersSince", new JsonArray().add(now - 180_000).add(now - 120_000).add(0))
            .put("missing", new JsonArray())
            .put("locks", new JsonArray());
    peer.stats(FakePeer.stats().put("voting", voting));
    share(new JsonArray());
    look.at("?member=api-2");
    assertThat(look.find(".facts .fact", "Raft voter"))
        .hasText(Pattern.compile("Raft votersince .*\\d\\d:\\d\\d, leader since .*\\d\\d:\\d\\d"));
    JsonArray missing = new JsonArray().add("api-1").add("api-5");
    peer.stats(FakePeer.stats().put("voting", voting.copy().put("missing", missing)));
    look.at("");
    assertThat(look.find(".health")).containsText("Quorum lost");
    assertThat(look.find(".health")).containsText("2 of 3 Raft voters are unreachable");
  }

  @Test
  void menusAreOpenedUsedAndLeftByKeyboard() {
    look.at("?page=members");
    look.find(".columns-button").focus();
    look.page.keyboard().press("Enter");
    look.page.keyboard().press("Tab");
    look.page.keyboard().press("Space");
    assertThat(look.find("thead", "Incarnation")).isVisible();
    look.page.keyboard().press("Escape");
    assertThat(look.find(".of-columns .over")).hasCount(0);
    assertThat(look.find(".columns-button")).isFocused();
    assertThat(look.page).hasURL(Pattern.compile("columns=incarnation"));
    look.find("tr.row a").first().focus();
    look.page.keyboard().press("Enter");
    assertThat(look.find("#member")).isFocused();
    assertEquals(1, look.find("h1").count());
    String member = look.find("#member").textContent();
    look.page.goBack();
    assertThat(look.find("tr.row[data-member='" + member + "'] a")).isFocused();
  }

  @Test
  void nothingOverflowsThePageAtAnyWidth() {
    share(new JsonArray());
    for (int width : List.of(360, 768, 1280, 1920)) {
      look.page.setViewportSize(width, 900);
      for (String address :
          List.of("", "?page=members", "?page=map", "?page=events", "?page=history")) {
        look.at(address);
        assertThat(look.find("main [data-member], main .event, main .summary").first()).isVisible();
        assertEquals(List.of(), look.page.evaluate(BESIDE), width + " " + address);
      }
    }
  }

  @Test
  void findingsAreRefreshedEverySecondAfterAMembershipChange() {
    assertThat(look.at("?page=events").find("header .word")).hasText("live");
    changes("api-5", MemberEventType.FAILED, MemberState.DEAD, "", 0);
    assertThat(look.find(".health-line")).containsText("failed");
    AtomicInteger requests = new AtomicInteger();
    look.page.onRequest(request -> requests.addAndGet(request.url().endsWith("/health") ? 1 : 0));
    // The regular refresh accounts for two requests in this time.
    look.page.waitForCondition(
        () -> requests.get() >= 5, new Page.WaitForConditionOptions().setTimeout(9_000));
  }

  @Test
  void theSelectedTabIsFullyVisibleOnAPhone() {
    look.page.setViewportSize(360, 740);
    look.at("?page=members");
    assertThat(look.find(".pages [aria-current]")).hasText("Members");
    assertEquals(0, look.page.evaluate("document.querySelector('.pages').scrollLeft"));
    look.at("?page=charts");
    assertThat(look.find(".pages [aria-current]")).isInViewport();
    look.at("?page=cluster"); // the longest tab must stay clear of the faded edge
    assertEquals(
        true,
        look.page.evaluate(
            "document.querySelector('.pages [aria-current]').getBoundingClientRect().right + 28"
                + " < document.querySelector('.pages').getBoundingClientRect().right"));
  }

  private void changes(
      String name, MemberEventType type, MemberState state, String why, long secondsAgo) {
    Member member = FakePeer.changed(peer.known(name), state);
    peer.happened(type, member, why, secondsAgo);
  }

  private void share(JsonArray entries) {
    JsonObject list = new JsonObject().put("peers", new JsonObject()).put("entries", entries);
    Schemas.assertValid("state-list-answer", list);
    peer.answers("state-list", list);
  }

  private static JsonObject key(String name, String key, Object value) {
    return new JsonObject()
        .put("peer", name)
        .put("key", key)
        .put("value", value)
        .put("version", new JsonObject().put("generation", 1).put("counter", 2))
        .put("since", System.currentTimeMillis());
  }
}
