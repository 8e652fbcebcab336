package io.gossip.integration.cluster;

import static io.gossip.Futures.await;
import static io.gossip.Futures.within;
import static java.util.function.Predicate.isEqual;
import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.NeedsLoopbackAddresses;
import io.gossip.OnOldestVertx;
import io.gossip.Slow;
import io.gossip.app.Gossip;
import io.gossip.assembly.LocalMember;
import io.gossip.bus.internal.StateSetRequest;
import io.gossip.bus.internal.VertxNode;
import io.gossip.client.Leadership;
import io.gossip.client.Mandate;
import io.gossip.config.Logged;
import io.gossip.harness.Poll;
import io.gossip.integration.cluster.DataMembers.Member;
import io.gossip.interop.LoopbackPorts;
import io.gossip.member.Bytes;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.runtime.NodeState;
import io.gossip.shareddata.raft.model.ByteReader;
import io.gossip.shareddata.raft.model.ByteWriter;
import io.gossip.shareddata.raft.model.Endpoint;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.web.WebOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.SharedData;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How a member with the option {@code sharedData} starts, becomes ready and stops. */
@Timeout(120)
@Slow
@OnOldestVertx
class MemberDataLifeTest {
  private static final Poll POLL = new Poll(Duration.ofSeconds(30), 20);

  private final DataMembers members = new DataMembers();
  private final ReadinessChecks http = new ReadinessChecks();

  @TempDir private Path folder;

  @AfterEach
  void close() throws Exception {
    members.close();
    await(http.vertx.close());
  }

  private GossipClusterOptions onDisk(int expectNodes, String directory) {
    return members
        .inMemory(expectNodes)
        .setSharedData("disk")
        .setDataDirectory(folder.resolve(directory).toString());
  }

  private static String notReady(Member member) throws Exception {
    return member.stats().getString("notReady", "");
  }

  private static void awaitReady(Member member) throws Exception {
    POLL.untilEqual("the reason for not being ready", "", () -> notReady(member));
  }

  @Test
  void aDataDirectoryAloneEnablesNothing() throws Exception {
    Member member = members.start(onDisk(3, "raft").setSharedData(null));
    Leadership leader = member.gossip().client().leader("cron");

    POLL.untilEqual("a leader", true, () -> leader.mandate().isPresent());
    assertThat(leader.mandate()).containsInstanceOf(Mandate.Likely.class);
    assertThat(folder).isEmptyDirectory();
    assertThatThrownBy(member::data).hasMessageContaining("Set the options sharedData");
  }

  @Test
  void theRolloutThatEnablesTheOptionDoesNotStallAndTheNextLosesNothing() throws Exception {
    List<Member> running = new ArrayList<>();
    members.start(members.managers.withoutRaft()); // The seed, which stays.
    for (int i = 0; i < 3; i++) {
      running.add(members.start(members.inMemory(3)));
      awaitReady(running.get(i));
    }
    long count = running.get(0).increment();

    for (int i = 0; i < 3; i++) {
      Member added = members.start(members.inMemory(3));
      awaitReady(added);
      running.get(i).close();
      assertThat(added.increment()).isEqualTo(++count);
    }
  }

  /** The keys of a crashed member outlast a rollback, including the voters that it announced. */
  @ParameterizedTest(name = "outdated announcement: {0}")
  @ValueSource(booleans = {false, true})
  void theRolloutThatEnablesTheOptionAgainDoesNotStall(boolean outdated) throws Exception {
    GossipVerticle seed = new GossipVerticle(members.managers.options().getGossip());
    await(members.vertx().deployVerticle(seed));
    NodeState state = LoopbackPeers.nodeOf(seed).state();
    List<GossipClusterOptions> options = List.of(onDisk(1, "a"), onDisk(3, "b"), onDisk(3, "c"));
    List<Member> running = new ArrayList<>(List.of(members.start(options.get(0))));
    long count = running.get(0).increment();
    running.add(members.start(options.get(1)));
    running.add(members.start(options.get(2)));
    Member last = running.get(2);
    POLL.untilEqual(
        "voters", 3, () -> last.stats().getJsonObject("voting").getJsonArray("voters").size());
    for (Member each : running) {
      awaitReady(each);
    }
    Bytes announcement = outdatedAnnouncement(state, options.get(0).getGossip().getName());
    for (int i = 0; i < 3; i++) {
      running.get(i).close();
      running.set(i, members.start(options.get(i).setSharedData(null)));
    }
    POLL.untilEqual("announcements of the previous runs", 0L, () -> announcements(state));
    if (outdated) {
      await(state.set(new StateSetRequest(VertxNode.VOTERS_KEY, announcement, 0, "")));
    }

    for (int i = 2; i >= 0; i--) {
      running.get(i).close();
      running.set(i, members.start(options.get(i).setSharedData("disk")));
      awaitReady(running.get(i));
    }

    assertThat(running.get(0).increment()).isEqualTo(count + 1);
  }

  private static long announcements(NodeState state) throws Exception {
    return await(state.list()).entries().stream()
        .filter(entry -> entry.key().equals(VertxNode.VOTERS_KEY))
        .count();
  }

  /** An announcement from before the first change of voters, whose only voter has gone. */
  private static Bytes outdatedAnnouncement(NodeState state, String member) throws Exception {
    Bytes current = await(state.get(member, VertxNode.VOTERS_KEY)).orElseThrow().value();
    Group group = GroupView.read(new ByteReader(current)).group();
    ByteWriter out = new ByteWriter();
    List<Endpoint> voters = List.of(new Endpoint("gone@1", 0));
    new GroupView(group, 1, 0, "gone@1", voters, group.voters()).write(out);
    return out.done();
  }

  @Test
  void onlyANewMemberIsNotReadyWhileTheGroupLacksItsQuorum() throws Exception {
    Member first = members.start(onDisk(3, "a"));
    List<Member> others = List.of(members.start(onDisk(3, "b")), members.start(onDisk(3, "c")));
    first.increment();
    awaitReady(first);
    for (Member other : others) {
      other.close();
    }

    Member added = members.start(onDisk(3, "d"));
    assertThat(notReady(added)).contains("Raft group");
    assertThat(notReady(first)).isEmpty();

    members.start(onDisk(3, "b"));
    members.start(onDisk(3, "c"));
    awaitReady(added);
  }

  @Test
  void theLivenessCheckPassesWhileTheStartWaitsForTheJoin() throws Exception {
    GossipClusterOptions seed = members.inMemory(2);
    int port = LoopbackPorts.next();
    JsonObject options = members.inMemory(2).setWeb(new WebOptions().setPort(port)).toJson();
    Future<Gossip> started = Gossip.start(members.vertx(), options);

    POLL.untilEqual("liveness", 200, () -> await(http.get(port, "/health/live")).status());
    assertThat(await(http.ready(port))).isEqualTo(503);
    assertThat(started.isComplete()).isFalse();

    members.start(seed);
    within(60, started);
    POLL.untilEqual("readiness", 200, () -> await(http.ready(port)));
  }

  @Test
  @NeedsLoopbackAddresses
  void aGeneratedNameThatIsTakenIsReplacedBeforeTheMemberJoinsTheGroup() throws Exception {
    GossipClusterOptions original = members.inMemory(2);
    GossipClusterOptions clone = members.inMemory(2);
    original.getGossip().setName(null);
    clone.getGossip().setName(null).setHost("127.0.0.2").setPort(original.getGossip().getPort());
    Member first = members.start(original);
    String taken = await(first.gossip().client().self()).name();

    Member second = members.start(clone);

    assertThat(List.of(first.increment(), second.increment())).containsExactly(1L, 2L);
    assertThat(await(second.gossip().client().self()).name()).isNotEqualTo(taken);
  }

  @Test
  void aFailedStartReleasesThePortAndTheDirectory() throws Exception {
    members.managers.options(); // A seed that never starts.
    GossipClusterOptions options = onDisk(1, "raft").setJoinMillis(100);
    Vertx vertx = members.vertx();

    assertThatThrownBy(() -> members.start(vertx, options.setStartAlone(false)))
        .hasMessageContaining("No seed responded");

    assertThat(vertx.deploymentIDs()).isEmpty();
    assertThat(members.start(vertx, options.setStartAlone(true)).increment()).isEqualTo(1);
  }

  @Test
  void closingVertxDuringTheStartReleasesTheDirectory() throws Exception {
    GossipClusterOptions seed = onDisk(1, "raft");
    Vertx vertx = members.vertx();
    Gossip.start(vertx, onDisk(1, "raft").toJson());
    POLL.untilEqual("a peer", true, () -> LocalMember.of(vertx, "gossip").calls() != null);

    assertThat(Logged.during(() -> vertx.close().await())).doesNotContain("ERROR");

    assertThat(members.start(seed).increment()).isEqualTo(1);
  }

  @Test
  void aRedeploymentLeavesNothingBehind() throws Exception {
    GossipClusterOptions options = onDisk(1, "raft");
    GossipClusterOptions plain = new GossipClusterOptions().setGossip(options.getGossip());
    Vertx vertx = members.vertx();
    Member before = members.start(vertx, plain);
    Set<String> fields = before.stats().fieldNames();
    await(before.gossip().close());
    LocalMember local = LocalMember.of(vertx, "gossip");
    int sections = local.monitoring().sections().size();

    for (int run = 1; run <= 3; run++) {
      Member member = members.start(vertx, options);
      SharedData data = member.data();
      Counter counter = await(data.getCounter("c"));
      assertThat(member.increment()).isEqualTo(run);
      within(30, data.getLock("held"));
      Future<?> waiting = data.getLockWithTimeout("held", 600_000);
      within(40, member.gossip().close());

      for (Future<?> call : List.of(waiting, counter.get(), data.getLock("a"))) {
        assertThatThrownBy(() -> await(call)).hasMessageContaining("has left");
      }
      assertThatThrownBy(member::data).hasMessageContaining("is closed");
    }
    await(members.start(vertx, members.inMemory(3).setJoinMillis(100)).gossip().close());

    assertThat(vertx.deploymentIDs()).isEmpty();
    assertThat(local.monitoring().sections()).hasSize(sections);
    assertThat(local.monitoring().waiting(true)).doesNotContain("expectNodes");
    assertThat(local.joinedAsNode()).isFalse();
    Member after = members.start(vertx, plain);
    // The totals of calls belong to the member, and must not decrease.
    assertThat(after.stats().fieldNames())
        .filteredOn(not(isEqual("calls")))
        .hasSameElementsAs(fields);
    assertThatThrownBy(after::data).hasMessageContaining("no shared data");
    assertThatThrownBy(() -> await(vertx.eventBus().request("gossip.lead", new JsonObject())))
        .hasMessageContaining("No handlers");
  }
}
