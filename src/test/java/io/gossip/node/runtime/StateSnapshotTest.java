package io.gossip.node.runtime;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.assembly.DeliveryHolds;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.TransientKeys;
import io.gossip.client.GossipClient;
import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Dead;
import io.gossip.core.message.Run;
import io.gossip.core.message.StateDelta;
import io.gossip.core.message.StateDelta.Item;
import io.gossip.core.message.StateDelta.OfOwner;
import io.gossip.core.message.Suspect;
import io.gossip.core.peer.Peer;
import io.gossip.core.protocol.Identity;
import io.gossip.harness.Poll;
import io.gossip.member.Bytes;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The live state of member b, whose membership and state messages arrive in a chosen order. */
@NullMarked
class StateSnapshotTest {
  private static final Poll POLL = new Poll(Duration.ofSeconds(30), 5);
  private static final String FIRST_RUN = "first";
  private static final String SECOND_RUN = "second";
  private static final Item PLAIN = item("plain", Bytes.ofText("1"), new StateVersion(5, 1));
  private static final Item ALICE = item("alice", marked(FIRST_RUN), new StateVersion(5, 2));
  private static final Item BOB = item("bob", marked(SECOND_RUN), new StateVersion(6, 1));

  @RegisterExtension final ManualNode manual = new ManualNode();
  private final Map<String, Boolean> followed = new ConcurrentHashMap<>();

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void restartHidesTransientKeysBeforeTheirDeletionArrives(boolean declaredFailed)
      throws Exception {
    GossipNode node = start();
    alive(node, 1, FIRST_RUN);
    state(PLAIN, ALICE);
    assertThat(live(node)).containsExactly("alice", "plain");
    if (declaredFailed) {
      manual.receive("b", new Dead(1, "b", "c"));
      assertThat(live(node)).isEmpty();
    }

    alive(node, 2, SECOND_RUN);

    assertThat(live(node)).containsExactly("plain");
    assertThat(await(node.state().get("b", "alice"))).isPresent();
  }

  @Test
  void lateCopyFromThePreviousRunIsHidden() throws Exception {
    GossipNode node = start();
    alive(node, 2, SECOND_RUN);
    state(PLAIN, ALICE);
    assertThat(live(node)).containsExactly("plain");
  }

  @Test
  void keyThatOvertakesTheNewsOfItsRunIsListedAfterIt() throws Exception {
    GossipNode node = start();
    alive(node, 1, FIRST_RUN);
    state(PLAIN, BOB);
    alive(node, 2, SECOND_RUN);
    assertThat(live(node)).containsExactly("bob", "plain");
  }

  @Test
  void keysReturnWithARunThatWasWronglyDeclaredFailed() throws Exception {
    GossipNode node = start();
    alive(node, 1, FIRST_RUN);
    state(ALICE);
    manual.receive("b", new Suspect(1, "b", "c"));
    assertThat(live(node)).containsExactly("alice");
    manual.receive("b", new Dead(1, "b", "c"));
    assertThat(live(node)).isEmpty();
    alive(node, 2, FIRST_RUN);
    assertThat(live(node)).containsExactly("alice");
  }

  @Test
  void keysAreListedIfTheRunOfTheirOwnerIsUnknown() throws Exception {
    GossipNode node = start();
    manual.join("b");
    state(ALICE);
    assertThat(live(node)).containsExactly("alice");
  }

  @Test
  void storedTransientKeyIsHiddenUntilItIsConfirmed() throws Exception {
    GossipNode node = create();
    await(node.start(new Remembered("a", 2, List.of(), List.of(stored(PLAIN), stored(ALICE)))));
    alive(node, 1, FIRST_RUN);
    assertThat(live(node)).containsExactly("plain");
    state(PLAIN, ALICE);
    assertThat(live(node)).containsExactly("alice", "plain");
  }

  private void alive(GossipNode node, long incarnation, String run) throws Exception {
    Identity own = await(node.get(running -> running.peer().identity()));
    Announcement announcement = Announcement.of(new Run(Peer.runId(run), incarnation));
    manual.receive(
        "b",
        new Alive(
            incarnation,
            "b",
            manual.member("b").address,
            own.meta(),
            own.versions(),
            announcement));
  }

  /** Delivers all keys of b, which are ordered by version. */
  private void state(Item... items) throws Exception {
    StateVersion latest = items[items.length - 1].version();
    manual.receive(
        "b",
        StateDelta.of(
            new OfOwner("b", StateVersion.ZERO, StateVersion.ZERO, latest, 0, List.of(items))));
  }

  private GossipNode create() {
    GossipNode node = manual.create();
    Addresses addresses = new Addresses("a");
    Deliveries deliveries = new Deliveries(manual.vertx.getOrCreateContext(), new DeliveryHolds());
    GossipClient.create(manual.vertx, "a")
        .state()
        .onChange(entry -> followed.put(entry.key(), !entry.gone()));
    return node.listen(new BusListener(new LocalBus(manual.vertx), addresses, node, deliveries));
  }

  private GossipNode start() throws Exception {
    GossipNode node = create();
    await(node.start());
    return node;
  }

  /** Lists the live keys, and checks that a follower has the same transient ones. */
  private List<String> live(GossipNode node) throws Exception {
    List<String> keys =
        await(node.state().snapshot("")).live().entries().stream().map(StateEntry::key).toList();
    for (String key : List.of(ALICE.key(), BOB.key())) {
      POLL.untilEqual(
          "whether the follower has " + key,
          keys.contains(key),
          () -> followed.getOrDefault(key, false));
    }
    return keys;
  }

  private static Bytes marked(String run) {
    return TransientKeys.mark(Bytes.ofText("{}"), run);
  }

  private static Item item(String key, Bytes value, StateVersion version) {
    return new Item(key, value, version, 0, "");
  }

  private static StateEntry stored(Item item) {
    return new StateEntry(
        "b", item.key(), item.value(), item.version(), 5, OptionalLong.empty(), "", false);
  }
}
