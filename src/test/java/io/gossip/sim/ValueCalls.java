package io.gossip.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.crdt.LastWriteRegister.Write;
import io.gossip.services.Arrival;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/**
 * Writes registers and sets, and reads them after every change. The oracle knows only the calls and
 * the readings:
 *
 * <ul>
 *   <li>No reader goes back to an older write, loses an element that nobody has removed, or gets
 *       one back.
 *   <li>Once it has joined, a new reader starts with at least what all others had read.
 *   <li>After an incident, all read the result of all calls that have succeeded.
 * </ul>
 *
 * <p>Most values are written rarely, so that they have to outlive their writers.
 */
final class ValueCalls implements LifecycleWorkload {
  private static final int NAMES = 6;

  /** For so long after its start, the client holds calls back while its member seeks a cluster. */
  private static final long JOIN_WAIT_MILLIS = Arrival.CATCH_UP_MILLIS;

  /** Makes a part exceed a packet, so that it travels over a stream. */
  private static final String PADDING = "x".repeat(1_500);

  /**
   * A write of a register. All clocks are right, so it supersedes those of earlier milliseconds.
   *
   * @param read the numbers of the writes that its writer had read, and that it supersedes too
   */
  private record Call(int number, String writer, String json, long at, Set<Integer> read) {
    static final Call NONE = new Call(0, "", "unset", 0, Set.of());

    Call then(int next, String by, String value, long now) {
      Set<Integer> known = new HashSet<>(now == at ? read : Set.of());
      known.add(number);
      return new Call(next, by, value, now, known);
    }

    boolean supersedes(Call other) {
      return at > other.at || read.contains(other.number);
    }

    @Override
    public String toString() {
      return "%.12s by %s at %d ms".formatted(json, writer, at - Simulation.START);
    }
  }

  /** What a reader has seen of the register and the set of one name. */
  private record Seen(Call write, Set<String> elements, Set<String> gone) {
    static final Seen NOTHING = new Seen(Call.NONE, Set.of(), Set.of());

    /** What both readers have seen at least. */
    Seen common(Seen other) {
      Set<String> both = new HashSet<>(elements);
      both.retainAll(other.elements);
      Set<String> bothGone = new HashSet<>(gone);
      bothGone.retainAll(other.gone);
      return new Seen(write.supersedes(other.write) ? other.write : write, both, bothGone);
    }
  }

  /** The calls for the register and the set of one name, and their readers. */
  private final class Value {
    final String name;
    final List<Call> writes = new ArrayList<>();
    final Map<Write, Call> identified = new HashMap<>();
    final Set<String> removing = new TreeSet<>();

    // The calls that have succeeded. The others may or may not take effect.
    final List<Call> written = new ArrayList<>();
    final Set<String> added = new TreeSet<>();
    final Set<String> removed = new TreeSet<>();
    final Map<Life, Seen> seen = new LinkedHashMap<>();

    /** What the readers that are still joining will have to see. */
    final Map<Life, Seen> owed = new HashMap<>();

    Value(String name) {
      this.name = name;
    }

    void started(Life member) {
      owed.put(
          member,
          seen.keySet().stream()
              .filter(other -> !owed.containsKey(other))
              .map(seen::get)
              .reduce(Seen::common)
              .orElse(Seen.NOTHING));
      seen.put(member, Seen.NOTHING);
    }

    void change(Life member, Runnable succeeded) {
      SimValues values = new SimValues(member.peer());
      Seen before = read(member);
      String unique = ++calls + (random.nextInt(8) == 0 ? PADDING : "");
      int kind = random.nextInt(10);
      String key = (kind < 4 ? "register:" : "set:") + name;
      Runnable done;
      if (kind < 4) {
        String json = kind == 0 ? "null" : '"' + unique + '"';
        Call call = before.write().then(calls, member.name(), json, sim.now());
        writes.add(call);
        done = () -> written.add(call);
        values.set(name, json);
      } else if (before.elements().isEmpty() || (kind < 7 && before.elements().size() < 4)) {
        done = () -> added.add(unique);
        values.add(name, unique);
      } else if (kind == 9) {
        removing.addAll(before.elements());
        done = () -> removed.addAll(before.elements());
        member.peer().state().delete(key);
      } else {
        String element = List.copyOf(before.elements()).getFirst();
        removing.add(element);
        done = () -> removed.add(element);
        values.remove(name, element);
      }
      values.onceWritten(
          key,
          () -> {
            done.run();
            succeeded.run();
          });
    }

    Seen read(Life member) {
      SimValues values = new SimValues(member.peer());
      Seen before = seen.get(member);
      Set<String> elements = values.elements(name);
      Set<String> gone = new HashSet<>(before.gone());
      before.elements().stream().filter(each -> !elements.contains(each)).forEach(gone::add);
      Call write = values.register(name).winner().map(this::callOf).orElse(Call.NONE);
      Seen now = new Seen(write, elements, gone);
      check(member, now, before, "itself");
      if (owed.containsKey(member) && joined(member)) {
        check(member, now, owed.remove(member), "all others");
      }
      seen.put(member, now);
      return now;
    }

    /** Its writer is the first to read a write. The timestamp then tells equal values apart. */
    private Call callOf(Write write) {
      return identified.computeIfAbsent(write, this::latestCallOf);
    }

    private Call latestCallOf(Write write) {
      return writes.reversed().stream()
          .filter(call -> call.json().equals(write.json()))
          .filter(call -> call.writer().equals(write.time().peer()))
          .findFirst()
          .orElseThrow(() -> new AssertionError("nobody wrote " + write));
    }

    private void check(Life member, Seen now, Seen before, String by) {
      List<String> faults = new ArrayList<>();
      if (before.write().supersedes(now.write())) {
        faults.add(now.write() + " instead of " + before.write());
      }
      before.elements().stream()
          .filter(each -> !now.elements().contains(each) && !removing.contains(each))
          .forEach(each -> faults.add("no element %.12s".formatted(each)));
      before.gone().stream()
          .filter(now.elements()::contains)
          .forEach(each -> faults.add("the removed element %.12s".formatted(each)));
      if (!faults.isEmpty()) {
        throw new AssertionError(
            "at %d ms, %s reads less of %s than %s before: %s"
                .formatted(sim.now() - Simulation.START, member, name, by, faults));
      }
    }

    void settled(List<Life> running) {
      Set<String> expected = new TreeSet<>(added);
      expected.removeAll(removing);
      Set<Set<String>> sets = new HashSet<>();
      Set<Call> winners = new HashSet<>();
      for (Life member : running) {
        Seen now = read(member);
        winners.add(now.write());
        sets.add(now.elements());
        assertThat(now.elements())
            .as("the set %s on %s", name, member)
            .containsAll(expected)
            .noneMatch(removed::contains);
        assertThat(written)
            .as("writes of %s after %s, which %s reads", name, now.write(), member)
            .noneMatch(call -> call.supersedes(now.write()));
      }
      assertThat(winners).as("the readings of the register %s", name).hasSize(1);
      assertThat(sets).as("the readings of the set %s", name).hasSize(1);
    }
  }

  private final Simulation sim;
  private final Random random;
  private final List<Value> values = new ArrayList<>();
  private int calls;

  ValueCalls(Simulation sim) {
    this.sim = sim;
    this.random = new Random(sim.random().nextLong());
    for (int i = 0; i < NAMES; i++) {
      values.add(new Value("v" + i));
    }
  }

  @Override
  public void started(Life member) {
    values.forEach(value -> value.started(member));
    member
        .peer()
        .state()
        .onChange(
            entry ->
                values.stream()
                    .filter(value -> entry.key().endsWith(":" + value.name))
                    .filter(value -> value.seen.containsKey(member))
                    .forEach(value -> value.read(member)));
    readOnceJoined(member);
  }

  private void readOnceJoined(Life member) {
    if (!member.running()) {
      return;
    }
    if (joined(member)) {
      values.forEach(value -> value.read(member));
    } else {
      sim.after(1, () -> readOnceJoined(member));
    }
  }

  @Override
  public void call(Life member, Runnable succeeded) {
    if (!member.acceptsCalls()) {
      return;
    }
    if (sim.now() < member.startedAt() + JOIN_WAIT_MILLIS && seeking(member)) {
      sim.after(10, () -> callIfRunning(member, succeeded));
      return;
    }
    // Each name is written half as often as the one before.
    int index = Integer.numberOfTrailingZeros(random.nextInt());
    values.get(Math.min(index, NAMES - 1)).change(member, succeeded);
  }

  private void callIfRunning(Life member, Runnable succeeded) {
    if (member.running()) {
      member.peer().input(() -> call(member, succeeded));
    }
  }

  private static boolean seeking(Life member) {
    return !member.peer().peer().seeking().isEmpty();
  }

  /** A member whose seed has no address takes itself for the first, until the name resolves. */
  private boolean joined(Life member) {
    long start = member.startedAt();
    long joining = member.longest(Life.Absence.JOINING, start, start);
    return joining > Lifecycle.JOIN_MILLIS ? sim.now() > start + joining : !seeking(member);
  }

  @Override
  public void load(Life member) {
    for (int i = 0; i < 3; i++) {
      values.getFirst().change(member, () -> {});
    }
  }

  @Override
  public void ending(Life member) {
    for (Value value : values) {
      value.seen.remove(member);
      value.owed.remove(member);
    }
  }

  @Override
  public void settled(List<Life> running) {
    values.forEach(value -> value.settled(running));
  }
}
