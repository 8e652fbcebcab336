package io.gossip.bus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.internal.EvidenceJson;
import io.gossip.bus.internal.MemberJson;
import io.gossip.member.Evidence;
import io.gossip.member.Evidence.Accusation;
import io.gossip.member.Evidence.Attempt;
import io.gossip.member.Evidence.Outcome;
import io.gossip.member.Evidence.Way;
import io.gossip.member.Member;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberCounts;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.internal.EventReasons;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class WhyTest {
  private static final long T = 1_700_000_000_000L;
  private static final MemberAddress VIA = MemberAddress.parse("10.0.0.9:7946");
  static final Accusation ACCUSED = new Accusation("me", List.of("x", "y"), T, 4_000);
  private static final List<Attempt> TRIED =
      List.of(
          new Attempt(T - 1000, Way.PING, "", Outcome.SILENT, 500),
          new Attempt(T - 500, Way.INDIRECT, "x", Outcome.NACK, 480),
          new Attempt(T - 500, Way.INDIRECT, "y", Outcome.NACK, 480),
          new Attempt(T - 500, Way.INDIRECT, "z", Outcome.SILENT, 500),
          new Attempt(T - 500, Way.TCP, "", Outcome.REFUSED, 1));

  static Evidence evidence(String by, MemberAddress via, Accusation accusation, int health) {
    return new Evidence(
        by,
        Optional.ofNullable(via),
        Optional.ofNullable(accusation),
        via == null ? TRIED : List.of(),
        OptionalDouble.of(0.42),
        health);
  }

  private static MemberEvent event(
      long at, MemberEventType type, MemberState state, Evidence evidence) {
    Member member = SampleMembers.plain("n", state, 3);
    return new MemberEvent("r", at - T + 10, at, type, member, counts(), "", evidence);
  }

  private static MemberCounts counts() {
    return new MemberCounts(1, 2, 3, 4, 5);
  }

  private static Why why(MemberEvent... events) {
    return Why.of(
        "me", new WhyRequest("n", OptionalLong.empty()), List.of(events), Optional.empty());
  }

  @Test
  void aKilledMemberIsToldWithAllThatWasTried() {
    Why why =
        why(
            event(
                T, MemberEventType.SUSPECT, MemberState.SUSPECT, evidence("me", null, ACCUSED, 0)),
            event(
                T + 3200,
                MemberEventType.FAILED,
                MemberState.DEAD,
                evidence("x", VIA, ACCUSED, 1)));
    assertEquals(
        List.of(
            "n was declared failed at 2023-11-14 22:13:20.000 UTC: it did not refute a suspicion in time.",
            "2023-11-14 22:13:20.000 This peer suspected n: a ping got no response within 500 ms; indirect pings through x and y got no response; z did not reply to the request for an indirect ping; a TCP ping was refused after 1 ms. This peer was healthy. Its last round-trip time was 0.42 ms. It had up to 4.0 s to refute the suspicion; confirmations shorten this time.",
            "2023-11-14 22:13:23.200 x declared n failed (received from 10.0.0.9:7946): suspected by this peer for 3.2 s, confirmed by x and y and not refuted. This peer's health score was 1 (0 is best), so it may have been slow itself."),
        why.sentences());
  }

  @Test
  void aRefutedSuspicionNamesWhoWasWrong() {
    Why why =
        why(
            event(T, MemberEventType.SUSPECT, MemberState.SUSPECT, evidence("x", VIA, ACCUSED, 0)),
            event(
                T + 90, MemberEventType.ALIVE, MemberState.ALIVE, evidence("n", VIA, ACCUSED, 0)));
    assertTrue(
        why.sentences()
            .get(1)
            .contains(
                "x suspected n (received from 10.0.0.9:7946); use --others to see the probes"),
        why.toString());
    assertTrue(
        why.sentences()
            .get(2)
            .contains(
                "n refuted the suspicion, incarnation 3 (received from 10.0.0.9:7946): it was suspected by this peer for 90 ms, confirmed by x and y."),
        why.toString());
  }

  @Test
  void aDeathOnEvidenceIsToldWithIt() {
    List<Attempt> found =
        List.of(
            new Attempt(T, Way.PING, "", Outcome.SILENT, 24),
            new Attempt(T, Way.WATCH, "", Outcome.ENDED, 0),
            new Attempt(T, Way.CONNECT, "", Outcome.REFUSED, 1),
            new Attempt(T + 21, Way.CONNECT, "", Outcome.REFUSED, 0.4),
            new Attempt(T, Way.CONNECT, "x", Outcome.REFUSED, 3),
            new Attempt(T, Way.CONNECT, "y", Outcome.REFUSED, 3));
    Evidence ours = Evidence.of("me", null).with(found);
    Why why = why(event(T + 24, MemberEventType.FAILED, MemberState.DEAD, ours));
    assertEquals(
        List.of(
            "n was declared failed at 2023-11-14 22:13:20.000 UTC: it did not respond and its port refused connections, so its process has probably exited.",
            "2023-11-14 22:13:20.024 This peer declared n failed immediately: a ping got no response within 24 ms; the monitoring connection closed; a connection was refused after 1 ms; another was refused after 0.40 ms; x and y also reported a refused connection. This peer was healthy."),
        why.sentences());
  }

  @Test
  void aCrashThatAnotherPeerConfirmedNamesThatPeer() {
    Evidence reported =
        Evidence.of("x", VIA).with(List.of(new Attempt(T, Way.CONNECT, "x", Outcome.REFUSED, 0)));
    assertEquals(
        "2023-11-14 22:13:20.000 x declared n failed (received from 10.0.0.9:7946) immediately: x reported a refused connection; use --others to see the probes of x.",
        why(event(T, MemberEventType.FAILED, MemberState.DEAD, reported)).sentences().get(1));
  }

  @Test
  void aForcedRemovalIsNotCalledGraceful() {
    Member left = SampleMembers.plain("n", MemberState.LEFT, 3);
    Why why =
        why(
            new MemberEvent(
                "r",
                1,
                T,
                MemberEventType.LEAVE,
                left,
                counts(),
                EventReasons.FORCE_LEAVE,
                Evidence.NONE));
    assertEquals(
        "n was marked as left at 2023-11-14 22:13:20.000 UTC: removed with force-leave.",
        why.sentences().get(0));
  }

  @Test
  void anothersVerdictSaysWhoCanTellMore() {
    Why death = why(event(T, MemberEventType.FAILED, MemberState.DEAD, Evidence.of("x", VIA)));
    assertEquals(
        List.of(
            "n was declared failed at 2023-11-14 22:13:20.000 UTC: reported by x.",
            "2023-11-14 22:13:20.000 x declared n failed (received from 10.0.0.9:7946); use --others to see the probes of x."),
        death.sentences());
    Accusation accused = new Accusation("x", List.of(), T, 4_000);
    Why out =
        why(
            event(
                T + 2000,
                MemberEventType.FAILED,
                MemberState.DEAD,
                evidence("z", VIA, accused, 0)));
    assertTrue(
        out.sentences()
            .get(1)
            .contains(
                "z declared n failed (received from 10.0.0.9:7946): suspected by x for 2.0 s and not refuted; use --others to see the probes of x."),
        out.toString());
  }

  @Test
  void aSuspicionOfAWholeStateIsNotTakenForOurOwn() {
    Accusation accused = new Accusation("me", List.of("x", "me"), T, 4_000);
    Evidence evidence = evidence("me", VIA, accused, 0);
    Why why =
        why(
            event(T, MemberEventType.SUSPECT, MemberState.SUSPECT, evidence),
            event(T + 90, MemberEventType.ALIVE, MemberState.ALIVE, evidence));
    assertTrue(
        why.sentences()
            .get(1)
            .contains(
                "A state exchange listed n as suspect or failed (received from 10.0.0.9:7946). Its"),
        why.toString());
    assertTrue(why.sentences().get(2).contains("confirmed by x and this peer."), why.toString());
  }

  @Test
  void withoutAnyEventThePresentIsTold() {
    Member listed = SampleMembers.plain("n", MemberState.ALIVE, 3);
    for (OptionalLong at : List.of(OptionalLong.empty(), OptionalLong.of(T))) {
      Why why = Why.of("me", new WhyRequest("n", at), List.of(), Optional.of(listed));
      assertEquals(
          List.of(
              "n has been alive since 2023-11-14 22:13:20.000 UTC.",
              "No events are stored for this member. It is listed at 10.0.0.1:7946, incarnation 3."),
          why.sentences());
      Schemas.assertValid("why", why.toJson());
      assertEquals(why, Why.ofJson(why.toJson()));
    }
    WhyRequest before = new WhyRequest("n", OptionalLong.of(T - 1));
    assertThrows(ReplyException.class, () -> Why.of("me", before, List.of(), Optional.of(listed)));
  }

  @Test
  void whatAPeerSaysIsWrongWithItselfStandsBehindThePresent() {
    Member own = SampleMembers.plain("n", MemberState.ALIVE, 3);
    WhyRequest request = new WhyRequest("n", OptionalLong.empty());
    Why why = Why.of("n", request, List.of(), Optional.of(own));
    JsonObject stats = new JsonObject("{\"problems\":[\"it is cut off\",\"so it is\"]}");
    assertEquals(why.sentences(), why.withProblems(new JsonObject()).sentences());
    List<String> told = why.withProblems(stats).sentences();
    assertEquals(why.sentences().get(0), told.get(0));
    assertEquals("Reported problem: it is cut off.", told.get(1));
    assertEquals("Reported problem: so it is.", told.get(2));
    assertEquals(why.sentences().get(1), told.get(3));
  }

  @Test
  void whoVotesIsToldOfVotersOnly() {
    JsonObject voting =
        new JsonObject()
            .put("leader", "a")
            .put("leaderSince", T)
            .put("term", 4)
            .put("voters", new JsonArray().add("a").add("n").add("c"))
            .put("votersSince", new JsonArray().add(T - 2_000).add(T - 1_000).add(T))
            .put("missing", new JsonArray())
            .put("locks", new JsonArray());
    JsonObject stats = new JsonObject().put("voting", voting);
    Why why = listed("n").withVote(stats);
    assertEquals(
        "It has been a Raft voter for maps, locks and counters since 2023-11-14 22:13:19.000 UTC, with a and c; a has been the leader since 2023-11-14 22:13:20.000 UTC, term 4.",
        why.sentences().get(1));
    assertEquals(3, why.sentences().size());
    Schemas.assertValid("why", why.toJson());
    assertEquals(why, Why.ofJson(why.toJson()));
    voting.put("missing", new JsonArray().add("n"));
    assertTrue(
        listed("n").withVote(stats).sentences().get(1).endsWith(" have a quorum without it."));
    voting.put("missing", new JsonArray().add("a").add("c"));
    assertTrue(
        listed("n")
            .withVote(stats)
            .sentences()
            .get(1)
            .endsWith(" The quorum is lost: a and c cannot be reached."));
    assertEquals(listed("b"), listed("b").withVote(stats));
    assertEquals(listed("n"), listed("n").withVote(new JsonObject()));
  }

  private static Why listed(String name) {
    Member member = SampleMembers.plain(name, MemberState.ALIVE, 3);
    WhyRequest request = new WhyRequest(name, OptionalLong.empty());
    return Why.of("me", request, List.of(), Optional.of(member));
  }

  @Test
  void aLeaveIsTheMembersOwnWord() {
    Why why = why(event(T, MemberEventType.LEAVE, MemberState.LEFT, Evidence.of("n", VIA)));
    assertTrue(why.sentences().get(0).endsWith("it left gracefully."));
    assertTrue(why.sentences().get(1).contains("n announced that it left"), why.toString());
  }

  @ParameterizedTest
  @EnumSource(MemberEventType.class)
  void everyTypeOfEventIsTold(MemberEventType type) {
    for (Evidence evidence : List.of(Evidence.NONE, evidence("x", VIA, ACCUSED, 0))) {
      Why why = why(event(T, type, MemberState.ALIVE, evidence));
      assertEquals(2, why.sentences().size());
      assertTrue(why.sentences().get(1).endsWith("."), why.toString());
      Schemas.assertValid("why", why.toJson());
      assertEquals(why, Why.ofJson(new JsonObject(why.toJson().encode())));
    }
  }

  @Test
  void onlyTheMembersOwnEventsUpToThenCount() {
    MemberEvent joined = event(T, MemberEventType.JOIN, MemberState.ALIVE, Evidence.NONE);
    MemberEvent failed = event(T + 5, MemberEventType.FAILED, MemberState.DEAD, Evidence.NONE);
    WhyRequest asked = new WhyRequest("n", OptionalLong.of(T + 4));
    Why then = Why.of("me", asked, List.of(joined, failed), Optional.empty());
    assertEquals(List.of(joined), then.events());
    WhyRequest other = new WhyRequest("o", OptionalLong.empty());
    ReplyException nobody =
        assertThrows(
            ReplyException.class,
            () -> Why.of("me", other, List.of(joined), Optional.of(joined.member())));
    assertEquals(404, nobody.failureCode());
  }

  @Test
  void evidenceFitsItsSchemaAndComesBackEqual() {
    for (Evidence evidence :
        List.of(
            evidence("me", null, ACCUSED, 2),
            evidence("x", VIA, null, 0),
            Evidence.of("n", VIA),
            Evidence.of("", VIA))) {
      JsonObject json = new JsonObject(EvidenceJson.encode(evidence).encode());
      Schemas.assertValid("evidence", json);
      assertEquals(evidence, EvidenceJson.decode(json));
      MemberEvent event = event(T, MemberEventType.ALIVE, MemberState.ALIVE, evidence);
      Schemas.assertValid("event", MemberJson.encode(event));
      assertEquals(
          event, MemberJson.decodeEvent(new JsonObject(MemberJson.encode(event).encode())));
    }
  }

  @Test
  void aRequestNamesTheFieldThatIsWrong() {
    assertEquals(
        new WhyRequest("n", OptionalLong.of(5)),
        WhyRequest.of(new JsonObject("{\"name\":\"n\",\"at\":5}")));
    for (String wrong :
        List.of(
            "{}", "{\"name\":\"\"}", "{\"name\":\"n\",\"at\":-1}", "{\"name\":\"n\",\"to\":1}")) {
      JsonObject body = new JsonObject(wrong);
      ReplyException refused = assertThrows(ReplyException.class, () -> WhyRequest.of(body), wrong);
      assertEquals(400, refused.failureCode());
      assertEquals(false, Schemas.accepts("why-request", body), wrong);
    }
  }
}
