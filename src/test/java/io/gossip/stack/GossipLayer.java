package io.gossip.stack;

import io.gossip.bus.MessageHeard;
import io.gossip.bus.internal.TransientKeys;
import io.gossip.core.peer.Peer;
import io.gossip.member.Bytes;
import io.gossip.member.Member;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberState;
import io.gossip.member.StateEntry;
import io.gossip.node.runtime.NodeListener;
import io.gossip.sim.SimPeer;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Offers a simulated peer to the layers above it, as {@code GossipNode} offers a real one. */
final class GossipLayer {
  /** The time for which a peer still responds after its leave. */
  private static final long LINGER_MILLIS = 400;

  private final AppProcess process;
  private final Cluster cluster;
  private final SimPeer host;
  private final List<NodeListener> listeners = new ArrayList<>();

  /** Events that the listeners have not had yet. Only those of one lane keep their order. */
  private final Map<String, Deque<Consumer<NodeListener>>> lanes = new LinkedHashMap<>();

  private String seeking = "";

  GossipLayer(AppProcess process) {
    this.process = process;
    this.cluster = process.cluster;
    this.host = process.machine.peer;
  }

  void listen(NodeListener listener) {
    listeners.add(listener);
  }

  void start() {
    host.state()
        .onChange(entry -> publish("state", entry.peer(), each -> each.stateChanged(entry)));
    host.messages()
        .handler(
            (from, payload) ->
                process.run(
                    () -> tell(each -> each.delivered(new MessageHeard(payload, from, "", "")))));
    cluster.hosts.setClock(host, cluster.clocks.error(process.machine));
    cluster.hosts.start(host, cluster.setup.production(), cluster.platform.mode(), this::changed);
    if (!process.machine.zone.isEmpty()) {
      peer().setTags(now(), Map.of("zone", process.machine.zone), host.world());
    }
  }

  private void changed(MemberEvent event) {
    HealthOracle.checkFailure(process, event);
    publish("member", event.member().name(), each -> each.changed(event));
  }

  private void publish(String kind, String subject, Consumer<NodeListener> event) {
    long late = subject.equals(process.name()) ? 0 : cluster.setup.lateMillis();
    Deque<Consumer<NodeListener>> lane =
        lanes.computeIfAbsent(late == 0 ? "" : kind + " " + subject, first -> new ArrayDeque<>());
    lane.add(event);
    process.after(late == 0 ? 0 : cluster.noise.nextLong(late), () -> drain(lane));
  }

  private void drain(Deque<Consumer<NodeListener>> lane) {
    while (!lane.isEmpty()) {
      tell(lane.remove());
    }
  }

  private void tell(Consumer<NodeListener> event) {
    List.copyOf(listeners).forEach(event);
  }

  /** Runs an action after all events so far, as a response on the event bus follows them. */
  void afterEvents(Runnable action) {
    process.run(
        () -> {
          List.copyOf(lanes.values()).forEach(this::drain);
          action.run();
        });
  }

  /** A real peer reports the end of its search after the events that have ended it. */
  String seeking() {
    String current = peer().seeking();
    if (!current.isEmpty() || lanes.values().stream().allMatch(Deque::isEmpty)) {
      seeking = current;
    } else if (!seeking.isEmpty()) {
      afterEvents(() -> seeking = "");
    }
    return seeking;
  }

  /** The peer's clock, which is set from the wall clock at its start. */
  long now() {
    return cluster.hosts.clock(host);
  }

  Peer peer() {
    return host.peer();
  }

  List<Member> members() {
    return peer().members(now());
  }

  List<StateEntry> entries() {
    return peer().state().list(now());
  }

  List<StateEntry> entries(String key) {
    return peer().state().owners().keySet().stream()
        .map(owner -> peer().state().get(now(), owner, key))
        .filter(Objects::nonNull)
        .toList();
  }

  /** Null unless the peer lists the member as live. */
  MemberAddress addressOf(String member) {
    return peer().liveAddress(now(), member);
  }

  Future<Void> set(String key, Bytes value) {
    return command(() -> peer().state().set(now(), key, value, 0, "", host.world()));
  }

  /** Sets a key and asks all members to confirm it. */
  Future<Void> setAndConfirm(String key, Bytes value) {
    return command(() -> peer().state().setAll(now(), Map.of(key, value), 0, "", host.world()));
  }

  Future<Void> delete(String key) {
    return command(() -> peer().state().delete(now(), key, host.world()));
  }

  /** An empty value deletes the key. */
  Future<Void> setOrDelete(String key, Bytes value) {
    return value.isEmpty() ? delete(key) : setAndConfirm(key, value);
  }

  Future<Void> message(String member, Bytes payload) {
    return command(() -> host.messages().send(member, payload));
  }

  /** Returns the members that have not confirmed this member's state in time. */
  Future<List<String>> everywhere(long millis) {
    return command(() -> {})
        .compose(
            present ->
                confirmed(
                    () ->
                        peer()
                            .state()
                            .confirm(now(), peer().state().version(), millis, host.world())));
  }

  /** Returns whether the peer has joined its seeds and has their state within the time. */
  Future<Boolean> joined(long millis) {
    Promise<Boolean> done = Promise.promise();
    process.after(millis, () -> done.tryComplete(false));
    catchUp().onSuccess(_ -> done.tryComplete(true));
    return done.future();
  }

  Future<?> catchUp() {
    return confirmed(() -> peer().state().catchUp(now(), true, host.world()));
  }

  private Future<List<String>> confirmed(Supplier<Long> token) {
    Promise<List<String>> done = Promise.promise();
    process.run(
        () ->
            cluster.hosts.await(
                host, token.get(), missing -> afterEvents(() -> done.complete(missing))));
    return done.future();
  }

  Future<Void> away(long millis) {
    return command(() -> peer().away(now(), millis, host.world()));
  }

  Future<Void> forceLeave(String member) {
    return command(() -> peer().serf().forceLeave(now(), member, false, host.world()));
  }

  private Future<Void> command(Runnable command) {
    Promise<Void> done = Promise.promise();
    process.run(
        () -> {
          if (peer().leaving()) {
            done.fail(new IllegalStateException("the peer has left the cluster"));
          } else {
            command.run();
            process.run(done::complete);
          }
        });
    return done.future();
  }

  Future<Void> leave() {
    return command(
            () -> {
              for (String key : TransientKeys.of(process.name(), entries())) {
                peer().state().delete(now(), key, host.world());
              }
              peer().leave(now(), host.world());
            })
        .compose(begun -> left());
  }

  private Future<Void> left() {
    return host.stateOf(process.name()) == MemberState.LEFT
        ? process.timer(LINGER_MILLIS)
        : process.timer(20).compose(due -> left());
  }
}
