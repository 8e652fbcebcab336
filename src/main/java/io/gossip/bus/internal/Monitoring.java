package io.gossip.bus.internal;

import io.gossip.calls.CallProblems;
import io.gossip.calls.CallRecorder;
import io.gossip.keyed.SeedSearch;
import io.gossip.keyed.Settings;
import io.gossip.member.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Where all layers of one member record their calls and report their problems. The peer logs and
 * publishes them. Thread-safe.
 */
@NullMarked
public final class Monitoring {
  private final CallRecorder calls = new CallRecorder();
  private final List<Supplier<List<Problem>>> sources = new CopyOnWriteArrayList<>();
  private final LongSupplier clock;

  private volatile Shortages shortages = Shortages.NONE;
  private volatile boolean storeMissed;
  private volatile SeedSearch seedSearch = SeedSearch.NONE;

  public Monitoring() {
    this(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
  }

  /** Creates one with a clock of its own, in milliseconds. */
  public Monitoring(LongSupplier clock) {
    this.clock = clock;
  }

  public CallRecorder calls() {
    return calls;
  }

  /** The time for the {@link #calls}: {@link System#nanoTime} in milliseconds. */
  public long now() {
    return clock.getAsLong();
  }

  /**
   * Adds a source of current problems. The peer calls it on its event loop, once a second. A
   * problem that lists no members concerns this one.
   *
   * @return an action that removes it
   */
  public Runnable report(Supplier<List<Problem>> source) {
    sources.add(source);
    return () -> sources.remove(source);
  }

  /** The shortages of all members, as of the peer's last check. */
  public Shortages shortages() {
    return shortages;
  }

  public void shortages(Shortages current) {
    shortages = current;
  }

  /** The peer's search for its cluster, on the clock of {@link #now}. */
  public SeedSearch seedSearch() {
    return seedSearch;
  }

  /** Notes that a peer starts, and returns the receiver of what its search waits for. */
  public Consumer<String> beginSeedSearch() {
    long since = now();
    seedSearch = SeedSearch.NONE;
    return reason -> seedSearch = new SeedSearch(since, reason);
  }

  /** What this member waits for, while it is seeking with the default delay; otherwise empty. */
  public String seeking() {
    SeedSearch search = seedSearch;
    return search.remainingMillis(now(), Settings.DEFAULT_TAKEOVER_DELAY_MILLIS) > 0
        ? search.reason()
        : "";
  }

  /** Whether the running peer looked for a store when it started, and found none. */
  public boolean storeMissed() {
    return storeMissed;
  }

  public void storeMissed(boolean missed) {
    storeMissed = missed;
  }

  /** The current problems of this member. Those of the sources come first, as likely causes. */
  public List<Problem> problems(String member) {
    List<Problem> problems = new ArrayList<>();
    sources.forEach(source -> problems.addAll(source.get()));
    problems.replaceAll(
        each -> each.members().isEmpty() ? each.withMembers(List.of(member)) : each);
    problems.addAll(CallProblems.of(calls, member, now()));
    return problems;
  }
}
