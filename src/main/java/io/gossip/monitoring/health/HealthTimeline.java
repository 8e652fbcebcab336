package io.gossip.monitoring.health;

import io.gossip.bus.internal.ConditionJson;
import io.gossip.bus.internal.Disagreement;
import io.gossip.bus.internal.Film;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.internal.Condition;
import io.gossip.monitoring.health.history.HistoryNote;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/** Replays a recording through {@link Health#of}, so that past moments follow the same rules. */
public final class HealthTimeline {
  /** Keeps a recording of a large outage small. */
  private static final int MEMBERS_PER_FINDING = 8;

  private final Film film;
  private final Map<String, Member> members = new LinkedHashMap<>();
  private final Set<String> unseen = new TreeSet<>();
  private final Set<String> refusing = new HashSet<>();
  private final Map<String, HistoryNote> latest = new LinkedHashMap<>();
  private final Set<String> partitioned = new TreeSet<>();
  private final Map<String, Finding> findings = new LinkedHashMap<>();
  private final Set<String> replaced = new TreeSet<>();
  private String run;
  private long changedAt;

  private HealthTimeline(Film film) {
    this.film = film;
    this.run = film.run();
    film.members().forEach(member -> members.put(member.name(), member));
  }

  /** The health at the start of the recording and after each change, by epoch milliseconds. */
  public static NavigableMap<Long, Health> of(Film film, List<HistoryNote> notes) {
    NavigableMap<Long, Health> timeline = new TreeMap<>();
    replay(
        film,
        notes,
        (at, health) -> {
          if (timeline.isEmpty() || !timeline.lastEntry().getValue().equals(health)) {
            timeline.put(at, health);
          }
        });
    return timeline;
  }

  /** Reports the health at every moment at which it can change, oldest first. */
  public static void replay(Film film, List<HistoryNote> notes, BiConsumer<Long, Health> each) {
    new HealthTimeline(film).run(notes, each);
  }

  /** The {@code health} field of a recording. */
  public static JsonArray toJson(NavigableMap<Long, Health> timeline) {
    JsonArray json = new JsonArray();
    timeline.forEach((at, health) -> json.add(toJson(at, health)));
    return json;
  }

  /** One entry of the {@code health} field. */
  public static JsonObject toJson(long at, Health health) {
    return new JsonObject().put("at", at).put("health", health.toJson(MEMBERS_PER_FINDING));
  }

  private void run(List<HistoryNote> notes, BiConsumer<Long, Health> each) {
    List<MemberEvent> events = film.events();
    int event = 0;
    int note = 0;
    for (long at : moments(notes)) {
      while (event < events.size() && events.get(event).at() <= at) {
        apply(events.get(event++));
      }
      while (note < notes.size() && notes.get(note).at() <= at) {
        apply(notes.get(note++));
      }
      each.accept(at, Health.of(observation(at)));
    }
  }

  /** Every time at which a rule can give a different result. */
  private NavigableSet<Long> moments(List<HistoryNote> notes) {
    NavigableSet<Long> moments = new TreeSet<>(List.of(film.from()));
    film.members().forEach(member -> member.details().awayUntil().ifPresent(moments::add));
    for (MemberEvent event : film.events()) {
      moments.add(event.at());
      event.member().details().awayUntil().ifPresent(moments::add);
      if (!film.disagreements().isEmpty()) {
        moments.add(event.at() + PeerFindings.SPREADING_MILLIS);
      }
    }
    for (HistoryNote note : notes) {
      if (!note.type().equals(HistoryNote.USER_EVENT)) {
        moments.addAll(List.of(note.at(), note.at() + PeerFindings.RECENT_MILLIS));
      }
    }
    film.disagreements().forEach(each -> moments.addAll(List.of(each.since(), each.until() + 1)));
    return moments.subSet(film.from(), true, Math.max(film.from(), film.until()), true);
  }

  private void apply(MemberEvent event) {
    if (!event.run().equals(run)) {
      run = event.run();
      partitioned.clear();
      findings.clear();
      members.values().stream()
          .filter(member -> member.state().present())
          .forEach(member -> unseen.add(member.name()));
      members.keySet().removeAll(unseen);
    }
    Member member = event.member();
    changedAt = event.at();
    unseen.remove(member.name());
    refusing.remove(member.name());
    replaced.remove(member.name());
    if (event.type() == MemberEventType.REAP) {
      members.remove(member.name());
    } else {
      members.put(member.name(), member);
    }
    if (member.state() == MemberState.DEAD && event.evidence().refused()) {
      refusing.add(member.name());
    }
    if (member.state() == MemberState.ALIVE || member.state() == MemberState.LEFT) {
      partitioned.remove(member.name());
    }
  }

  private void apply(HistoryNote note) {
    latest.put(note.type(), note);
    FindingNote.of(note).ifPresent(this::apply);
    if (note.type().equals(HistoryNote.PARTITION)) {
      partitioned.clear();
      partitioned.addAll(note.names());
    } else if (note.type().equals(HistoryNote.PARTITION_ENDED)) {
      partitioned.clear();
    }
  }

  private void apply(FindingNote note) {
    if (note.finding().code().equals(MemberFindings.REPLACED)) {
      replaced.removeIf(note::omits);
      replaced.addAll(note.ends() ? List.of() : note.finding().members());
    } else if (note.ends()) {
      findings.remove(note.finding().id());
    } else {
      findings.put(note.finding().id(), note.finding());
    }
  }

  private Observation observation(long at) {
    List<String> differing =
        film.disagreements().stream()
            .filter(each -> each.since() <= at && at <= each.until())
            .map(Disagreement::name)
            .toList();
    JsonObject stats =
        new JsonObject()
            .put("unseen", new JsonArray(List.copyOf(unseen)))
            .put(MemberFindings.REPLACED, new JsonArray(List.copyOf(replaced)))
            .put("agreement", new JsonObject().put("differing", new JsonArray(differing)));
    List<String> apart = partitioned.stream().filter(name -> !replaced.contains(name)).toList();
    if (!apart.isEmpty()) {
      ConditionJson.addTo(stats, List.of(new Condition(Condition.PARTITION, "", apart, 0)));
    }
    return new Observation(
        at,
        new ArrayList<>(members.values()),
        stats,
        new JsonObject(),
        List.copyOf(latest.values()),
        refusing,
        changedAt,
        List.copyOf(findings.values()));
  }
}
