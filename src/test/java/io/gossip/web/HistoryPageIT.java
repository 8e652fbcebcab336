package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.options.FilePayload;
import io.gossip.bus.Schemas;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Long histories, incidents on a member's page, and recordings. */
class HistoryPageIT extends NineOnThePage {
  @Test
  void aLongListKeepsItsNewestRowsAndEveryFailure() {
    fails("api-2", 60);
    for (int i = 1; i <= 600; i++) {
      peer.says(JsonObject.of("name", "deploy-" + i, "payload", "", "lamport", i));
    }
    look.at("?page=history");
    assertThat(look.find(".history .event", "deploy-600 ")).hasCount(1);
    assertThat(look.find(".history .event")).hasCount(501);
    assertThat(look.find(".history .event").first()).containsText("api-2 was declared failed");
    assertThat(look.find(".omitted")).containsText("only failures are listed");
    fails("api-4", 0);
    assertThat(look.find(".history .event").last()).containsText("api-4 was declared failed");
  }

  @Test
  void aMemberIsFlappingFromItsThirdFailure() {
    look.at("?member=api-2");
    for (int failures = 1; failures <= 3; failures++) {
      assertThat(look.find(".member")).not().containsText("flapping");
      fails("api-2", 200 - 40 * failures);
      peer.happened(
          MemberEventType.ALIVE,
          FakePeer.changed(peer.known("api-2"), MemberState.ALIVE),
          "",
          190 - 40 * failures);
      assertThat(look.find(".incident", "It was back")).hasCount(failures < 3 ? failures : 1);
    }
    assertThat(look.find(".answer")).containsText("This member is flapping");
    assertThat(look.find(".incident")).containsText("api-2 was declared failed 3 times");
    look.isAccessible();
  }

  @Test
  void aTimeInARecordingStaysInThatRecording() throws Exception {
    look.at("?page=history");
    replay();
    choose(".machine", ExplainRouteTest.released());
    look.find(".incident", "bob").locator(".when").click();
    assertThat(look.find(".verdict")).hasText("1 of 2 members has failed");
    assertThat(look.find(".machine .found").first()).hasText("recording other.json");
    assertThat(look.page).hasTitle(Pattern.compile("^Replay · "));
  }

  @Test
  void theMenuEndsAReplayInsteadOfResumingBehindIt() {
    look.at("");
    replay();
    fails("api-2", 0);
    look.find(".link-button").click();
    look.find(".pause").click();
    assertThat(look.find(".verdict")).hasText("1 of 9 members has failed");
    assertThat(look.find(".link-button .word")).hasText("live");
    assertThat(look.find(".machine")).hasCount(0);
  }

  @Test
  void recordingsAreSavedAndOpenedWithoutAReplay() throws Exception {
    fails("api-2", 60);
    look.at("?page=history");
    Download saved =
        look.page.waitForDownload(() -> look.find(".history button", "Save recording").click());
    JsonObject film = new JsonObject(Files.readString(saved.path()));
    Schemas.assertValid("film", film);
    assertEquals(1, film.getJsonObject("history").getJsonArray("incidents").size());
    choose(".history", "{\"name\":\"package\"}");
    assertThat(look.find(".machine .notice")).containsText("This file is not a recording.");
    film.getJsonArray("events").getList().subList(1, film.getJsonArray("events").size()).clear();
    choose(".history", film.encode());
    assertThat(look.find(".films .found")).containsText("1 event. ");
    assertThat(look.find(".summary")).containsText("api-2 was declared failed");
    look.isAccessible();
    look.shots("history-recording");
  }

  private void replay() {
    assertThat(look.find(".link-button .word")).hasText("live");
    look.find(".link-button").click();
    look.find(".past").click();
    assertThat(look.find(".link-button .word")).hasText("past");
  }

  private void choose(String part, String text) {
    look.page
        .waitForFileChooser(() -> look.find(part + " button", "Open a recording").click())
        .setFiles(new FilePayload("other.json", "application/json", text.getBytes(UTF_8)));
  }

  private void fails(String name, long secondsAgo) {
    peer.happened(
        MemberEventType.FAILED,
        FakePeer.changed(peer.known(name), MemberState.DEAD),
        "",
        secondsAgo);
  }
}
