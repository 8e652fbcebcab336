package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import io.gossip.bus.Schemas;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.web.auth.PasswordHash;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Who may act on the page, and what it says when not all obey. */
@Timeout(120)
class PermitIT extends InTheBrowser {
  @TempDir private Path folder;
  private final Vertx vertx = Vertx.vertx();
  private FakePeer peer;

  @BeforeEach
  void open() {
    peer =
        new FakePeer(vertx, "permit", "r1")
            .with(
                FakePeer.member("api-1", 1, MemberState.ALIVE, 400),
                FakePeer.member("api-2", 2, MemberState.ALIVE, 300),
                FakePeer.member("store-3", 3, MemberState.DEAD, 200));
  }

  @AfterEach
  void close() throws Exception {
    vertx.close().await(10, TimeUnit.SECONDS);
  }

  @Test
  void whatMayNotBeDoneIsNotOfferedAndTheReasonIsGiven() throws Exception {
    try (Dashboard look = look(options().setActions("off"))) {
      look.find(".actions-button").click();
      assertThat(look.find(".permit")).hasText("Actions are disabled (option actions).");
      for (Locator button : look.find(".actions .do").all()) {
        assertThat(button).isDisabled();
      }
      look.isAccessible();
    }
  }

  @Test
  void aPrivatePortAsksForTheOwnerTokenAndIsThenLive() throws Exception {
    Site site = new Site(vertx, options());
    try (Dashboard look = new Dashboard(chromium, site.verticle.url())) {
      look.expects("status of 401").at("");
      assertThat(look.find(".entrance h2")).hasText("Owner token required");
      look.entersOwnerToken();
      assertThat(look.find(".picture [data-member]")).hasCount(3);
      peer.happens(MemberEventType.JOIN, FakePeer.member("db", 4, MemberState.ALIVE, 0), "news");
      assertThat(look.find(".picture [data-member]")).hasCount(4);
    }
  }

  @Test
  void whoeverLogsInMayAct() throws Exception {
    Path users = folder.resolve("users");
    Files.writeString(users, "ada:" + PasswordHash.of("lovelace", 10_000));
    try (Dashboard look =
        look(options().setReading("open").setActions("on").setUsers(users.toString()))) {
      look.expects("status of 401");
      look.find(".actions-button").click();
      assertThat(look.find(".permit")).hasText("Actions require a login. Log in");
      assertThat(look.find(".actions .do").first()).isDisabled();
      look.find(".permit button").click();
      look.find("#field-user").fill("ada");
      look.find("#field-password").fill("byron");
      look.page.keyboard().press("Enter");
      assertThat(look.find("dialog .wrong")).containsText("Invalid user name or password.");
      assertThat(look.find("#field-password")).isFocused();
      look.find("#field-password").fill("lovelace");
      look.isAccessible();
      look.shotsOfWindow("login");
      look.page.keyboard().press("Enter");
      assertThat(look.find("dialog")).hasCount(0);
      look.find(".actions-button").click();
      assertThat(look.find(".permit")).hasText("Logged in as ada. Log out");
      look.find(".actions .do", "Leave the cluster").click();
      look.find("dialog .go").click();
      assertThat(look.find(".result")).containsText("api-1 has left the cluster.");
      assertEquals(List.of("leave"), peer.commands());
      look.find("dialog button", "Close").click();
      look.find(".actions-button").click();
      assertEquals("", look.page.evaluate("document.cookie"), "no script reads the cookie");
      look.find(".permit button").click();
      assertThat(look.find(".permit")).hasText("Actions require a login. Log in");
    }
  }

  @Test
  void whereLookingNeedsALoginThePageOpensWithItAndClosesAfterIt() throws Exception {
    Path users = folder.resolve("users");
    String hash = PasswordHash.of("lovelace", 10_000);
    Files.writeString(users, "ada:" + hash + ":reader");
    WebOptions closed = options().setActions("on").setReading("login").setUsers(users.toString());
    Site site = new Site(vertx, closed);
    try (Dashboard look = new Dashboard(chromium, site).expects("status of 401").at("")) {
      assertThat(look.find(".entrance #field-user")).isFocused();
      assertThat(look.find("body")).not().containsText("api-1");
      look.isAccessible();
      look.find("#field-user").fill("ada");
      look.find("#field-password").fill("wrong");
      look.page.keyboard().press("Enter");
      assertThat(look.find(".entrance .wrong")).not().isEmpty();
      look.shotsOfWindow("entrance");
      look.find("#field-password").fill("lovelace");
      look.page.keyboard().press("Enter");
      assertThat(look.find(".picture [data-member]")).hasCount(3);
      look.find(".actions-button").click();
      assertThat(look.find(".permit"))
          .hasText(
              "Logged in as ada. This requires the operator role, but ada has the reader role. Log out");
      assertThat(look.find(".actions .do").first()).isDisabled();
      look.find(".permit button").click();
      assertThat(look.find(".entrance")).isVisible();
      assertThat(look.find("body")).not().containsText("api-1");
      assertThat(look.page).hasTitle("gossip");
    }
  }

  /** The stream of events goes on when the session is over; nothing else is told any more. */
  @Test
  void aPageWhoseSessionIsOverAsksForTheLoginAgain() throws Exception {
    Path users = folder.resolve("users");
    Files.writeString(users, "ada:" + PasswordHash.of("lovelace", 10_000));
    WebOptions closed = options().setActions("on").setReading("login").setUsers(users.toString());
    Site site = new Site(vertx, closed);
    try (Dashboard look = new Dashboard(chromium, site).expects("status of 401").at("")) {
      look.find("#field-user").fill("ada");
      look.find("#field-password").fill("lovelace");
      look.page.keyboard().press("Enter");
      assertThat(look.find(".link-button")).hasClass(Pattern.compile("is-live"));
      look.page.context().clearCookies();
      assertThat(look.find(".entrance")).isVisible();
    }
  }

  @Test
  void anOperatorIsOfferedTheirOwnActionsAndToldWhyNotTheOthers() throws Exception {
    Path users = folder.resolve("users");
    Files.writeString(users, "sso:-:operator");
    WebOptions behind =
        options()
            .setActions("on")
            .setUsers(users.toString())
            .setTrustedProxies(List.of("127.0.0.1"))
            .setUserHeader("X-User");
    Site site = new Site(vertx, behind).following();
    try (Dashboard look = new Dashboard(chromium, site)) {
      look.page.setExtraHTTPHeaders(Map.of("X-User", "sso"));
      look.at("").find(".actions-button").click();
      assertThat(look.find(".permit")).hasText("Logged in as sso. ");
      assertThat(look.find(".actions .do", "Leave the cluster")).isEnabled();
      assertThat(look.find(".actions .do", "Rotate the cluster key")).isDisabled();
      assertThat(look.find("#about-keys"))
          .hasText("This action requires the admin role; sso has the operator role.");
      look.isAccessible();
    }
  }

  @Test
  void aStepThatNotAllObeyedCanBeTriedAgain() throws Exception {
    peer.answers("keys", coverage(1, "api-2", "the keyring cannot be written"));
    try (Dashboard look = look(options()).asOwner()) {
      look.find(".actions-button").click();
      look.find(".actions .do", "Rotate the cluster key").click();
      look.find("dialog .go").click();
      assertThat(look.find(".coverage")).containsText("1 of 3 members confirmed");
      assertThat(look.find(".coverage li")).hasText("api-2: the keyring cannot be written");
      assertThat(look.find(".coverage")).containsText("1 did not respond in time");
      look.isAccessible();
      look.shotsOfWindow("action-keys-partial");
      peer.answers("keys", coverage(3, null, null));
      look.find("dialog .go").click();
      assertThat(look.find(".step.is-current h3")).hasText("Activate the new key");
      peer.answers("keys", coverage(2, "api-2", "no such key"));
      look.find("dialog .go").click();
      look.find("dialog button", "Continue anyway").click();
      assertThat(look.find(".step.is-current h3")).hasText("Remove the old keys");
      assertThat(look.find(".step.is-past").last()).containsText("2 of 3 members confirmed");
    }
  }

  @Test
  void whoeverRunsThePeerProvesItOnce() throws Exception {
    peer.answers("keys", coverage(3, null, null));
    Site site = new Site(vertx, options().setReading("open")).following().anonymous();
    try (Dashboard look = new Dashboard(chromium, site).at("")) {
      look.find(".actions-button").click();
      look.find(".actions .do", "Rotate the cluster key").click();
      Path file = look.tokenFile();
      look.find("#field-token").fill("x".repeat(43));
      look.page.keyboard().press("Enter");
      assertThat(look.find("dialog .wrong")).containsText("Invalid token.");
      look.isAccessible();
      look.shotsOfWindow("unlock");
      String token = Files.readString(file);
      look.find("#field-token").fill(token.strip());
      look.page.keyboard().press("Enter");
      assertThat(look.find(".held")).containsText("installed on 3 of 3 members");
      look.at("");
      look.find(".actions-button").click();
      look.find(".actions .do", "Mark as left").click();
      assertThat(look.find("dialog h2")).hasText("Mark as left");
    }
  }

  @Test
  void theLinkOfTheStartProvesItAndLeavesTheAddress() throws Exception {
    peer.answers("keys", coverage(3, null, null));
    Site site = new Site(vertx, options()).following().anonymous();
    try (Dashboard look = new Dashboard(chromium, site).asOwner()) {
      look.find(".actions-button").click();
      look.find(".actions .do", "Rotate the cluster key").click();
      assertThat(look.find(".held")).containsText("installed on 3 of 3 members");
      assertEquals(site.verticle.url() + "/", look.page.url());
    }
  }

  @Test
  void aGroupWithoutEncryptionHasNoKeyToRotate() throws Exception {
    peer.answers("keys", new JsonObject("{\"members\":2,\"obeyed\":0,\"keys\":{},\"errors\":{}}"));
    try (Dashboard look = look(options()).asOwner()) {
      look.find(".actions-button").click();
      look.find(".actions .do", "Rotate the cluster key").click();
      assertThat(look.find("dialog .body")).containsText("Encryption is not enabled");
    }
  }

  static JsonObject coverage(int obeyed, String who, String error) {
    JsonObject errors = who == null ? new JsonObject() : new JsonObject().put(who, error);
    JsonObject answer =
        new JsonObject()
            .put("members", 3)
            .put("obeyed", obeyed)
            .put("keys", new JsonObject().put("AAAAAAAAAAAAAAAAAAAAAA==", 3))
            .put("errors", errors);
    Schemas.assertValid("keys-answer", answer);
    return answer;
  }

  private static WebOptions options() {
    return new WebOptions().setPort(0).setAddress("permit");
  }

  private Dashboard look(WebOptions options) throws Exception {
    return new Dashboard(chromium, new Site(vertx, options).following()).at("");
  }
}
