package io.gossip.integration.cluster.eventbus;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.bus.SampleMembers;
import io.gossip.bus.internal.Registrations;
import io.gossip.bus.internal.VertxNode;
import io.gossip.config.Logged;
import io.gossip.member.Bytes;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import io.gossip.services.Scheduler;
import io.vertx.core.spi.cluster.RegistrationListener;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a sender holds its messages to a singleton, and when it sends them. */
class SingletonMovesTest implements Scheduler {
  private final List<Runnable> timers = new ArrayList<>();
  private final Queue<Runnable> senderThread = new ArrayDeque<>();
  private final List<Integer> sent = new ArrayList<>();
  private final BusNodes nodes = new BusNodes(new RegistrationListener() {}, Runnable::run);
  private final SingletonMoves moves = new SingletonMoves(nodes, this, senderThread::add);

  @Override
  public long now() {
    return 0;
  }

  @Override
  public Runnable after(long millis, Runnable action) {
    timers.add(action);
    return () -> timers.remove(action);
  }

  @BeforeEach
  void holdOneMessage() {
    nodes.all().joined("self", "self@1");
    for (String name : List.of("old", "next")) {
      member(name, MemberState.ALIVE);
      state(name, VertxNode.KEY, new VertxNode("1", "127.0.0.1", 1, null).toBytes());
      state(name, "singleton.billing", Bytes.ofText("{}"));
    }
    consumes("old", Map.of("work", 1));
    stops("old");
    send(1);
  }

  @Test
  void aNewMessageDoesNotOvertakeTheHeldOnes() {
    stopped("old");
    assertSent();
    consumes("next", Map.of("work", 1));
    send(2);
    assertSent(1, 2);
  }

  @Test
  void theSuccessorGetsTheMessagesIfTheHostCrashesWhileItStops() {
    member("old", MemberState.DEAD);
    assertSent();
    consumes("next", Map.of("work", 1));
    assertSent(1);
  }

  @Test
  void theSuccessorMayRunOnTheSameNode() {
    stopped("old");
    consumes("old", Map.of("work", 1));
    assertSent(1);
  }

  @Test
  void messagesStayHeldIfTheSuccessorStopsAtOnce() {
    stopped("old");
    consumes("next", Map.of("work", 1));
    stops("next");
    timers.remove(0).run();
    assertSent();
  }

  @Test
  void theHoldEndsWithTheLastCandidate() {
    member("old", MemberState.LEFT);
    member("next", MemberState.DEAD);
    assertSent(1);
  }

  @Test
  void theHoldEndsIfNoSuccessorRegisters() {
    stopped("old");
    assertThat(Logged.during(timers.remove(0))).contains("Singleton billing has no consumer");
    assertSent(1);
  }

  @Test
  void anInvalidAnnouncementChangesNothing() {
    assertThat(Logged.during(() -> state("old", SingletonMoves.KEY, Bytes.ofText("{}"))))
        .contains("invalid state key vertx.moving");
    assertSent();
  }

  @Test
  void messagesOverTheLimitAreNotHeld() {
    assertThat(Logged.during(() -> IntStream.rangeClosed(2, 100_002).forEach(this::send)))
        .containsOnlyOnce("100000 messages are waiting");
    assertSent(100_001, 100_002);
  }

  @Test
  void messagesKeepTheirOrderAcrossTheAddressesOfASingleton() {
    stopWithTwoAddresses();
    send("pay", 2);
    send(3);
    consumes("next", Map.of("pay", 1));
    send("pay", 4);
    assertSent();
    consumes("next", Map.of("pay", 1, "work", 1));
    send("pay", 5);
    assertSent(1, 2, 3, 4, 5);
    assertThat(List.of("work", "pay")).noneMatch(moves.held::concerns);
  }

  @Test
  void anAddressWithoutAConsumerDelaysOnlyLaterMessagesAndOnlyBriefly() {
    stopWithTwoAddresses();
    consumes("next", Map.of("work", 1));
    assertSent(1);
    send(2);
    send("pay", 3);
    send(4);
    assertSent(1, 2);
    timers.remove(timers.size() - 1).run();
    assertSent(1, 2, 4);
    consumes("next", Map.of("pay", 1, "work", 1));
    assertSent(1, 2, 4, 3);
  }

  @Test
  void oneSingletonDoesNotDelayAnother() {
    moves.announced("old@1", Map.of("billing", List.of("work"), "mailer", List.of("mail")));
    send("mail", 2);
    assertSent();
    consumes("next", Map.of("mail", 1));
    assertSent(2);
  }

  private void stopWithTwoAddresses() {
    moves.announced("old@1", Map.of("billing", List.of("work", "pay")));
    stopped("old");
  }

  private void send(int number) {
    send("work", number);
  }

  private void send(String address, int number) {
    if (!moves.held.hold(address, null, () -> sent.add(number))) {
      sent.add(number);
    }
  }

  private void assertSent(Integer... numbers) {
    while (!senderThread.isEmpty()) {
      senderThread.remove().run();
    }
    assertThat(sent).containsExactly(numbers);
  }

  private void stops(String name) {
    state(
        name,
        SingletonMoves.KEY,
        SingletonMoves.encode(name + "@1", Map.of("billing", List.of("work"))));
  }

  private void stopped(String name) {
    consumes(name, Map.of());
    state(name, SingletonMoves.KEY, SingletonMoves.encode(name + "@1", Map.of()));
  }

  private void consumes(String name, Map<String, Integer> handlers) {
    state(name, Registrations.key("work"), Registrations.encode("1", new TreeMap<>(handlers)));
  }

  private void member(String name, MemberState state) {
    MemberEvent event =
        SampleMembers.event("r", 1, MemberEventType.UPDATE, SampleMembers.plain(name, state, 1));
    nodes.changed(event);
    moves.changed(event);
  }

  private void state(String peer, String key, Bytes value) {
    StateEntry entry =
        new StateEntry(peer, key, value, StateVersion.ZERO, 0, OptionalLong.empty(), "", false);
    nodes.stateChanged(entry);
    moves.stateChanged(entry);
  }
}
