package io.gossip.shareddata.raft;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.model.ByteWriter;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.model.Limits;
import io.gossip.shareddata.raft.model.Place;
import io.gossip.shareddata.raft.model.Settings;
import io.gossip.shareddata.raft.store.Storage;
import io.gossip.sim.VirtualTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Nodes on a simulated network, with event-driven time and randomness from one seed. They learn of
 * failures as gossip reports them: soon after a kill, and late after a silence.
 */
public final class SimulatedNodes {
  static final long KILLED_MILLIS = 60;
  static final long SILENT_MILLIS = 4_000;
  private static final long SYNC_MILLIS = 500;

  private static final long EPOCH_MILLIS = 1_800_000_000_000L;
  private static final int DATAGRAM_BYTES = 1_400;

  /** A node that has more than this in transit has run out of memory. */
  private static final long MAX_IN_TRANSIT_BYTES = 24 << 20;

  public static final Limits LIMITS = new Limits(4 << 20, 128 << 20, 50_000, 64 << 20);

  private record Told(long version, Bytes value) {}

  final Random random;
  final VirtualTime time = new VirtualTime(1_000_000);
  private final Map<String, Node> nodes = new TreeMap<>();

  /** The latest process behind each Raft ID. */
  private final Map<String, Node> holders = new HashMap<>();

  private final Set<String> cutOff = new HashSet<>();

  /** Senders and receivers between which messages are lost. Gossip finds other paths. */
  private final List<BiPredicate<Node, Node>> brokenLinks = new ArrayList<>();

  /** Senders and receivers between which only datagrams arrive. */
  private final List<BiPredicate<Node, Node>> brokenStreams = new ArrayList<>();

  private final Settings settings;
  double loss;

  /** Sees every message that is sent. */
  Consumer<Bytes> observer = message -> {};

  Place newNodePlace = Place.UNKNOWN;
  long minDelay = 1;
  long delay = 2;

  /** How long a worker takes. */
  long computeMillis = 1;

  /** The bandwidth from one node to another. Datagrams overtake larger messages. */
  long bytesPerMilli = 20_000;

  static Settings settings(int expectNodes, int voters, long replaceMillis, long restartMillis) {
    return new Settings(expectNodes, voters, replaceMillis, restartMillis, LIMITS, false, 0);
  }

  SimulatedNodes(long seed, Settings settings) {
    this.random = new Random(seed);
    this.settings = settings;
    after(SYNC_MILLIS, this::sync);
  }

  /** An announcement always arrives eventually, through other nodes if necessary. */
  private void sync() {
    for (Node one : up()) {
      nodes.values().stream().filter(other -> connected(one, other)).forEach(one::learn);
    }
    after(SYNC_MILLIS, this::sync);
  }

  long now() {
    return time.now();
  }

  Node start(String name) {
    return start(name, null);
  }

  Node start(String name, SimulatedDisk disk) {
    return start(name, disk, settings, 0);
  }

  /** Starts a node that finds no other node during its first milliseconds. */
  Node start(String name, SimulatedDisk disk, Settings own, long aloneMillis) {
    int run = 1;
    while (nodes.containsKey(name + "@" + run)) {
      run++;
    }
    Node node = new Node(name + "@" + run, disk, own);
    node.aloneUntil = time.now() + aloneMillis;
    nodes.put(node.id, node);
    holders.put(node.self(), node);
    if (disk != null) {
      try {
        node.consensus.restore(node.storage.contents());
      } catch (IllegalStateException refusal) {
        kill(node);
        throw refusal;
      }
    }
    nodes.values().stream().filter(other -> connected(node, other)).forEach(node::learn);
    changed();
    if (aloneMillis > 0) {
      after(aloneMillis, this::changed);
    }
    return node;
  }

  /** Some node, running or not. */
  Node any() {
    return nodes.values().iterator().next();
  }

  List<Node> up() {
    return nodes.values().stream().filter(node -> node.up).toList();
  }

  void kill(Node node) {
    node.up = false;
    node.downAt = time.now();
    node.consensus.close();
    after(KILLED_MILLIS + 1, this::changed);
  }

  /** An orderly shutdown. */
  CompletableFuture<Void> leave(Node node, long limitMillis) {
    return leave(node, limitMillis, () -> {});
  }

  /** Runs the action at the start of the shutdown, and repeatedly until its end. */
  CompletableFuture<Void> leave(Node node, long limitMillis, Runnable watch) {
    repeatWhileUp(node, watch);
    return node.consensus
        .leave(limitMillis)
        .thenRun(
            () -> {
              kill(node);
              node.leftInOrder = true;
              forceLeave(node);
            });
  }

  private void repeatWhileUp(Node node, Runnable action) {
    if (node.up) {
      action.run();
      after(10, () -> repeatWhileUp(node, action));
    }
  }

  void forceLeave(Node node) {
    node.left = true;
    after(KILLED_MILLIS + 1, this::changed);
  }

  /** Isolates these nodes from the others in both directions. */
  void cut(List<Node> some) {
    cutOff.clear();
    some.forEach(node -> cutOff.add(node.id));
    nodes.values().forEach(node -> node.cutAt = time.now());
    after(SILENT_MILLIS + 1, this::changed);
  }

  /** Loses the messages in one direction. */
  void breakLink(Node from, Node to) {
    breakLinks((sender, receiver) -> sender.equals(from) && receiver.equals(to));
  }

  /** Loses the messages from each sender to each receiver that match. Returns the repair. */
  Runnable breakLinks(BiPredicate<Node, Node> links) {
    brokenLinks.add(links);
    return () -> brokenLinks.remove(links);
  }

  /** Like {@link #breakLinks}, for the messages that need TCP. */
  Runnable breakStreams(BiPredicate<Node, Node> links) {
    brokenStreams.add(links);
    return () -> brokenStreams.remove(links);
  }

  void breakBothWays(Node one, Node other) {
    breakLink(one, other);
    breakLink(other, one);
  }

  void repairLinks() {
    brokenLinks.clear();
  }

  void heal() {
    heal(500);
  }

  void heal(long noticedAfterMillis) {
    cutOff.clear();
    after(noticedAfterMillis, this::changed);
  }

  private void changed() {
    up().forEach(node -> node.consensus.nodesChanged());
  }

  boolean connected(Node a, Node b) {
    return a.equals(b)
        || (cutOff.contains(a.id) == cutOff.contains(b.id)
            && time.now() >= Math.max(a.aloneUntil, b.aloneUntil));
  }

  void after(long millis, Runnable what) {
    time.after(millis, what);
  }

  void run(long millis) {
    runUntil(millis, () -> false);
  }

  /** Returns whether the condition became true in that time. */
  boolean runUntil(long millis, BooleanSupplier condition) {
    return time.runUntil(millis, condition);
  }

  final class Node implements Host, SimulatedDisk.User {
    final String id;
    final SimulatedDisk disk;
    private final Storage storage;
    private final String raftId;
    final Consensus consensus;
    private final Map<String, Told> told = new HashMap<>();
    boolean up = true;
    Place place = newNodePlace;
    boolean left;
    boolean leftInOrder;
    long aloneUntil;

    /** The nodes that it still considers present, whatever has happened to them. */
    List<String> lateNews = List.of();

    /** The nodes that it considers failed, although their messages arrive. */
    List<String> falselyFailed = List.of();

    /** The processes whose join has not reached this one. */
    List<String> unheardOf = List.of();

    /** Makes the state machine throw once. */
    boolean failsToApply;

    /** Makes the work on a worker throw once. */
    boolean failsToCompute;

    /** How often it has given work to a worker. */
    int computations;

    final Settings settings;
    final List<String> discards = new ArrayList<>();

    private final long startedAt = time.now();
    private final Map<String, Long> busyUntil = new HashMap<>();
    private long inTransit;
    long downAt;
    long cutAt;
    long pausedAt;
    long pausedUntil;
    long clockAhead;
    private final List<Runnable> missed = new ArrayList<>();

    Node(String id, SimulatedDisk disk, Settings settings) {
      this.settings = settings;
      this.id = id;
      this.disk = disk;
      this.storage = disk == null ? null : Storage.read(disk);
      this.raftId = disk == null || storage.contents().id() == null ? id : storage.contents().id();
      if (disk != null) {
        disk.attach(this);
      }
      this.consensus = new Consensus(this, settings, storage);
    }

    /** Pauses its process. Inbound messages wait. */
    void pause(long millis) {
      pausedAt = time.now();
      pausedUntil = time.now() + millis;
      SimulatedNodes.this.after(
          millis,
          () -> {
            if (time.now() >= pausedUntil) {
              List<Runnable> late = List.copyOf(missed);
              missed.clear();
              late.forEach(Runnable::run);
            }
          });
    }

    private void does(Runnable what) {
      if (up && time.now() < pausedUntil) {
        missed.add(what);
      } else if (up) {
        what.run();
      }
    }

    @Override
    public boolean up() {
      return up;
    }

    @Override
    public String self() {
      return raftId;
    }

    @Override
    public String run(String node) {
      return node.equals(raftId) ? id : holders.containsKey(node) ? holders.get(node).id : node;
    }

    @Override
    public boolean durable(String node) {
      Node holder = holders.get(node);
      return (holder != null && hasSeen(holder) ? holder.disk : disk) != null;
    }

    private boolean hasSeen(Node other) {
      return other.up || startedAt <= other.downAt;
    }

    @Override
    public boolean client(String node) {
      Node holder = holders.get(node);
      return holder != null && hasSeen(holder) && holder.settings.client();
    }

    @Override
    public Place place(String node) {
      Node holder = holders.get(node);
      return holder != null && hasSeen(holder) ? holder.place : Place.UNKNOWN;
    }

    @Override
    public boolean timedOut(String run) {
      return falselyFailed.contains(run);
    }

    @Override
    public boolean leftInOrder(String node) {
      Node gone = holders.get(node);
      return gone != null && gone.leftInOrder && hasSeen(gone);
    }

    @Override
    public void discarded(String data, String message) {
      discards.add(message);
    }

    @Override
    public List<String> nodes() {
      return nodes.values().stream()
          .filter(this::sees)
          .map(Node::self)
          .distinct()
          .sorted()
          .toList();
    }

    private boolean sees(Node other) {
      if (falselyFailed.contains(other.id) || unheardOf.contains(other.id)) {
        return false;
      }
      if (lateNews.contains(other.self())) {
        return true;
      }
      if (!other.equals(this) && time.now() < Math.max(aloneUntil, other.aloneUntil)) {
        return false;
      }
      if (!other.up) {
        return time.now() - other.downAt < KILLED_MILLIS;
      }
      if (time.now() < other.pausedUntil && time.now() - other.pausedAt > SILENT_MILLIS) {
        return false;
      }
      return SimulatedNodes.this.connected(this, other)
          || time.now() - Math.max(cutAt, other.cutAt) < SILENT_MILLIS;
    }

    @Override
    public boolean ended(String node) {
      Node gone = holders.get(node);
      // Only nodes that knew a member learn that it has left.
      boolean left = gone != null && gone.left && startedAt <= gone.downAt && !sees(gone);
      if (!durable(node) && left) {
        return true;
      }

      String name = node.substring(0, node.indexOf('@') + 1);
      return !(durable(node) && nodes().contains(node))
          && nodes().stream().anyMatch(other -> other.startsWith(name) && !other.equals(node));
    }

    @Override
    public long now() {
      if (failsToApply
          && StackWalker.getInstance()
              .walk(
                  frames ->
                      frames.anyMatch(frame -> frame.getMethodName().equals("runOperation")))) {
        failsToApply = false;
        throw new OutOfMemoryError("simulated");
      }
      return time.now();
    }

    @Override
    public long time() {
      return EPOCH_MILLIS + time.now() + clockAhead;
    }

    @Override
    public void after(long millis, Runnable task) {
      SimulatedNodes.this.after(millis, () -> does(task));
    }

    @Override
    public <T> CompletableFuture<T> compute(Supplier<T> work) {
      computations++;
      return CompletableFuture.supplyAsync(
          () -> {
            if (failsToCompute) {
              failsToCompute = false;
              throw new OutOfMemoryError("simulated");
            }
            return work.get();
          },
          task -> after(computeMillis, task));
    }

    @Override
    public void send(String to, ByteWriter written) {
      Bytes message = written.done();
      observer.accept(message);
      if (message.length() > DATAGRAM_BYTES && !connected(to)) {
        return;
      }
      if (holders.containsKey(to) && random.nextDouble() >= loss) {
        long transfer = 0;
        if (message.length() > DATAGRAM_BYTES) {
          transfer =
              Math.max(0, busyUntil.getOrDefault(to, time.now()) - time.now())
                  + message.length() / bytesPerMilli;
          busyUntil.put(to, time.now() + transfer);
        }
        inTransit += message.length();
        boolean outOfMemory = inTransit > MAX_IN_TRANSIT_BYTES;
        long sentAt = time.now() + transfer;
        SimulatedNodes.this.after(
            outOfMemory ? 0 : transfer + minDelay + random.nextLong(delay),
            () -> {
              assertFalse(outOfMemory, "send buffers exhausted the heap");
              inTransit -= message.length();
              // A restarted durable node also receives what was sent to its predecessor.
              Node other = holders.get(to);
              if (SimulatedNodes.this.connected(this, other)
                  && brokenLinks.stream().noneMatch(link -> link.test(this, other))
                  && (up || downAt >= sentAt)) {
                other.does(() -> other.consensus.received(message));
              }
            });
      }
    }

    @Override
    public boolean connected(String to) {
      Node other = holders.get(to);
      return other == null
          || (brokenStreams.stream().noneMatch(link -> link.test(this, other))
              && brokenLinks.stream().noneMatch(link -> link.test(this, other)));
    }

    @Override
    public void announce(Bytes value) {
      Told before = told.get(id);
      told.put(id, new Told(before == null ? 1 : before.version + 1, value));
      for (Node other : SimulatedNodes.this.up()) {
        SimulatedNodes.this.after(
            10 + random.nextLong(20),
            () -> {
              if (SimulatedNodes.this.connected(this, other)) {
                other.learn(this);
              }
            });
      }
    }

    /** Copies the announcements that another node has received. */
    private void learn(Node from) {
      if (!up || time.now() < pausedUntil || (!from.up && from.disk != null)) {
        return;
      }
      from.told.forEach(
          (owner, news) -> {
            Told old = told.get(owner);
            if (old == null || old.version < news.version) {
              told.put(owner, news);
              consensus.announced(news.value);
            }
          });
    }

    @Override
    public Random random() {
      return random;
    }
  }
}
