package io.gossip.stack;

import io.gossip.assembly.ServiceData;
import io.gossip.bus.Recovery;
import io.gossip.bus.internal.RecoverRequest;
import io.gossip.bus.internal.VertxNode;
import io.gossip.integration.cluster.Agreement;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.member.Bytes;
import io.gossip.node.stats.Histogram;
import io.gossip.services.MinorityWait;
import io.gossip.services.SeedSearch;
import io.gossip.services.Standing;
import io.gossip.shareddata.DataNode;
import io.gossip.shareddata.DataOnlyNode;
import io.gossip.shareddata.DataOptions;
import io.gossip.shareddata.nodes.ClusterNodes;
import io.gossip.shareddata.raft.SimulatedDisk;
import io.gossip.shareddata.raft.model.ByteWriter;
import io.gossip.shareddata.raft.store.Storage;
import io.gossip.shareddata.replicated.DataDirectory;
import io.gossip.shareddata.replicated.DiskSpace;
import io.gossip.shareddata.replicated.RaftHost;
import io.gossip.shareddata.replicated.RaftPeer;
import io.gossip.shareddata.sessions.SessionHost;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.shareddata.AsyncMap;
import java.nio.file.Path;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs the real {@link DataNode} on the simulated network, clock and disk. */
final class ClusterLayer implements RaftPeer, SimulatedDisk.User {
  /** The real defaults depend on the heap, which would make a seed depend on the machine. */
  private static final long MAX_BYTES = 64 << 20;

  private static final int MAX_COMPUTE_MILLIS = 100;
  private static final long DISK_BYTES = 10L << 30;
  private static final int EVENT_BUS_PORT = 15_701;
  private static final String DIRECTORY = "raft";

  final GossipClusterOptions options;

  /** Null with the database. */
  final RaftHost raft;

  final Agreement agreement;

  /** Null without a data directory. */
  final SimulatedDisk disk;

  /** Whether it has no directory, or one that no process has written to. */
  final boolean startedEmpty;

  private final AppProcess process;
  private final GossipLayer gossip;
  private final Network network;
  private final ClusterNodes nodes = new ClusterNodes();
  private final DataNode data;
  private final MinorityWait wait;

  /** Null with the cluster manager. */
  private final DataOnlyNode dataOnly;

  private BiConsumer<String, Bytes> receiver = (from, message) -> {};
  private Consumer<String> linkLost = member -> {};
  private Function<RecoverRequest, Future<Recovery>> recovery =
      request -> Future.failedFuture("the node has not started");
  private boolean member;

  /** When the time for the handover began, if that was before the handover itself. */
  private long closesAt = -1;

  ClusterLayer(AppProcess process) {
    this.process = process;
    this.gossip = process.gossip;
    this.network = process.cluster.network;
    Cluster cluster = process.cluster;
    Machine machine = process.machine;
    options =
        new GossipClusterOptions()
            .setExpectNodes(machine.foreign ? 1 : cluster.setup.expectNodes())
            .setMaxDataBytes(DataAccidents.MAX_DATA_BYTES)
            .setMaxQueuedBytes(MAX_BYTES);
    if (!machine.foreign) {
      options
          .setVoters(cluster.voters)
          .setClient(!cluster.holdsData(machine))
          .setDataId(cluster.dataId);
    }
    if (machine.usesDisk()) {
      options.setSharedData("disk").setDataDirectory(DIRECTORY);
    } else if (cluster.setup.raft()) {
      options.setSharedData("memory");
    }
    DataOptions.checkForManager(options, !cluster.setup.raft());
    wait = new MinorityWait(options.getTakeoverDelayMillis(), process::seedSearch);
    Agreement database = cluster.setup.raft() ? null : cluster.database.connect(process);
    data =
        new DataNode(
            options, this, nodes, process.monitoring, Promise::promise, process.loop(), database);
    raft = data.role() instanceof RaftHost host ? host : null;
    agreement = data.agreement();
    disk = machine.usesDisk() ? machine.disk : null;
    startedEmpty = disk == null || disk.bytes() == 0;
    if (disk != null) {
      disk.attach(this);
      raft.use(
          new DataDirectory(
              Path.of(DIRECTORY),
              Storage.read(disk),
              Histogram.ofLatencies(),
              () -> Future.succeededFuture(new DiskSpace(DISK_BYTES / 2, DISK_BYTES)),
              Future::succeededFuture));
    }
    boolean managed =
        switch (cluster.setup.entry()) {
          case MANAGER -> true;
          case START -> false;
          case MIXED -> cluster.noise.nextBoolean();
        };
    dataOnly = managed ? null : new DataOnlyNode(data, process.monitoring, options);
    if (dataOnly != null) {
      process.monitoring.addReadiness(dataOnly::notReady);
    }
    gossip.listen(nodes);
    gossip.listen(data.role());
  }

  SessionHost sessions() {
    return data.sessions();
  }

  ServiceData services() {
    return data.services();
  }

  boolean managed() {
    return dataOnly == null;
  }

  /** Fails if the node refuses its data directory. */
  Future<?> join() {
    VertxNode description =
        new VertxNode(process.run, process.address().host(), EVENT_BUS_PORT, null);
    return gossip
        .joined(options.getJoinMillis())
        .compose(
            joined -> {
              member = true;
              return data.join(process.run, process.serviceLayer);
            })
        .compose(
            started ->
                managed()
                    ? data.announce(description.toBytes())
                    : dataOnly.announce(process.run, process.address()));
  }

  /** The result of {@code GossipClusterManager.ready()}, or else of {@code /health/ready}. */
  Future<Boolean> ready() {
    if (!managed()) {
      return process.stats().map(stats -> !stats.containsKey("notReady"));
    }
    if (wait.standing(now()) == Standing.SEEKING) {
      return Future.succeededFuture(false);
    }
    return data.ready();
  }

  /** A map whose calls are observed, as those of an application are. */
  Future<AsyncMap<String, String>> map(String name) {
    return data.map(name);
  }

  Future<Recovery> recover(RecoverRequest request) {
    return call(() -> recovery.apply(request));
  }

  Future<Void> decommission() {
    return data.decommission();
  }

  void vertxCloses() {
    if (!managed()) {
      dataOnly.stopBegins();
      closesAt = process.now();
    }
  }

  Future<?> leave() {
    long start = process.now();
    long spent = closesAt < 0 ? 0 : start - closesAt;
    return (managed()
            ? data.handOver(Future.succeededFuture(), options.getHandoverMillis())
            : dataOnly.handOver())
        .andThen(ended -> AvailabilityOracle.checkHandover(process, start, spent))
        .transform(handedOver -> data.close())
        .onComplete(closed -> member = false);
  }

  @Override
  public boolean up() {
    return process.up();
  }

  @Override
  public String name() {
    return process.name();
  }

  @Override
  public boolean member() {
    return member;
  }

  @Override
  public SeedSearch seedSearch() {
    return process.seedSearch();
  }

  @Override
  public long now() {
    return process.monotonicTime();
  }

  @Override
  public long time() {
    return process.now() + process.cluster.clocks.error(process.machine);
  }

  @Override
  public Random random() {
    return process.cluster.noise;
  }

  @Override
  public void after(long millis, Runnable task) {
    process.after(Math.max(1, millis), task);
  }

  @Override
  public void every(long firstMillis, long millis, Runnable task) {
    process.after(
        firstMillis,
        () -> {
          every(millis, millis, task);
          task.run();
        });
  }

  @Override
  public void soon(Runnable task) {
    process.run(task);
  }

  @Override
  public <T> Future<T> compute(Supplier<T> work) {
    return Future.future(
            due -> process.after(1 + random().nextInt(MAX_COMPUTE_MILLIS), due::complete))
        .map(due -> work.get());
  }

  @Override
  public void run(Runnable action, Consumer<Throwable> failed) {
    process.run(
        () -> {
          try {
            action.run();
          } catch (IllegalStateException refusal) {
            failed.accept(refusal);
          }
        });
  }

  @Override
  public void onLinkMessage(BiConsumer<String, Bytes> handler) {
    receiver = handler;
  }

  @Override
  public void onLinkLost(Consumer<String> listener) {
    linkLost = listener;
  }

  void linkLost(String to) {
    linkLost.accept(to);
  }

  @Override
  public void onRecoverRequest(Function<RecoverRequest, Future<Recovery>> handler) {
    recovery = handler;
  }

  @Override
  public boolean sendOnLink(String to, ByteWriter message) {
    Bytes bytes = message.done();
    return !gossip.peer().leaving()
        && network.send(process, to, other -> other.node.receiver.accept(name(), bytes));
  }

  @Override
  public boolean linkFailing(String to) {
    return network.failing(process, to);
  }

  @Override
  public Future<?> sendMessage(String to, Bytes payload) {
    return gossip.message(to, payload);
  }

  @Override
  public boolean extended(String other) {
    return gossip.peer().ours(other);
  }

  @Override
  public Future<?> set(String key, Bytes value) {
    return gossip.setAndConfirm(key, value);
  }

  @Override
  public Future<?> setEverywhere(String key, Bytes value) {
    return set(key, value).compose(set -> gossip.everywhere(options.getConfirmMillis()));
  }

  @Override
  public Future<?> delete(String key) {
    return gossip.delete(key);
  }
}
