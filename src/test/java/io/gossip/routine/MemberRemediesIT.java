package io.gossip.routine;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Follows the advice of the findings about members and their state in the production example. */
class MemberRemediesIT extends Remedies {
  private static final String WEB = " --web 127.0.0.1:" + Member.WEB_PORT;

  MemberRemediesIT() {
    super(new StorefrontExample(ServingStorefront.class));
  }

  @Test
  void anAgentJoinsTheOnlyMember() throws Exception {
    Member only = deploy(1).getFirst();
    String join = command(advice(only, "alone", "on another host"), "gossip agent");

    String options = " --label storefront --encrypt $(cat cluster.key)";
    String alive = "gossip_members{state=\"alive\"} 2";
    try (var _ = site.background(site.onNewHost("agent"), join + options)) {
      site.await("the agent to join", () -> Http.get(only.web(), "/metrics").contains(alive));
      awaitEnd(List.of(only), "alone");
    }
  }

  @Test
  void anAgentJoinsAnAgentWithDefaultOptions() throws Exception {
    Member host = site.onNewHost("agents");
    try (var _ = site.background(host, "gossip agent --web 0.0.0.0:" + Member.WEB_PORT)) {
      String join = command(advice(host, "alone", "on this host"), "gossip agent");
      try (var _ = site.background(host, join)) {
        awaitEnd(List.of(host), "alone");
      }
    }
  }

  @Test
  void aMemberThatHasLeftRejoins() throws Exception {
    List<Member> members = deploy(2);
    Member member = members.getFirst();
    site.shell(member, "gossip leave" + WEB);

    site.shell(member, command(advice(member, "left", ""), "gossip"));
    awaitEnd(members, "left");
    awaitEnd(members, "alone");
  }

  @Test
  void failedAndReplacedMembersAreMarkedAsLeft() throws Exception {
    List<Member> members = deploy(3);
    Member observer = members.getFirst();
    site.kill(List.of(members.get(1)));
    finding(observer, "failed", "");
    site.shell(observer, "gossip force-leave " + members.get(1).name() + WEB);
    awaitEnd(site.running(), "failed");

    site.kill(List.of(members.get(2)));
    awaitFailure(observer, members.get(2));
    start(List.of(site.newMember()));
    JsonObject replaced = finding(observer, "replaced", "");
    String name = replaced.getJsonArray("members").getString(0);
    site.shell(observer, command(replaced.getString("advice"), "gossip").replace("NAME", name));
    awaitEnd(site.running(), "replaced");
  }

  @Test
  void theDoctorFindsWhyAMemberCannotJoin() throws Exception {
    Member seed = deploy(1).getFirst();
    Member member = site.newMember();
    site.partition(seed, member);
    start(List.of(member));

    String doctor = doctor(advice(member, "not-joined", ""), member, seed);
    assertThat(refusal(member, doctor)).contains("firewall");
    site.heal();
    assertThat(site.shell(member, doctor)).contains("key and label match");
    awaitEnd(List.of(member), "not-joined");
    awaitEnd(List.of(member), "not-ready");
  }

  @Test
  void aFullStateEndsWithADeletion() throws Exception {
    Member member = deploy(1).getFirst();
    site.shell(member, "gossip state set large " + "x".repeat(62_000) + WEB);

    String advice = advice(member, "state-quota", "");
    assertThat(site.shell(member, command(advice, "gossip state list"))).contains("large");
    site.shell(member, command(advice, "gossip state delete").replace("KEY", "large"));
    awaitEnd(List.of(member), "state-quota");
  }

  @Test
  void aRegisterAtRiskIsKeptAfterADeletion() throws Exception {
    List<Member> members = deploy(2);
    Member keeper = members.getFirst();
    for (Member member : members) {
      site.await("a register on " + member, () -> post(member, "/registers/" + member.name()));
    }
    site.await(
        "both registers",
        () -> keeper.json("/api/v1/state", 10).encode().contains("register:" + members.get(1)));
    site.kill(List.of(members.get(1)));

    String delete = command(advice(keeper, "values-at-risk", ""), "gossip state delete");
    site.shell(keeper, delete.replace("KEY", "register:" + keeper.name()));
    awaitEnd(List.of(keeper), "values-at-risk");
  }

  @Test
  void aServiceResumesWhenTheMaintenanceEnds() throws Exception {
    Member member = deploy(1).getFirst();
    site.await("a response", () -> post(member, "/carts"));
    site.shell(member, "gossip away 1h" + WEB);
    site.await(
        "a finding about the failing requests",
        () ->
            !post(member, "/carts")
                && member.json("/api/v1/health", 10).encode().contains("keyed-requests"));

    String off = command(advice(member, "keyed-requests", "gossip away"), "gossip away");
    site.shell(member, off.replace("HOST:PORT", "127.0.0.1:" + Member.WEB_PORT));
    site.await("a response", () -> post(member, "/carts"));
    awaitEnd(List.of(member), "keyed-requests");
  }

  @Test
  void aNewSigningKeyIsAccepted() throws Exception {
    configure(text -> text.replace("  label:", "  signed: true\n  label:"));
    List<Member> members = deploy(2);
    Member observer = members.getFirst();
    awaitEnd(members, "alone");
    site.kill(List.of(members.get(1)));
    awaitFailure(observer, members.get(1));
    Member namesake = site.namesakeOf(members.get(1));
    start(List.of(namesake));

    String ownCommand = command(advice(namesake, "refused", "signing key"), "gossip");
    String accept = command(advice(observer, "signing-key", ""), "gossip");
    assertThat(ownCommand.replace("HOST:PORT", "127.0.0.1:" + Member.WEB_PORT)).isEqualTo(accept);
    site.shell(observer, accept);
    awaitEnd(List.of(observer), "signing-key");
    awaitEnd(List.of(namesake), "refused");
    awaitReady(List.of(namesake));
  }

  @Test
  void aClusterThatWasLeftBehindIsMerged() throws Exception {
    Member member = twoClustersWithoutKeyOrLabel();
    start(List.of(member));

    site.shell(member, command(advice(member, "left-behind", ""), "gossip join"));
    awaitOneCluster(member, "left-behind");
  }

  @Test
  void thePreviousClusterIsMergedWithThatOfTheNewSeeds() throws Exception {
    Member member = twoClustersWithoutKeyOrLabel();
    List<Member> seeds = site.running().subList(1, 3);
    for (Member seed : seeds) {
      seed.signal("STOP");
    }
    start(List.of(member));
    advice(member, "previous-cluster", "Correct or start the seeds");
    for (Member seed : seeds) {
      seed.signal("CONT");
    }

    site.shell(member, command(advice(member, "previous-cluster", "gossip join"), "gossip join"));
    awaitOneCluster(member, "previous-cluster");
  }

  /** Returns a stopped member of the first cluster. The seeds are those of the second. */
  private Member twoClustersWithoutKeyOrLabel() throws IOException, InterruptedException {
    configure(
        text -> text.replaceAll("(?m)^  (label|keyring):.*", "").replace("${CLUSTER_KEY}", "none"));
    deploy(1);
    Member member = site.newMember();
    start(List.of(member));
    awaitReady(List.of(member));
    site.stop(member);
    awaitEnd(deploy(2), "alone");
    return member;
  }

  private void awaitOneCluster(Member member, String code) throws InterruptedException {
    awaitEnd(List.of(member), code);
    for (Member each : site.running()) {
      site.await(
          "four members on " + each,
          () -> each.json("/api/v1/health", 10).getInteger("alive") == 4);
    }
  }

  private static boolean post(Member member, String path) throws IOException {
    String server = member.address() + ":" + ServingStorefront.PORT;
    return Http.send("POST", server, path, "", "").status() == 200;
  }
}
