package io.gossip.services.keyed;

import io.gossip.bus.SampleMembers;
import io.gossip.bus.internal.KeyedJson;
import io.gossip.member.Bytes;
import io.gossip.member.Evidence;
import io.gossip.member.Member;
import io.gossip.member.MemberCounts;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import io.gossip.services.Failure;
import io.gossip.services.KeyListing;
import io.gossip.services.PartialHost;
import io.gossip.services.Scheduler;
import io.gossip.services.SeedSearch;
import io.gossip.services.ServiceHost;
import io.gossip.services.ServiceLock;
import io.gossip.services.calls.CallRecorder;
import io.gossip.sim.VirtualTime;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The members of one keyed service in virtual time. A test scripts the faults and what each member
 * learns of them. All members reach the roster, as with PostgreSQL, and each has its own clock.
 */
final class ScriptedCluster {
  static final Settings PLAIN = new Settings(false, 100_000, 120_000, 10_000);
  static final Settings EXCLUSIVE = new Settings(true, 100_000, 120_000, 10_000);

  /** The application's functions. By default, they complete at once. */
  interface Application {
    default void load(Node node, Task task, Runnable done) {
      done.run();
    }

    default void handle(Node node, Task task, String request, Runnable done) {
      done.run();
    }

    default void release(Node node, Task task, Runnable done) {
      done.run();
    }

    /** Whether the release that has just completed reports a failure. */
    default boolean releaseFails(Task task) {
      return false;
    }
  }

  /** A pool of connections that runs its calls in the order of their arrival. */
  final class Store {
    private final long[] freeAt;
    private final long millis;
    long longestWait;

    Store(int connections, long millis) {
      this.freeAt = new long[connections];
      this.millis = millis;
    }

    void call(Runnable done) {
      int first = 0;
      for (int i = 1; i < freeAt.length; i++) {
        first = freeAt[i] < freeAt[first] ? i : first;
      }
      freeAt[first] = Math.max(freeAt[first], time.now()) + millis;
      longestWait = Math.max(longestWait, freeAt[first] - time.now());
      time.after(freeAt[first] - time.now(), done);
    }
  }

  /** A request and its result. A response names the member that ran it. */
  static final class Call {
    @Nullable Result result;

    String outcome() {
      if (result == null) {
        return "pending";
      }
      return result.kind() == Result.Kind.SUCCEEDED
          ? result.payload().text()
          : result.kind() + " " + result.code();
    }

    String text() {
      return result == null ? "" : result.payload().text();
    }
  }

  final VirtualTime time = new VirtualTime(0);

  /** Such as "a load k", "a run k tea" and "a release k IDLE". */
  final List<String> events = new ArrayList<>();

  Application application = new Application() {};
  Roster roster = Roster.EMPTY;
  boolean rosterAvailable = true;
  boolean rosterHasQuorum;
  int rosterWrites;

  /** Loads of keys that had an instance on a running member. */
  int overlaps;

  private final Map<String, Node> nodes = new LinkedHashMap<>();
  private final Set<List<String>> broken = new HashSet<>();
  private long lastSession;
  private long lastRelease = Long.MIN_VALUE;

  /** Starts a member that knows the reachable ones, and that serves unless settings is null. */
  Node start(String name, @Nullable Settings settings) {
    Node node = new Node(name);
    List<Member> all = new ArrayList<>(List.of(SampleMembers.self(name, 1)));
    for (Node other : nodes.values()) {
      if (node.reaches(other)) {
        all.add(SampleMembers.plain(other.name, MemberState.ALIVE, 1));
        other.see(node, MemberEventType.JOIN, MemberState.ALIVE);
      }
    }
    nodes.put(name, node);
    node.member.start();
    node.follower.listed(new KeyListing(all, node.entries()));
    if (settings != null) {
      node.member.addWorker(1, settings, failure -> {});
    }
    run(500);
    return node;
  }

  void run(long millis) {
    time.run(millis);
  }

  /** Returns keys for which this member ranks first among the named ones. */
  static List<String> keysOf(String owner, int count, String... servers) {
    Ranking ranking =
        new Ranking(List.of(servers).stream().map(name -> new Status(name, 0, 2)).toList());
    return IntStream.iterate(0, i -> i + 1)
        .mapToObj(i -> "k" + i)
        .filter(key -> ranking.owner(key).member().equals(owner))
        .limit(count)
        .toList();
  }

  long count(String prefix) {
    return events.stream().filter(event -> event.startsWith(prefix)).count();
  }

  void setLink(Node one, Node other, boolean up) {
    setLink(one.name, other.name, up);
  }

  void setLink(String one, String other, boolean up) {
    for (List<String> link : List.of(List.of(one, other), List.of(other, one))) {
      if (up) {
        broken.remove(link);
      } else {
        broken.add(link);
      }
    }
  }

  /** Cuts a member off. Both sides suspect each other after 2 s, and fail each other after 7 s. */
  void cutOff(Node node) {
    others(node).forEach(other -> setLink(node, other, false));
    detect(node, true);
  }

  /** Stops a member as SIGSTOP does, until {@link #heal}. The others fail it after 7 s. */
  void pause(Node node) {
    node.paused = true;
    detect(node, false);
  }

  /** Ends a member without a trace, as a power failure does. The others fail it after 7 s. */
  void powerOff(Node... lost) {
    for (Node node : lost) {
      node.running = false;
      others(node).forEach(other -> setLink(node, other, false));
    }
    run(2_000);
    List.of(lost).forEach(node -> tell(node, false, MemberEventType.SUSPECT, MemberState.SUSPECT));
    run(5_000);
    List.of(lost).forEach(node -> tell(node, false, MemberEventType.FAILED, MemberState.DEAD));
  }

  /** Kills a member, whose host then confirms the crash. */
  void kill(Node node) {
    node.running = false;
    Evidence refusal =
        Evidence.NONE.with(
            List.of(
                new Evidence.Attempt(0, Evidence.Way.CONNECT, "", Evidence.Outcome.REFUSED, 0)));
    others(node)
        .forEach(other -> other.see(node, MemberEventType.FAILED, MemberState.DEAD, refusal));
  }

  private void detect(Node node, boolean mutual) {
    run(2_000);
    tell(node, mutual, MemberEventType.SUSPECT, MemberState.SUSPECT);
    run(5_000);
    tell(node, mutual, MemberEventType.FAILED, MemberState.DEAD);
  }

  /** Ends a cut or a pause. Gossip takes half a second to spread the news. */
  void heal(Node node) {
    others(node).forEach(other -> setLink(node, other, true));
    node.paused = false;
    List.copyOf(node.backlog).forEach(node::later);
    node.backlog.clear();
    run(500);
    tell(node, true, MemberEventType.JOIN, MemberState.ALIVE);
  }

  private void tell(Node node, boolean mutual, MemberEventType type, MemberState state) {
    for (Node other : others(node)) {
      other.see(node, type, state);
      if (mutual) {
        node.see(other, type, state);
      }
    }
  }

  private List<Node> others(Node node) {
    return nodes.values().stream().filter(other -> other.running && !other.equals(node)).toList();
  }

  private record Token(long token) implements ServiceLock {
    @Override
    public void check(Consumer<Boolean> held, Consumer<Failure> failed) {
      throw new AssertionError("the lock of a roster is not checked");
    }

    @Override
    public void release() {}
  }

  final class Node implements KeyedHost, Scheduler {
    final CallRecorder recorder = new CallRecorder();
    final String name;
    final KeyedMember member;
    final List<String> warnings = new ArrayList<>();

    /** Runs the functions one at a time, like a worker verticle, unless it is null. */
    @Nullable Store thread;

    private final long clockOffset = 1_000_000L * nodes.size();
    private final Set<String> instances = new HashSet<>();
    private final List<Runnable> backlog = new ArrayList<>();
    @Nullable Announcement announcement;
    private ServiceHost.Follower follower;
    BiFunction<String, Bytes, Bytes> endpoint;
    private boolean running = true;
    boolean paused;

    private Node(String name) {
      this.name = name;
      this.member = new KeyedMember("s", PLAIN, PartialHost.of(this), this, KeyedJson.JSON);
    }

    Call request(String key) {
      return request(key, "", 30_000, null, () -> {});
    }

    Call request(String key, String body, long timeoutMillis) {
      return request(key, body, timeoutMillis, null, () -> {});
    }

    Call request(String key, String body, long timeout, @Nullable Task caller, Runnable done) {
      Call call = new Call();
      Consumer<Result> ended =
          result -> {
            call.result = result;
            later(done);
          };
      later(() -> member.request(key, Bytes.ofText(body), timeout, caller, ended));
      return call;
    }

    void see(Node other, MemberEventType type, MemberState state) {
      Evidence.Accusation suspicion = new Evidence.Accusation(name, List.of(), 0, 5_000);
      see(
          other,
          type,
          state,
          new Evidence(
              name,
              Optional.empty(),
              Optional.of(suspicion),
              List.of(),
              OptionalDouble.empty(),
              0));
    }

    void see(Node other, MemberEventType type, MemberState state, Evidence evidence) {
      Member seen = SampleMembers.plain(other.name, state, 1);
      MemberCounts counts = MemberCounts.of(List.of(seen));
      later(() -> follower.changed(new MemberEvent("run", 1, 0, type, seen, counts, "", evidence)));
    }

    private boolean reaches(Node other) {
      return other.running && !broken.contains(List.of(name, other.name));
    }

    private List<StateEntry> entries() {
      return nodes.values().stream()
          .filter(other -> reaches(other) && other.announcement != null)
          .map(other -> other.entry(other.announcement))
          .toList();
    }

    private StateEntry entry(@Nullable Announcement own) {
      Bytes value = own == null ? Bytes.EMPTY : KeyedJson.JSON.encode("s", own);
      return new StateEntry(
          name, "keyed.s", value, new StateVersion(1, 1), 0, OptionalLong.empty(), "", false);
    }

    /** Delivers another member's current announcement. */
    void hear(Node other) {
      follower.changed(other.entry(other.announcement));
    }

    Runnable follow(String key, ServiceHost.Follower added) {
      follower = added;
      return () -> {};
    }

    @Override
    public long now() {
      return time.now() + clockOffset;
    }

    long wallTime() {
      return time.now();
    }

    @Override
    public Runnable after(long millis, Runnable action) {
      boolean[] cancelled = {false};
      time.after(
          millis,
          () -> {
            if (paused) {
              backlog.add(() -> after(0, cancelled[0] ? () -> {} : action));
            } else if (running && !cancelled[0]) {
              action.run();
            }
          });
      return () -> cancelled[0] = true;
    }

    void later(Runnable action) {
      after(0, action);
    }

    long random() {
      return ++lastSession;
    }

    long serve(String served, BiFunction<String, Bytes, Bytes> handler) {
      endpoint = handler;
      return 1;
    }

    void call(
        String target,
        @Nullable String via,
        String called,
        Bytes payload,
        long timeoutMillis,
        Consumer<Bytes> response,
        Consumer<Failure> failed) {
      Node to = nodes.get(target);
      Node relay = via == null ? this : nodes.get(via);
      if (!reaches(relay) || !relay.reaches(to)) {
        after(
            timeoutMillis, () -> failed.accept(new Failure(Failure.UNAVAILABLE, "not delivered")));
        return;
      }
      boolean[] late = {false};
      Runnable cancelTimeout =
          after(
              timeoutMillis,
              () -> {
                late[0] = true;
                failed.accept(new Failure(Failure.NO_ANSWER, "no response"));
              });
      to.after(
          1,
          () -> {
            Bytes ack = to.endpoint.apply(name, payload);
            if (!late[0]) {
              cancelTimeout.run();
              after(1, () -> response.accept(ack));
            }
          });
    }

    void write(String key, Bytes value, Consumer<@Nullable Failure> done) {
      StateEntry written =
          new StateEntry(
              name, key, value, new StateVersion(1, 1), 0, OptionalLong.empty(), "", false);
      publish(KeyedJson.JSON.decode(written).orElseThrow());
      later(() -> done.accept(null));
    }

    void delete(String key, Runnable done) {
      publish(null);
      later(done);
    }

    /** Deletes the state key without the member's knowledge, as an operator can. */
    void deleteAnnouncement() {
      publish(null);
    }

    private void publish(@Nullable Announcement own) {
      announcement = own;
      for (Node other : nodes.values()) {
        if (reaches(other)) {
          other.after(1, () -> other.follower.changed(entry(own)));
        }
      }
    }

    SeedSearch seedSearch() {
      return SeedSearch.NONE;
    }

    void catchUp(Consumer<Boolean> done) {
      later(() -> done.accept(true));
    }

    void everywhere(Consumer<List<String>> missing, Consumer<Failure> failed) {
      after(5, () -> missing.accept(List.of()));
    }

    void read(String key, Consumer<KeyListing> done, Consumer<Failure> failed) {
      later(() -> done.accept(new KeyListing(List.of(SampleMembers.self(name, 1)), entries())));
    }

    /** While the roster is not available, the member's own timeout ends the call. */
    void get(String map, String key, Consumer<String> done, Consumer<Failure> failed) {
      if (rosterAvailable) {
        String stored = KeyedJson.JSON.encodeRoster(roster);
        after(1, () -> done.accept(stored));
      }
    }

    void lock(String lock, long millis, Consumer<ServiceLock> done, Consumer<Failure> failed) {
      later(() -> done.accept(new Token(roster.token() + 1)));
    }

    void compareAndSet(
        String map,
        String key,
        String expected,
        String value,
        Consumer<Boolean> written,
        Consumer<Failure> failed) {
      boolean matches = expected.equals(KeyedJson.JSON.encodeRoster(roster));
      if (matches) {
        Roster next = KeyedJson.JSON.decodeRoster(value);
        roster =
            new Roster(
                next.token(), next.previous(), next.servers(), rosterHasQuorum, roster.group());
        rosterWrites++;
      }
      later(() -> written.accept(matches));
    }

    void origin(Consumer<OptionalLong> done, Consumer<Failure> failed) {
      after(
          1,
          () ->
              done.accept(
                  rosterHasQuorum ? OptionalLong.of(roster.group()) : OptionalLong.empty()));
    }

    /** Runs a function after those that wait for the thread. */
    private void dispatch(Task task, Runnable function, Runnable tooLate) {
      if (thread == null) {
        later(function);
      } else {
        task.queue();
        thread.call(() -> later(task.start(now()) ? function : tooLate));
      }
    }

    @Override
    public void load(Task task, Consumer<@Nullable Object> loaded, Consumer<Failure> failed) {
      events.add(name + " load " + task.key());
      if (others(this).stream().anyMatch(other -> other.instances.contains(task.key()))) {
        overlaps++;
      }
      instances.add(task.key());
      dispatch(
          task,
          () -> application.load(this, task, () -> later(() -> loaded.accept(null))),
          () -> failed.accept(new Failure(Failure.NO_ANSWER, "too late")));
    }

    @Override
    public void handle(Task task, Bytes request, Consumer<Result> done) {
      Runnable respond = () -> later(() -> done.accept(Result.success(Bytes.ofText(name))));
      dispatch(
          task,
          () -> {
            events.add((name + " run " + task.key() + " " + request.text()).strip());
            application.handle(this, task, request.text(), respond);
          },
          () -> done.accept(Result.notRun(Failure.NO_ANSWER, "too late")));
    }

    @Override
    public void release(Task task, Consumer<@Nullable Failure> done) {
      Runnable released =
          () -> {
            if (application.releaseFails(task)) {
              events.add(name + " cannot release " + task.key() + " " + task.ending());
              later(() -> done.accept(new Failure(Failure.INTERNAL, "the store is down")));
              return;
            }
            events.add(name + " release " + task.key() + " " + task.ending());
            instances.remove(task.key());
            later(() -> done.accept(null));
          };
      dispatch(
          task,
          () -> application.release(this, task, released),
          () -> done.accept(new Failure(Failure.NO_ANSWER, "too late")));
    }

    /** Treats all members as one process, so that each can stand for one of its services. */
    @Override
    public void noteRelease() {
      lastRelease = time.now();
    }

    @Override
    public long lastRelease() {
      return lastRelease == Long.MIN_VALUE ? lastRelease : lastRelease + clockOffset;
    }

    CallRecorder calls() {
      return recorder;
    }

    void log(Level level, String problem, @Nullable Throwable cause) {
      warnings.add(problem + (cause == null ? "" : " <" + cause.getMessage() + ">"));
    }

    long counter(String counter) {
      return member.endpoint().counters().get(counter);
    }
  }
}
