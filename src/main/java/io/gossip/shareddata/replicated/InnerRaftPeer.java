package io.gossip.shareddata.replicated;

import io.gossip.bus.Recovery;
import io.gossip.bus.internal.RecoverRequest;
import io.gossip.isolation.Workers;
import io.gossip.member.Bytes;
import io.gossip.member.MemberEvent;
import io.gossip.monitoring.Monitoring;
import io.gossip.node.runtime.NodeLinks;
import io.gossip.node.runtime.NodeListener;
import io.gossip.services.SeedSearch;
import io.gossip.shareddata.nodes.InnerPeer;
import io.gossip.shareddata.raft.model.ByteWriter;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Connects the Raft backend to an {@link InnerPeer}, whose member events it must receive. */
@NullMarked
public final class InnerRaftPeer implements RaftPeer, NodeListener {
  private final NodeLinks links = new NodeLinks();
  private final Random random = new Random();
  private final Monitoring monitoring;
  private volatile @Nullable InnerPeer peer;

  public InnerRaftPeer(Monitoring monitoring) {
    this.monitoring = monitoring;
  }

  /** Sets the peer before it starts. It is created after its listeners, of which this is one. */
  public void use(InnerPeer created) {
    peer = created;
  }

  private InnerPeer peer() {
    return Objects.requireNonNull(peer, "peer");
  }

  @Override
  public void changed(MemberEvent event) {
    links.changed(event);
  }

  @Override
  public String name() {
    return peer().node().name();
  }

  @Override
  public boolean member() {
    return peer().member();
  }

  @Override
  public SeedSearch seedSearch() {
    return monitoring.seedSearch();
  }

  @Override
  public long now() {
    return nanos() / 1_000_000;
  }

  @Override
  public long nanos() {
    return System.nanoTime();
  }

  @Override
  public long time() {
    return System.currentTimeMillis();
  }

  @Override
  public Random random() {
    return random;
  }

  @Override
  public void after(long millis, Runnable task) {
    peer().vertx().timer(Math.max(1, millis), TimeUnit.MILLISECONDS).onSuccess(due -> task.run());
  }

  @Override
  public void every(long firstMillis, long millis, Runnable task) {
    peer().vertx().setPeriodic(firstMillis, millis, timer -> task.run());
  }

  @Override
  public void soon(Runnable task) {
    peer().vertx().runOnContext(now -> task.run());
  }

  @Override
  public <T> Future<T> compute(Supplier<T> work) {
    return Workers.COMPUTE.run(peer().vertx(), work::get);
  }

  @Override
  public void run(Runnable action, Consumer<Throwable> failed) {
    peer().run(action, failed);
  }

  @Override
  public void onLinkMessage(BiConsumer<String, Bytes> receiver) {
    links.attach(peer().node(), receiver);
  }

  @Override
  public void onLinkLost(Consumer<String> listener) {
    links.onLost(listener);
  }

  @Override
  public void onRecoverRequest(Function<RecoverRequest, Future<Recovery>> handler) {
    peer().recoveryHandler(handler);
  }

  @Override
  public boolean sendOnLink(String member, ByteWriter message) {
    return links.send(member, message);
  }

  @Override
  public boolean linkFailing(String member) {
    return links.failing(member);
  }

  @Override
  public Future<?> sendMessage(String member, Bytes payload) {
    return peer().node().commands().message(payload, member);
  }

  @Override
  public boolean extended(String member) {
    return links.extended(member);
  }

  @Override
  public Future<?> set(String key, Bytes value) {
    return peer().node().state().setAll(Map.of(key, value));
  }

  @Override
  public Future<?> setEverywhere(String key, Bytes value) {
    return peer().write(Map.of(key, value));
  }

  @Override
  public Future<?> delete(String key) {
    return peer().node().state().delete(key);
  }
}
