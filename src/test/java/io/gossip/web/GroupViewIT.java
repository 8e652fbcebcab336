package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import io.gossip.bus.Schemas;
import io.gossip.bus.internal.ConditionJson;
import io.gossip.member.Evidence;
import io.gossip.member.Member;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.internal.Condition;
import io.gossip.member.internal.PeerProblems;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** What the page says of the group as a whole, and of one member. */
class GroupViewIT extends NineOnThePage {
  @Test
  void whoeverSeesTheGroupDifferentlyIsNamed() {
    look.at("");
    assertThat(look.find(".health .verdict")).hasText("All 9 members are alive.");
    peer.stats(stats(List.of()));
    peer.hearsStrangers(source("10.9.0.7", "key", 1));
    assertThat(look.find(".health .verdict")).hasText("All 9 members are alive and agree.");
    peer.stats(stats(List.of("api-4", "store-9")));
    peer.hearsStrangers(source("10.9.0.7", "key", 2));
    assertThat(look.find(".health .verdict"))
        .hasText("2 of 9 members have a different view of the cluster");
    assertThat(finding("agreement")).containsText("api-4 and store-9");
    finding("agreement").locator("a", containing("Compare views")).click();
    assertThat(look.page).hasURL(Pattern.compile("\\?page=views$"));
    look.find(".subpages a", "List").click();
    assertThat(row("api-4")).containsText("differs");
    assertThat(row("api-5")).not().containsText("differs");
  }

  @Test
  void aPeerThatIsCutOffOrHasLeftIsNeverShownAsWell() {
    String problem = "none of 8 other members has answered for 4 s: this host may be cut off";
    JsonObject stats =
        ConditionJson.addProblems(
            stats(List.of()), List.of(PeerProblems.of(Condition.ISOLATED, problem)));
    stats.getJsonObject("agreement").put("agreed", false).put("why", problem);
    Schemas.assertValid("stats", stats);
    peer.stats(stats);
    look.at("");
    assertThat(finding("isolated")).containsText("N" + problem.substring(1) + ".");
    assertThat(finding("isolated")).containsText("Check another member before acting");
    assertThat(look.find(".link-button")).hasClass(Pattern.compile("troubled"));
    assertThat(look.find(".verdict")).hasText("This peer is isolated");
    assertThat(look.find(".health.tone-alive")).hasCount(0);
    look.isAccessible();
    look.shots("cut-off");
    peer.happens(
        MemberEventType.LEAVE, FakePeer.changed(peer.known("api-1"), MemberState.LEFT), "");
    assertThat(look.find(".link-button .word")).hasText("not in the cluster");
    assertThat(look.find(".notice")).containsText("It no longer receives updates");
    assertThat(look.find("main.old")).hasCount(1);
    look.find(".notice button", "Rejoin").click();
    assertThat(look.find("dialog .effect")).containsText("api-1 will rejoin the cluster");
  }

  @Test
  void eachProblemIsNamedWithItsCauseAndWhatToDo() {
    look.at("");
    assertThat(look.find(".finding")).hasCount(0);
    peer.stats(stats(List.of("api-4")).put("foreign", foreign()));
    peer.hearsStrangers(source("10.9.0.3", "label", 1204));
    for (String name : List.of("api-2", "api-5", "api-8", "store-6", "api-7")) {
      fail(name);
    }
    assertThat(look.find(".verdict")).hasText("Outage in one zone: 3 of 9 members are unreachable");
    assertThat(finding("failed").locator(".lost")).hasCount(2);
    assertThat(finding("failed").locator(".next")).hasCount(1);
    JsonObject parted = partition("suspected");
    Schemas.assertValid("partition", parted);
    peer.parts(parted);
    peer.conflicts(
        new JsonObject(
            "{\"name\":\"api-1\",\"address\":\"10.0.4.1:7946\",\"rival\":\"10.0.0.9:7946\",\"lost\":false}"));
    assertThat(look.find(".verdict")).hasText("Partition: 3 of 9 members are unreachable");
    assertThat(finding("partition")).containsText("api-2, api-5 and api-8");
    assertThat(finding("partition")).containsText("This includes every member with zone=eu-3.");
    assertThat(finding("failed")).containsText("2 of 9 members have failed");
    assertThat(finding("conflict")).containsText("claimed by both 10.0.4.1:7946 and 10.0.0.9:7946");
    assertThat(finding("foreign").locator("h3")).containsText("traffic from 2 addresses");
    assertThat(finding("foreign")).containsText("10.9.0.3 (label mismatch, 1,204 dropped)");
    assertThat(look.page).hasTitle(Pattern.compile("^Partition: 3 of 9 .* · 4/9 alive · api-1$"));
    look.isAccessible();
    look.shots("overview");
    look.page.reload();
    assertThat(finding("partition")).isVisible();
    finding("failed").locator("a", containing("store-6")).click();
    assertThat(look.find("#member")).hasText("store-6");
    look.page.goBack();
    peer.parts(partition("healed"));
    assertThat(finding("failed")).isVisible();
    assertThat(finding("partition")).hasCount(0);
  }

  @Test
  void zonesThatFallSilentAtOncePointToTheNetworkUnlessTheirHostsAnswer() {
    look.at("");
    for (String name : List.of("api-2", "api-5")) {
      fail(name);
    }
    assertThat(look.find(".verdict")).hasText("2 of 9 members have failed");
    fail("api-8");
    assertThat(look.find(".verdict")).hasText("Outage in one zone: 3 of 9 members are unreachable");
    assertThat(finding("outage")).containsText("suggests a network or power failure");
    assertThat(finding("outage").locator(".next")).containsText("firewalls");
    assertThat(finding("failed")).hasCount(0);
    look.isAccessible();
    look.shots("silent-zone");
    finding("outage").locator("a", containing("api-5")).click();
    assertThat(look.find(".answer")).containsText("unreachable in a zone outage");
    Evidence.Attempt refused =
        new Evidence.Attempt(
            System.currentTimeMillis(), Evidence.Way.CONNECT, "", Evidence.Outcome.REFUSED, 0.3);
    peer.happens(MemberEventType.ALIVE, state("api-8", MemberState.ALIVE), "");
    peer.happened(
        MemberEventType.FAILED,
        state("api-8", MemberState.DEAD),
        "",
        0,
        Evidence.NONE.with(List.of(refused)));
    look.find(".back").click();
    assertThat(look.find(".verdict")).hasText("3 of 9 members have failed");
    assertThat(finding("failed")).containsText("This includes every member with zone=eu-3.");
  }

  @Test
  void manyThatDoNotAnswerComeBeforeOneThatHasFailed() {
    look.at("");
    fail("store-6");
    assertThat(look.find(".verdict")).hasText("1 of 9 members has failed");
    for (String name : List.of("api-2", "api-5", "api-8", "api-4")) {
      peer.happens(MemberEventType.SUSPECT, state(name, MemberState.SUSPECT), "no ack");
    }
    assertThat(look.find(".verdict")).hasText("4 of 9 members are not responding");
    assertThat(look.find(".health")).hasClass(Pattern.compile("tone-failed"));
    assertThat(finding("failed")).containsText("store-6");
  }

  @Test
  void settingsThatDifferAndVersionsAreNamed() {
    JsonObject drift =
        new JsonObject(
            """
            {"version":"1.1","hash":"a","same":6,"differ":2,"unknown":0,
             "versions":[{"version":"1.1","members":8,"names":["api-1"]},
                         {"version":"1.0","members":1,"names":["store-9"]}],
             "differing":[{"member":"api-4","version":"1.1","more":false,
                           "settings":[{"name":"probeIntervalMillis","there":"500"}]},
                          {"member":"store-9","version":"1.0","more":true,"settings":[]}]}\
            """);
    Schemas.assertValid("drift", drift);
    look.at("");
    assertThat(look.find(".health .verdict")).containsText("All 9 members are alive");
    assertThat(finding("drift")).hasCount(0);
    peer.answers("drift", drift);
    look.page.reload();
    assertThat(look.find(".verdict")).hasText("Configuration differs on 2 of 9 members");
    assertThat(finding("drift")).containsText("Settings: probeIntervalMillis.");
    assertThat(finding("drift")).containsText("api-4 and store-9");
    assertThat(finding("drift")).containsText("Versions: 1.1 (8), 1.0 (1)");
    assertThat(look.page).hasTitle("Configuration differs on 2 of 9 members · 9/9 alive · api-1");
    look.isAccessible();
    look.shots("drift");
  }

  @Test
  void aMemberHasAPageOfItsOwnThatCanBeLinked() {
    peer.answers("state-list", keys());
    peer.happened(MemberEventType.SUSPECT, state("api-5", MemberState.SUSPECT), "no ack", 60);
    peer.happened(MemberEventType.ALIVE, state("api-5", MemberState.ALIVE), "refuted", 40);
    look.at("?q=api&page=members");
    row("api-5").locator("a").click();
    assertThat(look.page).hasURL(Pattern.compile("\\?q=api&member=api-5&page=members$"));
    assertThat(look.page).hasTitle("api-5 · gossip");
    assertThat(look.find("#member")).hasText("api-5");
    assertThat(look.find(".facts")).containsText("10.0.4.5:7946");
    assertThat(look.find(".facts")).containsText("1.05 ms");
    assertThat(look.find(".facts .fact", "zone")).containsText("eu-3");
    assertThat(look.find(".facts .fact", "Incarnation")).hasText("Incarnation1");
    assertThat(look.find(".keys tbody tr")).hasCount(2);
    assertThat(look.find(".keys")).containsText("{\"rps\":120,\"zone\":\"<b>\"}");
    assertThat(look.find(".log .event")).hasCount(3);
    assertThat(look.find(".answer")).hasCount(0);
    fail("api-5");
    assertThat(look.find(".member-name .now")).containsText("failed for");
    assertThat(look.find(".answer")).containsText("Failed since");
    assertThat(look.find(".answer .next")).containsText("rejoins automatically");
    assertThat(look.find(".log .event").first()).containsText("failed");
    assertThat(look.find(".log .event")).hasCount(4);
    look.isAccessible();
    look.shots("member");
    look.page.reload();
    assertThat(look.find("#member")).hasText("api-5");
    look.page.goBack();
    assertThat(look.find("tr.row")).hasCount(6);
    look.expects("status of 404").at("?member=nobody");
    assertThat(look.find(".member")).containsText("Member not found.");
    look.find(".back").click();
    assertThat(look.find(".picture [data-member]")).hasCount(9);
  }

  @Test
  void aFailureThatOthersHaveFoundNamesThem() {
    Evidence.Accusation accusation =
        new Evidence.Accusation("api-4", List.of("api-7", "store-6"), 1, 5_000);
    Evidence evidence =
        new Evidence(
            "api-1",
            Optional.empty(),
            Optional.of(accusation),
            List.of(),
            OptionalDouble.empty(),
            0);
    peer.happened(MemberEventType.FAILED, state("api-5", MemberState.DEAD), "", 20, evidence);
    look.at("");
    assertThat(finding("failed")).containsText("api-4 and 2 others could not reach it");
    fail("store-3");
    peer.parts(partition("suspected").put("there", new JsonArray(List.of("api-5", "store-3"))));
    look.at("?member=api-5");
    assertThat(look.find(".answer")).containsText("partition, together with 1 other member.");
  }

  @Test
  void othersAreAskedWhatTheyKnowWhenSomebodyWantsToSeeIt() {
    JsonObject answer =
        new JsonObject(
            """
            {"name":"api-5","silent":["store-9"],"answers":[
              {"from":"api-4","state":"failed","since":1766400000000,"reason":"its port <refuses>",
               "evidence":{"by":"api-4","health":0,"attempts":[
                 {"at":1766400000000,"way":"connect","outcome":"refused","millis":0.4}]}},
              {"from":"api-7","state":"alive","since":1766400000000}]}\
            """);
    Schemas.assertValid("why-others", answer);
    peer.answers("why-others", answer);
    fail("api-5");
    look.at("?member=api-5");
    assertThat(look.find(".log .event").first()).containsText("failed");
    assertEquals(false, peer.commands().contains("why-others"));
    look.find(".witnesses summary").click();
    assertThat(look.find(".witnesses [data-from='api-4']"))
        .containsText("api-4 reports it as failedits port <refuses>");
    assertThat(look.find(".witnesses [data-from='api-4'] td.outcome")).hasText("refused");
    assertThat(look.find(".witnesses [data-from='api-7']"))
        .containsText("api-7 reports it as alive");
    assertThat(look.find(".witnesses .next"))
        .containsText("Connection refused. The process is probably down.");
    assertThat(look.find(".witnesses")).containsText("store-9 did not respond.");
    look.isAccessible();
    look.shots("witnesses");
    look.page.setViewportSize(360, 800);
    double height = look.find(".witnesses td.outcome").boundingBox().height;
    assertTrue(height < 40, "on a phone the outcome has one line, and is " + height + " px high");
  }

  @Test
  void theCheckOfAccessibilityFindsWhatHinders() {
    look.at("");
    assertThat(look.find(".picture [data-member]")).hasCount(9);
    look.isAccessible();
    look.page.evaluate("document.querySelector('.icon').removeAttribute('alt')");
    assertThrows(AssertionError.class, look::isAccessible);
  }

  private void fail(String name) {
    peer.happens(MemberEventType.FAILED, state(name, MemberState.DEAD), "not refuted in 4 s");
  }

  private Member state(String name, MemberState state) {
    return FakePeer.changed(peer.known(name), state);
  }

  private Locator finding(String id) {
    return look.find(".finding.is-" + id);
  }

  private static Locator.LocatorOptions containing(String text) {
    return new Locator.LocatorOptions().setHasText(text);
  }

  private Locator row(String name) {
    return look.find("tr.row[data-member='" + name + "']");
  }

  private static JsonObject stats(List<String> differing) {
    JsonObject agreement =
        new JsonObject()
            .put("agreed", differing.isEmpty())
            .put("differing", new JsonArray(differing))
            .put("view", "9f86d081884c7d65")
            .put("layer", "0000000000000001");
    JsonObject stats = FakePeer.stats().put("agreement", agreement);
    Schemas.assertValid("stats", stats);
    return stats;
  }

  private static JsonArray foreign() {
    return new JsonArray()
        .add(source("10.9.0.7", "key", 12))
        .add(source("10.9.0.3", "label", 1204));
  }

  private static JsonObject source(String address, String kind, int count) {
    JsonObject source =
        new JsonObject()
            .put("at", System.currentTimeMillis())
            .put("kind", kind)
            .put("source", address)
            .put("count", count)
            .put("reason", "label \"other\" is not ours");
    Schemas.assertValid("foreign", source);
    return source;
  }

  private static JsonObject partition(String type) {
    long now = System.currentTimeMillis();
    return new JsonObject()
        .put("at", now)
        .put("type", type)
        .put("since", now - 12_000)
        .put("hereCount", 6)
        .put("thereCount", 3)
        .put("here", new JsonArray())
        .put("there", new JsonArray(List.of("api-2", "api-5", "api-8")));
  }

  private static JsonObject keys() {
    JsonObject version = new JsonObject().put("generation", 1).put("counter", 2);
    long since = System.currentTimeMillis() - 90_000;
    JsonObject key =
        new JsonObject().put("peer", "api-5").put("version", version).put("since", since);
    JsonObject load = new JsonObject().put("rps", 120).put("zone", "<b>");
    JsonArray entries =
        new JsonArray()
            .add(key.copy().put("key", "load").put("value", load))
            .add(key.copy().put("key", "leader").put("value", true).put("stale", true))
            .add(key.copy().put("key", "old").put("deleted", true));
    JsonObject list =
        new JsonObject()
            .put("peers", new JsonObject().put("api-5", version))
            .put("entries", entries);
    Schemas.assertValid("state-list-answer", list);
    return list;
  }
}
