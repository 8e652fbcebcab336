package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Download;
import io.gossip.member.Member;
import io.gossip.member.MemberState;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Versions, unusual tags and searches. */
class MemberListIT extends NineOnThePage {
  @Test
  void theListAndItsExportHaveThePublishedVersion() throws Exception {
    JsonObject config =
        JsonObject.of(
            "peer", "api-2", "key", "gossip.config", "value", JsonObject.of("version", "0.7.1"));
    peer.answers(
        "state-list", JsonObject.of("peers", new JsonObject(), "entries", JsonArray.of(config)));
    peer.answers("drift", JsonObject.of("version", "0.7.2"));
    look.at("?page=members");
    assertThat(look.find("[data-member='api-2'] .is-version")).hasText("0.7.1");
    assertThat(look.find("[data-member='api-1'] .is-version")).hasText("0.7.2");
    look.find(".export-button").click();
    Download saved = look.page.waitForDownload(() -> look.find(".over button", "CSV").click());
    String csv = Files.readString(saved.path());
    assertTrue(csv.lines().anyMatch(line -> line.matches("alive,api-2,.*,0\\.7\\.1,.*")), csv);
  }

  @Test
  void tagsMayBeNamedLikePropertiesOfObjects() {
    Member usual = peer.known("api-2");
    peer.with(
        new Member(
            usual.name(),
            usual.address(),
            usual.state(),
            1,
            Map.of("constructor", "acme", "__proto__", "x"),
            usual.since(),
            false,
            usual.dialect(),
            usual.details()));
    peer.distances((a, b) -> 1);
    for (String tag : List.of("constructor", "__proto__")) {
      look.at("?page=members&sort=tag:" + tag);
      assertThat(look.find("tr.row")).hasCount(9);
      assertThat(look.find("tr.row").first()).hasAttribute("data-member", "api-2");
      look.at("?page=map&by=" + tag);
      assertThat(look.find(".map [data-member]")).hasCount(9);
      look.at("?page=latency&by=" + tag);
      assertThat(look.find(".matrix")).isVisible();
    }
  }

  @Test
  void anExactNameIsTheFirstResult() {
    peer.with(FakePeer.member("api-20", 20, MemberState.DEAD, 5));
    look.at("?page=members&q=api-2");
    assertThat(look.find("tr.row .name")).hasText(new String[] {"api-2", "api-20"});
  }

  @Test
  void theSearchOfEventsFindsPayloads() {
    peer.says(JsonObject.of("name", "deploy", "payload", "djIuMw==", "lamport", 3));
    look.at("?page=events&q=v2.3");
    assertThat(look.find(".log .event")).containsText("deploy");
  }
}
