package io.gossip.sim;

import static io.gossip.sim.IncidentScript.OBSERVER;
import static io.gossip.sim.IncidentScript.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.Seeds;
import io.gossip.bus.internal.ConditionJson;
import io.gossip.bus.internal.Film;
import io.gossip.core.peer.Peer;
import io.gossip.member.MemberEvent;
import io.gossip.member.PartitionNews;
import io.gossip.monitoring.health.Finding;
import io.gossip.monitoring.health.Health;
import io.gossip.monitoring.health.HealthTimeline;
import io.gossip.monitoring.health.History;
import io.gossip.monitoring.health.Incident;
import io.gossip.monitoring.health.Incident.Outcome;
import io.gossip.monitoring.health.Observation;
import io.gossip.monitoring.health.Severity;
import io.gossip.monitoring.health.Step;
import io.gossip.monitoring.health.Step.Kind;
import io.gossip.monitoring.health.history.HistoryNote;
import io.gossip.sim.IncidentScript.Deed;
import io.gossip.sim.IncidentScript.Outage;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Compares one peer's health result and history with the incidents that really happened. {@code
 * -Dseeds=N} sets the number of runs, and {@code -Dseed=S} repeats one. {@code StackTest} does the
 * same for the cluster manager.
 */
@LongSimulation
class RandomIncidentsTest {
  private static final int SEEDS = 40;
  private static final int INCIDENTS = 8;

  /** The longest time until the observer notices a failure. */
  private static final long DETECTION = 40 * SECOND;

  /** The longest time until it notices anything else. */
  private static final long SPREADING = 20 * SECOND;

  private static final Pattern DURATION = Pattern.compile("(\\d+) (second|minute)");

  @Test
  void healthAndHistoryMatchWhatHappened() {
    Set<Kind> covered = EnumSet.noneOf(Kind.class);
    for (int seed : Seeds.stream(SEEDS).mapToInt(Math::toIntExact).toArray()) {
      Run run = new Run(seed);
      try {
        run.check().steps().forEach(step -> covered.add(step.kind()));
      } catch (AssertionError e) {
        throw new AssertionError(
            "seed %d (repeat with -Dseed=%d) after %s: %s"
                .formatted(seed, seed, run.script.log, e.getMessage()),
            e);
      }
    }
    if (Seeds.defaults()) {
      Set<Kind> rare =
          EnumSet.of(
              Kind.FOUND_FAILED, Kind.FOUND_LEFT, Kind.FORCE_LEFT, Kind.PARTITION_ENDED, Kind.BACK);
      assertTrue(covered.containsAll(rare), covered::toString);
    }
  }

  private static final class Run implements Observer {
    final IncidentScript script;
    private final List<HistoryNote> notes = new ArrayList<>();
    private final Map<Long, Health> settled = new TreeMap<>();

    Run(int seed) {
      script = new IncidentScript(seed, this::checkNoFalseGreen, this::checkSettledHealth);
      script.sim.watch(this);
    }

    @Override
    public void partitioned(long now, SimPeer peer, PartitionNews news) {
      if (peer.name().equals(OBSERVER)) {
        notes.add(HistoryNote.of(news));
      }
    }

    History check() {
      script.play(INCIDENTS);
      Film film = film(Simulation.START - 1);
      History history = History.of(film, notes, List.of());
      checkStatements(history);
      checkIncidents(history);
      checkLaterStart(history);
      NavigableMap<Long, Health> timeline = HealthTimeline.of(film, notes);
      settled.forEach(
          (at, live) -> {
            Health past = timeline.lowerEntry(at).getValue();
            assertEquals(live.status(), past.status(), past::toString);
            assertEquals(concerned(live), concerned(past));
            assertEquals(live.expected(), past.expected());
          });
      return history;
    }

    private Health health() {
      long now = script.sim.now();
      Peer peer = script.sim.peer(OBSERVER).peer();
      JsonObject stats =
          new JsonObject()
              .put("notReady", peer.notReady())
              .put("unseen", new JsonArray(peer.unseen()))
              .put("agreement", new JsonObject().put("differing", new JsonArray(peer.differing())));
      return Health.of(
          Observation.of(
              now, peer.members(now), ConditionJson.addProblems(stats, peer.currentProblems(now))));
    }

    private static Set<String> concerned(Health health) {
      Set<String> names = new TreeSet<>();
      health.findings().forEach(finding -> names.addAll(finding.members()));
      return names;
    }

    /** Health must name every unreachable member, even after a restart of the observer. */
    private void checkNoFalseGreen() {
      script.unreachable.forEach(
          (name, since) -> {
            if (since <= script.restartedAt || script.sim.now() - since > DETECTION) {
              Health health = health();
              assertNotEquals(Severity.OK, health.status(), health::toString);
              assertTrue(concerned(health).contains(name), () -> name + " is missing in " + health);
            }
          });
    }

    private void checkSettledHealth() {
      Health health = health();
      settled.put(script.sim.now(), health);
      Set<String> down = script.unreachable.keySet();
      assertEquals(down, concerned(health), health::toString);
      assertEquals(
          down.isEmpty() ? Severity.OK : Severity.CRITICAL, health.status(), health::toString);
      assertEquals(IncidentScript.SIZE - script.left.size(), health.expected());
      assertEquals(health.expected() - down.size(), health.alive());
      assertEquals(
          script.partitioned,
          health.findings().stream().map(Finding::code).anyMatch("partition"::equals),
          health::toString);
    }

    /** The recording that a store would return for the time after {@code from}. */
    private Film film(long from) {
      List<MemberEvent> all = script.sim.peer(OBSERVER).events();
      Map<String, MemberEvent> last = new LinkedHashMap<>();
      String run = all.get(0).run();
      for (MemberEvent event : all) {
        if (event.at() <= from) {
          last.put(event.member().name(), event);
          run = event.run();
        }
      }
      List<MemberEvent> events = all.stream().filter(event -> event.at() > from).toList();
      return new Film(
          OBSERVER, from, script.sim.now(), run, 0, Film.members(last.values()), events, false);
    }

    /**
     * Every statement of the history must match a scripted event, in order, and no event may be
     * missing.
     */
    private void checkStatements(History history) {
      List<Deed> unstated = new ArrayList<>(script.deeds);
      for (Step step : history.steps()) {
        checkWording(step);
        for (int i = 0; i < step.members().size(); i++) {
          String name = step.members().get(i);
          switch (step.kind()) {
            case SUSPECT, RESPONDED, PARTITION -> checkWasSilent(name, step);
            case REFUTED -> assertEquals(OBSERVER, name);
            case LEAVING ->
                assertTrue(
                    script.deeds.stream()
                        .anyMatch(
                            deed ->
                                deed.kind() == Kind.LEFT
                                    && deed.member().equals(name)
                                    && near(deed, step, SPREADING)),
                    step::toString);
            default -> checkDeed(unstated, step, i);
          }
        }
        if (step.kind() == Kind.PARTITION || step.kind() == Kind.PARTITION_ENDED) {
          checkPartition(step);
        }
      }
      assertEquals(List.of(), unstated);
    }

    private void checkDeed(List<Deed> unstated, Step step, int index) {
      String name = step.members().get(index);
      Deed deed =
          unstated.stream()
              .filter(each -> each.member().equals(name))
              .findFirst()
              .orElseThrow(() -> new AssertionError("nothing happened for " + step));
      unstated.remove(deed);
      String both = step + " for " + deed;
      assertEquals(deed.kind(), step.kind(), both);
      boolean failure = deed.kind() == Kind.FAILED || deed.kind() == Kind.FOUND_FAILED;
      assertTrue(near(deed, step, failure ? DETECTION : SPREADING), both);
      if (deed.kind() == Kind.FAILED) {
        step.durations().forEach(suspect -> assertTrue(suspect <= step.until() - deed.at(), both));
      } else if (deed.millis() < 0) {
        assertEquals(List.of(), step.durations(), both);
      } else {
        long error = step.durations().get(index) - deed.millis();
        assertTrue(
            deed.kind() == Kind.BACK
                ? -DETECTION <= error && error <= SPREADING
                : -10 * SECOND <= error && error <= 0,
            both);
      }
    }

    private static boolean near(Deed deed, Step step, long slack) {
      return deed.at() <= step.until() && step.at() <= deed.at() + slack;
    }

    /** Across a partition that heals, the far side briefly suspects the near side too. */
    private void checkWasSilent(String name, Step step) {
      long longest = step.durations().isEmpty() ? 0 : Collections.max(step.durations());
      assertTrue(
          script.silences.stream()
              .filter(
                  silence ->
                      silence.member().equals(name)
                          || (step.kind() != Kind.PARTITION && partitionAt(silence.from())))
              .anyMatch(
                  silence ->
                      silence.from() <= step.until() - longest
                          && step.at() <= silence.until() + SPREADING),
          step::toString);
    }

    private boolean partitionAt(long at) {
      return script.outages.stream().anyMatch(outage -> outage.partition() && outage.at() == at);
    }

    private void checkPartition(Step step) {
      IncidentScript.Silence cut =
          script.silences.stream()
              .filter(silence -> partitionAt(silence.from()) && silence.from() <= step.at())
              .max((a, b) -> Long.compare(a.from(), b.from()))
              .orElseThrow(() -> new AssertionError("no partition before " + step));
      assertTrue(step.at() <= cut.until() + SPREADING, step::toString);
      if (step.kind() == Kind.PARTITION_ENDED) {
        long error = step.durations().get(0) - (cut.until() - cut.from());
        assertTrue(
            step.at() >= cut.until() && -DETECTION <= error && error <= SPREADING, step::toString);
      }
    }

    /** The sentence names each member, and its numbers are the durations. */
    private static void checkWording(Step step) {
      String text = step.sentence().toString();
      step.members().forEach(name -> assertTrue(text.contains(name), text));
      checkNumbers(text, step.durations());
    }

    private static void checkNumbers(String text, List<Long> durations) {
      Matcher stated = DURATION.matcher(text);
      boolean any = false;
      while (stated.find()) {
        any = true;
        long unit = stated.group(2).equals("second") ? SECOND : 60 * SECOND;
        long millis = Long.parseLong(stated.group(1)) * unit;
        assertTrue(durations.stream().anyMatch(each -> Math.abs(each - millis) <= unit / 2), text);
      }
      assertEquals(durations.stream().anyMatch(each -> each >= SECOND), any, text);
    }

    private void checkIncidents(History history) {
      List<Outage> unstated = new ArrayList<>(script.outages);
      for (Incident incident : history.incidents()) {
        String text = incident.sentences().toString();
        assertFalse(unstated.isEmpty(), text);
        Outage outage = unstated.remove(0);
        if (incident.times() > 1) {
          checkFlapping(incident, outage, unstated);
          continue;
        }
        assertEquals(outage.members(), incident.members(), text);
        assertEquals(outage.partition(), text.contains("partition"), text);
        assertEquals(
            outage.members().containsValue(Outcome.FORCE_LEFT), text.contains("force-leave"), text);
        assertEquals(
            outage.members().containsValue(Outcome.FAILED),
            text.contains("had not come back"),
            text);
        boolean recovered = outage.members().values().stream().allMatch(Outcome.BACK::equals);
        assertEquals(recovered, text.matches(".*(It was|All were) back.*"), text);
        checkNumbers(text, incident.millis().stream().boxed().toList());
        long truth =
            script.deeds.stream()
                .filter(
                    deed ->
                        deed.kind() == Kind.BACK
                            && deed.at() > outage.at()
                            && outage.members().containsKey(deed.member()))
                .findFirst()
                .map(Deed::millis)
                .orElse(-1L);
        boolean unobserved =
            script.deeds.stream()
                .anyMatch(deed -> deed.kind() == Kind.FOUND_FAILED && deed.at() == outage.at());
        assertEquals(unobserved, text.contains("after this peer restarted"), text);
        assertEquals(recovered && truth >= 0 && !unobserved, incident.millis().isPresent(), text);
        incident
            .millis()
            .ifPresent(
                millis ->
                    assertTrue(truth - DETECTION <= millis && millis <= truth + SPREADING, text));
      }
      assertEquals(List.of(), unstated);
    }

    /** The incident stands for the next outages of the same members, and ends like the last. */
    private static void checkFlapping(Incident incident, Outage first, List<Outage> unstated) {
      List<Outage> repeats =
          unstated.stream()
              .filter(outage -> outage.members().keySet().equals(first.members().keySet()))
              .limit(incident.times() - 1L)
              .toList();
      assertEquals(incident.times() - 1, repeats.size(), incident::toString);
      assertEquals(repeats.get(repeats.size() - 1).members(), incident.members());
      unstated.removeAll(repeats);
    }

    /** A period that starts at a quiet moment makes no statement that the whole does not make. */
    private void checkLaterStart(History whole) {
      for (long from : settled.keySet()) {
        List<HistoryNote> later = notes.stream().filter(note -> note.at() > from).toList();
        for (Step step : History.of(film(from), later, List.of()).steps()) {
          assertTrue(
              whole.steps().stream()
                  .anyMatch(
                      same ->
                          same.kind() == step.kind()
                              && same.members().containsAll(step.members())
                              && same.at() <= step.at()
                              && step.until() <= same.until()
                              && same.durations().containsAll(step.durations())),
              step::toString);
        }
      }
    }
  }
}
