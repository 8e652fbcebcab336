package io.gossip.node.tracking;

import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.internal.Printable;
import io.gossip.member.internal.SomeNames;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Logs each member that joins, fails, returns, restarts or leaves. The first change is logged at
 * once. Further changes within a second are combined, so that a large outage takes only a few
 * lines.
 */
public final class MembershipLog {
  private static final long GATHERED_MILLIS = 1_000;

  /** Up to this many changes in a second get a line each. */
  private static final int MOST_LINES = 4;

  /** The limit on names for each kind of change in a combined line. */
  private static final int MOST_NAMES = 8;

  private final Vertx vertx;
  private final Consumer<String> log;

  /** The members that have failed or left, because only these can be logged as returning. */
  private final Set<String> gone = new HashSet<>();

  private final List<Change> waiting = new ArrayList<>();
  private long timer = -1;
  private boolean closed;

  /** Creates a log that passes each line to the consumer. */
  public MembershipLog(Vertx vertx, Consumer<String> log) {
    this.vertx = vertx;
    this.log = log;
  }

  public void changed(MemberEvent event) {
    String what = what(event);
    if (closed || event.member().self() || what.isEmpty()) {
      return;
    }
    Change change = new Change(what, event.member(), event.reason());
    if (timer >= 0) {
      waiting.add(change);
      return;
    }
    log.accept(change.line());
    timer = vertx.setTimer(GATHERED_MILLIS, due -> gathered());
  }

  /** The verb for an event; empty if the event is not logged. */
  private String what(MemberEvent event) {
    String name = event.member().name();
    String restarted = event.restarted() ? "restarted" : "";
    return switch (event.type()) {
      case FAILED -> gone.add(name) ? "failed" : "";
      case LEAVE -> {
        gone.add(name);
        yield "left";
      }
      case JOIN -> {
        gone.remove(name);
        yield "joined";
      }
      case ALIVE -> gone.remove(name) ? "came back" : restarted;
      case REAP -> {
        gone.remove(name);
        yield "";
      }
      case SUSPECT, UPDATE -> restarted;
    };
  }

  /** Logs the pending changes. */
  public void close() {
    closed = true;
    if (timer >= 0) {
      vertx.cancelTimer(timer);
      say();
    }
  }

  private void gathered() {
    timer = waiting.isEmpty() ? -1 : vertx.setTimer(GATHERED_MILLIS, due -> gathered());
    say();
  }

  private void say() {
    if (waiting.size() <= MOST_LINES) {
      waiting.forEach(change -> log.accept(change.line()));
    } else {
      log.accept(summary(waiting));
    }
    waiting.clear();
  }

  private record Change(String what, Member member, String reason) {
    String line() {
      String detail = reason.replaceFirst("^(is back|" + what + ")(, |$)", "");
      String why = detail.isEmpty() ? "" : ": " + Printable.of(detail);
      return Printable.of(member.name()) + " (" + member.address() + ") " + what + why;
    }
  }

  /** One line with each kind of change, in order of first occurrence, and its first members. */
  private static String summary(List<Change> changes) {
    Map<String, Set<String>> names = new LinkedHashMap<>();
    for (Change change : changes) {
      names
          .computeIfAbsent(change.what(), what -> new LinkedHashSet<>())
          .add(Printable.of(change.member().name()));
    }
    List<String> parts = new ArrayList<>();
    names.forEach(
        (what, who) ->
            parts.add(
                who.size() + " members " + what + " (" + SomeNames.of(who, MOST_NAMES) + ")"));
    return String.join("; ", parts);
  }
}
