package io.gossip.monitoring;

import io.gossip.bus.internal.DataReport;
import io.gossip.isolation.Contexts;
import io.gossip.member.internal.Problem;
import io.gossip.services.SeedSearch;
import io.gossip.services.calls.CallProblems;
import io.gossip.services.calls.CallRecorder;
import io.gossip.services.keyed.Settings;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Where all layers of one member record their calls and report their problems. The peer logs and
 * publishes them. Thread-safe.
 */
@NullMarked
public final class Monitoring {
  /** Which members list a problem. */
  public enum Scope {
    /** Only this one. */
    LOCAL,
    /** All. A problem that names no members concerns this one. */
    SHARED,
    /** All, through the {@link DataReport} that its layer publishes. */
    DATA
  }

  private record Source(Scope scope, Supplier<List<Problem>> problems) {}

  private final CallRecorder calls = new CallRecorder();
  private final List<Source> sources = new CopyOnWriteArrayList<>();
  private final List<Consumer<JsonObject>> sections = new CopyOnWriteArrayList<>();
  private final List<Supplier<String>> readiness = new CopyOnWriteArrayList<>();
  private final LongSupplier clock;

  private volatile List<Problem> published = List.of();
  private volatile boolean storeMissed;
  private volatile boolean cutOff;
  private volatile int expectedNodes = 1;
  private volatile SeedSearch seedSearch = SeedSearch.NONE;
  private volatile String awaitedName = "";
  private final AtomicReference<@Nullable Vertx> owner = new AtomicReference<>();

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

  /** Adds a source of {@link Scope#SHARED} problems, and returns an action that removes it. */
  public Runnable report(Supplier<List<Problem>> source) {
    return report(Scope.SHARED, source);
  }

  /** Adds a source, which the peer calls on its event loop. Returns an action that removes it. */
  public Runnable report(Scope scope, Supplier<List<Problem>> problems) {
    Source source = new Source(scope, problems);
    sources.add(source);
    return () -> sources.remove(source);
  }

  /** The layers' additions to {@code gossip.stats}, which run on the peer's event loop. */
  public List<Consumer<JsonObject>> sections() {
    return sections;
  }

  /** Adds one of the {@link #sections}, and returns an action that removes it. */
  public Runnable addSection(Consumer<JsonObject> section) {
    sections.add(section);
    return () -> sections.remove(section);
  }

  /**
   * Adds a condition of the member's readiness, and returns an action that removes it.
   *
   * @param reason returns why the member is not ready, or "". It runs on the peer's event loop, and
   *     only if no earlier condition has a reason
   */
  public Runnable addReadiness(Supplier<String> reason) {
    readiness.add(reason);
    return () -> readiness.remove(reason);
  }

  /** The first reason of an {@linkplain #addReadiness added condition}, or "". */
  public String notReady() {
    return readiness.stream()
        .map(Supplier::get)
        .filter(text -> !text.isEmpty())
        .findFirst()
        .orElse("");
  }

  /** The shared problems as the peer's last check has published them. */
  public List<Problem> published() {
    return published;
  }

  public void published(List<Problem> current) {
    published = current;
  }

  /** Whether this member has lost contact with most others, as of the peer's last check. */
  public boolean cutOff() {
    return cutOff;
  }

  public void cutOff(boolean current) {
    cutOff = current;
  }

  /**
   * The peer's search for its cluster, on the clock of {@link #now}. Its time does not run while
   * the peer waits for its name: the cluster is known to exist, so no service may go on alone.
   */
  public SeedSearch seedSearch() {
    String name = awaitedName;
    return name.isEmpty() ? seedSearch : new SeedSearch(now(), name, true);
  }

  /** Notes that a peer starts, and returns the receiver of what its search waits for. */
  public Consumer<String> beginSeedSearch() {
    seedSearch = new SeedSearch(now(), "");
    awaitedName = "";
    return reason -> seedSearch = new SeedSearch(seedSearch.since(), reason);
  }

  /**
   * Notes why the peer waits for its name. An empty reason ends the wait and restarts the search.
   */
  public void awaitName(String reason) {
    seedSearch = new SeedSearch(now(), seedSearch.reason());
    awaitedName = reason;
  }

  /** Whether the peer waits for another member to give up its name. */
  public boolean awaitsName() {
    return !awaitedName.isEmpty();
  }

  /** What this member waits for, while it is seeking with the default delay; otherwise empty. */
  public String seeking() {
    SeedSearch search = seedSearch();
    return search.remainingMillis(now(), Settings.DEFAULT_TAKEOVER_DELAY_MILLIS) > 0
        ? search.reason()
        : "";
  }

  /**
   * What keeps this member from being ready, apart from its peer's own reasons; empty if nothing.
   *
   * @param startedAlone whether the peer has found no other seed running, and has met nobody since
   */
  public String waiting(boolean startedAlone) {
    int expected = expectedNodes;
    return expected > 1 && startedAlone
        ? "no other seed is running, and expectNodes is " + expected
        : seeking();
  }

  /**
   * Sets the Vert.x instance with which this member stops. The first call counts, because the peer
   * of a cluster manager runs in a private instance that closes after the application's.
   */
  public void stopsWith(Vertx vertx) {
    owner.compareAndSet(null, vertx);
  }

  /** Whether that instance has begun to close. The member leaves only after its users stop. */
  public boolean stopping() {
    Vertx vertx = owner.get();
    return vertx != null && Contexts.closing(vertx);
  }

  /** Sets the option {@code expectNodes}, which is 1 for a member that does not use it. */
  public void expectedNodes(int nodes) {
    expectedNodes = nodes;
  }

  /** Whether the running peer looked for a store when it started, and found none. */
  public boolean storeMissed() {
    return storeMissed;
  }

  public void storeMissed(boolean missed) {
    storeMissed = missed;
  }

  /** The current problems of this member. Those of the sources come first, as likely causes. */
  public List<Problem> problems(Scope scope, String member) {
    List<Problem> problems = new ArrayList<>();
    for (Source source : sources) {
      if (source.scope == scope) {
        problems.addAll(source.problems.get());
      }
    }
    if (scope == Scope.SHARED) {
      problems.replaceAll(
          each -> each.members().isEmpty() ? each.withMembers(List.of(member)) : each);
      problems.addAll(CallProblems.of(calls, member, now()));
    }
    return problems;
  }
}
