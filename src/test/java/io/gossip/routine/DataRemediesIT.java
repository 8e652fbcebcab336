package io.gossip.routine;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the advice for a lost quorum and a data conflict in the production example. */
class DataRemediesIT extends Remedies {
  private static final String WEB = " --web 127.0.0.1:" + Member.WEB_PORT;
  private static final Pattern DATA_ID = Pattern.compile("Data (\\S+) on (\\S+):");

  private List<Member> killed;
  private Member survivor;
  private Set<String> orders;

  DataRemediesIT() {
    super(new SharedDataExample());
  }

  @Test
  void votersReturnWithTheirDirectories() throws Exception {
    killTwoOfThree();
    assertThat(advice(survivor, "quorum", "Start web-1 and web-2 with their data directories"))
        .doesNotContain("recover");

    start(killed);
    awaitOrders();
  }

  @Test
  void votersReturnWithEmptyDirectories() throws Exception {
    killTwoOfThree();
    advice(survivor, "quorum", "If a directory is lost, start a node with an empty one");
    for (Member member : killed) {
      site.shell(member, "rm -r " + member.data().resolve("raft"));
    }
    start(killed);
    JsonObject finding = finding(survivor, "quorum", "Restart web-1 and web-2");
    assertThat(finding.getString("text"))
        .contains("web-1 and web-2 came back without it")
        .doesNotContain("unreachable");

    site.shell(survivor, command(advice(survivor, "quorum", "'gossip recover --web"), "gossip"));
    awaitOrders();
  }

  @Test
  void aRefusedRecoveryNamesTheCommandThatWorks() throws Exception {
    killTwoOfThree();
    finding(survivor, "quorum", "");
    String refusal = refusal(survivor, "gossip recover" + WEB);
    assertThat(refusal).contains("Cannot recover with too few nodes");

    site.shell(survivor, command(refusal, "gossip recover") + WEB);
    awaitOrders();
  }

  @Test
  void aLoneSurvivorContinuesInMemory() throws Exception {
    keepDataInMemory();
    killTwoOfThree();

    site.shell(survivor, command(advice(survivor, "quorum", "--keep"), "gossip recover"));
    awaitOrders();
  }

  @Test
  void votersInMemoryRestartUnderTheirNames() throws Exception {
    keepDataInMemory();
    killTwoOfThree();
    advice(survivor, "quorum", "restart them under their names");

    start(killed);
    awaitOrders();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " --prune"})
  void votersInMemoryRestartAfterAForceLeave(String option) throws Exception {
    keepDataInMemory();
    killTwoOfThree();
    for (Member member : killed) {
      awaitFailure(survivor, member);
      site.shell(survivor, "gossip force-leave " + member.name() + option + WEB);
    }
    advice(survivor, "quorum", "Start 2 more nodes, and a recovery begins by itself");

    start(killed);
    awaitOrders();
  }

  @Test
  void aConflictEndsWithABackupAndAChoice() throws Exception {
    site.variables().put("REPLICAS", "1");
    survivor = deploy(1).getFirst();
    Member other = deploy(1).getFirst();
    order(other);
    order(survivor);
    order(survivor);
    orders = orders(survivor);
    site.shell(other, "gossip join " + survivor.address() + WEB);

    JsonObject finding = finding(other, "data-conflict", "");
    String advice = finding.getString("advice");
    for (Member member : site.running()) {
      String save = command(advice, "gossip snapshot").replace("HOST:PORT", "127.0.0.1:8081");
      site.shell(member, save.replace("FILE", member.name() + ".snapshot"));
      assertThat(site.folder().resolve(member.name() + ".snapshot")).isNotEmptyFile();
    }
    MatchResult kept =
        DATA_ID
            .matcher(finding.getString("text"))
            .results()
            .filter(data -> data.group(2).equals(survivor.name()))
            .findFirst()
            .orElseThrow();
    site.shell(other, command(advice, "gossip recover").replace("ID", kept.group(1)));
    awaitEnd(site.running(), "data-conflict");
    awaitOrders();
  }

  @Test
  void theDoctorFindsABrokenLink() throws Exception {
    List<Member> members = deploy(3);
    order(members.getFirst());
    site.await("three voters", () -> members.getFirst().json("/health/redundancy", 10) != null);
    String leading =
        members.getFirst().json("/api/v1/stats", 10).getJsonObject("voting").getString("leader");
    Member leader =
        members.stream().filter(each -> each.name().equals(leading)).findAny().orElseThrow();
    Member follower = members.get(members.getFirst() == leader ? 1 : 0);
    site.partition(leader, follower);

    String doctor = doctor(advice(follower, "leader-link", ""), follower, leader);
    assertThat(refusal(follower, doctor)).contains("firewall");
    site.heal();
    awaitEnd(members, "leader-link");
  }

  private void keepDataInMemory() throws IOException {
    configure(
        text ->
            text.replace("sharedData: disk", "sharedData: memory")
                .replaceAll("(?m)^data(Directory|Id):.*", ""));
  }

  private void killTwoOfThree() throws IOException, InterruptedException {
    List<Member> members = deploy(3);
    killed = members.subList(0, 2);
    survivor = members.get(2);
    order(survivor);
    orders = orders(survivor);
    site.await("three voters", () -> survivor.json("/health/redundancy", 10) != null);
    site.kill(killed);
  }

  /** Waits until every running member takes orders again, and has the earlier ones. */
  private void awaitOrders() throws IOException, InterruptedException {
    for (Member member : site.running()) {
      order(member);
      assertThat(orders(member)).hasSizeGreaterThan(orders.size()).containsAll(orders);
    }
    awaitEnd(site.running(), "quorum");
  }

  private void order(Member member) throws InterruptedException {
    site.await(
        "an order on " + member,
        () -> Http.send("POST", server(member), "/orders?item=1", "", "").status() == 200);
  }

  /** Each order with its fencing token, which empty data could not repeat. */
  private static Set<String> orders(Member member) throws IOException {
    return new JsonObject(Http.get(server(member), "/orders"))
        .stream().map(Object::toString).collect(Collectors.toSet());
  }

  private static String server(Member member) {
    return member.address() + ":" + OrderingStorefront.PORT;
  }
}
