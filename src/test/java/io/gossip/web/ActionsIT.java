package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import io.gossip.bus.EventHeard;
import io.gossip.client.Registration;
import io.gossip.member.Bytes;
import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What an operator does on the page: actions on live peers, and tables saved as files. */
@Timeout(120)
class ActionsIT extends Operator {
  private static final List<String> NAMES = List.of("ops-1", "api-1", "api-2", "store-1");

  private static final String KEY = Base64.getEncoder().encodeToString(new byte[32]);
  private static final Path SOURCES = Path.of("src/main/page");
  private static final Path SERVED = Path.of("target/classes/io/gossip/web/page");
  private static final Map<String, GossipVerticle> STARTED = new HashMap<>();
  @TempDir private static Path folder;
  private static LoopbackPeers peers;
  private static SystemChromium chromium;
  private static Site site;

  @BeforeAll
  static void openGroup() throws Exception {
    chromium = new SystemChromium();
    PlaywrightAssertions.setDefaultAssertionTimeout(10_000);
    peers = new LoopbackPeers();
    start(NAMES.get(0));
    site = Site.on(peers.vertx(), "ops-1").following();
    for (String name : NAMES.subList(1, NAMES.size())) {
      start(name);
    }
    look = new Dashboard(chromium, site).asOwner();
  }

  @AfterAll
  static void closeGroup() throws Exception {
    if (chromium == null) {
      return;
    }
    try {
      look.close();
    } finally {
      chromium.close();
      peers.close();
    }
  }

  /** One page serves all tests, as one operator's page would. */
  @BeforeEach
  void open() {
    if (!look.page.url().equals(site.verticle.url() + "/?page=members")) {
      look.at("?page=members");
    } else if (dialog().count() > 0) {
      look.page.keyboard().press("Escape");
    }
    assertThat(dialog()).hasCount(0);
  }

  @Test
  void membersAreSavedAsShownAndNoSpreadsheetRunsThem() throws Exception {
    for (String name : NAMES) {
      assertThat(row(name)).isVisible();
    }
    look.find(".search").fill("store");
    assertThat(look.find("tr.row")).hasCount(1);
    List<String> lines = lines(saved("members", "CSV", "csv"));
    assertEquals(2, lines.size());
    assertTrue(lines.get(0).startsWith("\uFEFFstate,name,host,port,since,"), lines.get(0));
    assertTrue(lines.get(1).startsWith("alive,store-1,127.0.0.1,"), lines.get(1));
    assertTrue(lines.get(1).contains("'=1+2"), lines.get(1));
    JsonArray json = new JsonArray(saved("members", "JSON", "json"));
    assertEquals(1, json.size());
    assertEquals("=1+2", json.getJsonObject(0).getJsonObject("tags").getString("note"));
    String modules = site.verticle.url() + "/modules/";
    look.page.route(
        modules + "**",
        asked -> {
          String file = asked.request().url().substring(modules.length());
          Path root = file.startsWith("lib/") ? SERVED : SOURCES;
          asked.fulfill(new Route.FulfillOptions().setPath(root.resolve(file)));
        });
    assertEquals(
        List.of("'=1+2", "'-2", "'@SUM(A1)", "a", "\"'\t'=b\"", "-2", "\"x\"\"y,\"", ""),
        look.page.evaluate(
            "async () => { const { csvField } = await import('./modules/exports.js');"
                + " return ['=1+2', '-2', '@SUM(A1)', 'a', '\\t=b', -2, 'x\"y,', null]"
                + ".map(csvField); }"));
  }

  @Test
  void eventsAndStateKeysAreSavedToo() throws Exception {
    site.postJson("/api/v1/state/set", "{\"key\":\"load\",\"value\":{\"cpu\":0.5}}");
    look.at("?member=ops-1");
    assertThat(look.find(".keys tbody tr", "load")).isVisible();
    JsonObject key =
        new JsonArray(saved("state-keys", "JSON", "json"))
            .stream()
                .map(JsonObject.class::cast)
                .filter(entry -> entry.getString("key").equals("load"))
                .findFirst()
                .orElseThrow();
    assertEquals(0.5, key.getJsonObject("value").getDouble("cpu"));
    look.at("?page=latency");
    List<String> pairs = lines(saved("round-trips", "CSV", "csv"));
    assertEquals(1 + 6, pairs.size());
    look.at("?page=events");
    List<String> events = lines(saved("events", "CSV", "csv"));
    assertTrue(events.stream().anyMatch(line -> line.contains("member-join,store-1,alive")));
  }

  @Test
  void aStateKeyIsSetChangedAndDeletedOnTheMembersPage() throws Exception {
    look.at("?member=ops-1");
    look.find(".set-key").click();
    look.page.keyboard().press("Enter");
    assertThat(dialog().locator(".wrong")).hasText("Enter a key.");
    field("Key").fill("limits");
    field("Value").fill("{\"cpu\": 0.5}");
    field("Expires after").selectOption("1 hour");
    field("Channel").fill("ops");
    look.isAccessible();
    press("Continue");
    assertThat(dialog().locator(".effect"))
        .containsText("limits will be set to {\"cpu\":0.5} and replicated to");
    assertThat(dialog().locator(".effect")).containsText("visible only in the channel ops.");
    assertThat(dialog().locator(".effect")).containsText("The key expires after 1 h");
    press("Set limits");
    assertThat(dialog().locator(".result")).containsText("limits was set to {\"cpu\":0.5}.");
    press("Close");
    Locator row = look.find(".keys tbody tr", "limits");
    assertThat(row).containsText("channel ops");
    look.shots("member-keys");
    row.getByText("Edit").click();
    field("Value").fill("12e4567");
    press("Continue");
    assertThat(dialog().locator(".effect")).containsText("the string \"12e4567\"");
    press("Back");
    field("Value").fill("not so much");
    press("Continue");
    assertThat(dialog().locator(".effect")).containsText("the string \"not so much\"");
    press("Set limits");
    press("Close");
    assertThat(row).containsText("\"not so much\"");
    row.getByText("Delete").click();
    assertThat(dialog().locator(".effect")).containsText("limits will be deleted");
    press("Delete limits");
    assertThat(dialog().locator(".result")).containsText("limits was deleted.");
    press("Close");
    assertThat(row).hasCount(0);
  }

  @Test
  void tagsAreChangedAfterTheirEffectWasNamed() {
    choose("Change tags");
    look.page.keyboard().press("Enter");
    assertThat(dialog().locator(".wrong")).hasText("No tags have changed.");
    press("Add a tag");
    field("Name of tag 2").fill("zone");
    field("Value of tag 2").fill("eu-1");
    look.isAccessible();
    look.shotsOfWindow("action-form");
    press("Continue");
    assertThat(dialog().locator(".effect")).containsText("The tags of ops-1 will change");
    assertThat(dialog().locator(".effect li")).hasText("zone is added: eu-1");
    look.isAccessible();
    press("Change tags");
    assertThat(dialog().locator(".result")).containsText("zone=eu-1");
    press("Close");
    assertThat(row("ops-1")).containsText("zone=eu-1");
  }

  @Test
  void oneTagIsChangedWithoutRevertingWhatTheApplicationSetMeanwhile() throws Exception {
    String update = "/api/v1/tags/update";
    site.postJson(update, "{\"set\":{\"tier\":\"gold\",\"build\":\"1\"}}");
    look.at("?member=ops-1");
    look.find("[aria-label='Edit tag tier']").click();
    field("Value of tag 1").fill("silver");
    site.postJson(update, "{\"set\":{\"build\":\"2\"}}");
    press("Continue");
    assertThat(dialog().locator(".effect li")).hasText("tier gold becomes silver");
    press("Change tags");
    assertThat(dialog().locator(".result")).containsText("build=2");
    assertThat(dialog().locator(".result")).containsText("tier=silver");
    press("Close");
    site.postJson(update, "{\"remove\":[\"build\"]}");
    look.find("[aria-label='Edit tag tier']").click();
    look.find("[aria-label='Remove tag tier']").click();
    press("Continue");
    press("Change tags");
    assertThat(dialog().locator(".result")).containsText("role=ops");
    press("Close");
    assertThat(look.find(".fact :is(:text-is('tier'), :text-is('build'))")).hasCount(0);
  }

  @Test
  void aPeerLeavesAndRejoins() {
    choose("Leave the cluster");
    assertThat(dialog().locator(".effect")).containsText("ops-1 will notify");
    assertThat(button("Cancel")).isFocused();
    look.isAccessible();
    look.shotsOfWindow("action-confirm");
    press("Cancel");
    assertThat(dialog()).hasCount(0);
    assertThat(row("ops-1")).hasAttribute("data-state", "alive");
    choose("Leave the cluster");
    press("Leave the cluster");
    assertThat(dialog().locator(".result")).containsText("ops-1 has left the cluster.");
    press("Close");
    assertThat(row("ops-1")).hasAttribute("data-state", "left");
    look.find(".actions-button").click();
    assertThat(look.find(".actions button", "Leave the cluster")).isDisabled();
    assertThat(look.find("#about-leave")).hasText("ops-1 has already left.");
    choose("Rejoin");
    press("Rejoin");
    assertThat(dialog().locator(".result")).containsText("ops-1 has rejoined the cluster.");
    press("Close");
    assertThat(row("ops-1")).hasAttribute("data-state", "alive");
  }

  @Test
  void aMaintenanceIsAnnouncedAndEnded() {
    choose("Announce maintenance");
    field("Duration").selectOption("1 hour");
    press("Continue");
    assertThat(dialog().locator(".effect")).containsText("ops-1 will be in maintenance until");
    press("Start maintenance");
    assertThat(dialog().locator(".result")).containsText("Maintenance announced for 1 h.");
    press("Close");
    assertThat(row("ops-1")).containsText("maintenance");
    choose("Announce maintenance");
    press("Continue");
    press("End maintenance");
    press("Close");
    assertThat(row("ops-1")).not().containsText("maintenance");
  }

  @Test
  void anEventIsSentToAll() throws Exception {
    Promise<EventHeard> heard = Promise.promise();
    Registration listening = peers.client("api-1").onEvents(heard::tryComplete);
    choose("Send an event");
    field("Name").fill("deploy");
    field("Payload").fill("v2 für alle");
    press("Continue");
    assertThat(dialog().locator(".effect")).containsText("with a payload of 12 bytes");
    press("Send event");
    assertThat(dialog().locator(".result")).containsText("The event deploy was sent");
    assertEquals("deploy", heard.future().await(10, TimeUnit.SECONDS).name());
    assertEquals("v2 für alle", heard.future().result().payload().text());
    listening.close();
    press("Close");
    look.find(".pages a", "Overview").click();
    assertThat(look.find(".log .event").first()).containsText("deploy event sent");
  }

  @Test
  void whatThePeerRefusesIsShownInItsWords() {
    look.expects("status of 413");
    choose("Send an event");
    field("Name").fill("large");
    field("Payload").fill("x".repeat(2000));
    press("Continue");
    press("Send event");
    assertThat(dialog().locator(".result")).containsText("Action failed");
    assertThat(dialog().locator(".result")).containsText("must not exceed 1024 bytes");
    press("Back");
    assertThat(field("Name")).hasValue("large");
    look.page.keyboard().press("Escape");
    assertThat(dialog()).hasCount(0);
    assertThat(look.find(".actions-button")).isFocused();
  }

  @Test
  void aQueryShowsEachAnswerAsItComes() {
    Promise<Bytes> late = Promise.promise();
    Registration answering =
        peers
            .client("api-1")
            .onQuery("load", query -> Future.succeededFuture(Bytes.ofText("0.42 ü")));
    Registration answeringLate = peers.client("api-2").onQuery("load", query -> late.future());
    choose("Send a query");
    field("Name").fill("load");
    field("Timeout").selectOption("5 seconds");
    press("Continue");
    assertThat(dialog().locator(".effect")).containsText("The query load will be sent to");
    press("Send query");
    assertThat(dialog().locator(".busy .answers tbody tr")).hasText("api-10.42 ü");
    assertThat(dialog().locator(".busy")).containsText("acknowledged, 1 response so far.");
    assertThat(dialog().locator("[role=timer]")).containsText("s left");
    late.complete(Bytes.ofText("9.8"));
    assertThat(dialog().locator(".busy .answers tbody tr").last()).hasText("api-29.8");
    look.shotsOfWindow("action-query-running");
    assertThat(dialog().locator(".result .answers tbody tr")).hasCount(2);
    assertThat(dialog().locator(".result .help")).containsText("store-1");
    look.isAccessible();
    look.shotsOfWindow("action-query");
    answering.close();
    answeringLate.close();
  }

  @Test
  void joiningTellsWhatCameOfEachAddress() throws Exception {
    GossipVerticle other = peers.start(options("guest-1"));
    choose("Join a cluster");
    field("Addresses").fill("127.0.0.1:" + other.actualPort() + "\n127.0.0.1:1");
    press("Continue");
    assertThat(dialog().locator(".effect li")).hasCount(2);
    press("Join");
    assertThat(dialog().locator(".result")).containsText("Joined through 1 of 2 addresses.");
    assertThat(dialog().locator(".outcomes li").last()).containsText("127.0.0.1:1");
    press("Close");
    assertThat(row("guest-1")).hasAttribute("data-state", "alive");
    LoopbackPeers.nodeOf(other).leaveGroup().await(10, TimeUnit.SECONDS);
    assertThat(row("guest-1")).hasAttribute("data-state", "left");
    choose("Remove member");
    press("Continue");
    assertThat(dialog().locator(".effect")).containsText("guest-1");
    press("Remove guest-1");
    press("Close");
    assertThat(row("guest-1")).hasCount(0);
  }

  @Test
  void aFailedMemberIsDeclaredAsLeftFromItsPage() throws Exception {
    GossipVerticle lost = start("lost-1");
    assertThat(row("lost-1")).isVisible();
    LoopbackPeers.nodeOf(lost).close().await(10, TimeUnit.SECONDS);
    look.at("?member=lost-1");
    assertThat(look.find(".member-name .now")).containsText("failed");
    look.find(".member-actions button", "Mark as left").click();
    press("Continue");
    assertThat(dialog().locator(".effect")).containsText("failed for");
    press("Mark lost-1 as left");
    press("Close");
    assertThat(look.find(".member-name .now")).containsText("left");
  }

  @Test
  void theKeyIsRotatedInThreeStepsWithTheirCoverage() throws Exception {
    choose("Rotate the cluster key");
    assertThat(dialog().locator(".held li")).hasCount(1);
    look.isAccessible();
    String key = field("New key").inputValue();
    field("New key").fill("short");
    press("Install on");
    assertThat(dialog().locator(".wrong")).containsText("The key must be");
    field("New key").fill(key);
    press("Install on");
    assertThat(dialog().locator(".step.is-past .coverage")).hasCount(1);
    press("Activate on");
    assertThat(dialog().locator(".step.is-past .coverage")).hasCount(2);
    assertThat(dialog().locator(".step.is-past .coverage").first())
        .containsText("members confirmed");
    look.shotsOfWindow("action-keys-coverage");
    press("Remove on");
    assertThat(dialog().locator(".finished")).containsText("Key rotation is complete.");
    assertThat(dialog().locator(".new-key code")).hasText(key);
    assertEquals(
        Set.of(key), peers.client("api-1").listKeys().await(10, TimeUnit.SECONDS).keys().keySet());
  }

  @Test
  void thePanelIsReachedByKeyboard() {
    look.at("");
    look.find(".actions-button").focus();
    look.page.keyboard().press("Enter");
    assertThat(look.find(".actions .do").first()).isEnabled();
    look.isAccessible();
    look.shots("actions");
    for (int tabs = 0; tabs < 5 && look.find(".actions .do:focus").count() == 0; tabs++) {
      look.page.keyboard().press("Tab");
    }
    assertThat(look.find(".actions button", "Join a cluster")).isFocused();
    look.page.keyboard().press("Enter");
    assertThat(field("Addresses")).isFocused();
  }

  private static GossipVerticle start(String name) throws Exception {
    GossipOptions options = options(name);
    if (!STARTED.isEmpty()) {
      options.setSeeds(List.of("127.0.0.1:" + STARTED.get(NAMES.get(0)).actualPort()));
    }
    STARTED.put(name, peers.start(options));
    return STARTED.get(name);
  }

  private static GossipOptions options(String name) {
    String role = name.replaceAll("-.*", "");
    return LoopbackPeers.quick(name)
        .setEncrypt(KEY)
        .setKeyring(folder.resolve(name).toString())
        .setTags(
            role.equals("store") ? Map.of("role", role, "note", "=1+2") : Map.of("role", role));
  }
}
