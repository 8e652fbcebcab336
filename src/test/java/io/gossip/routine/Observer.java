package io.gossip.routine;

import static io.gossip.harness.ProcessCluster.log;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.SpeedLimits;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Compares what the cluster shows with what the test has done to it. */
final class Observer {
  /** What a step may cause before the cluster has settled again. */
  enum Allowed {
    NOTHING,
    /** No member is running at first, so requests fail. */
    FAILED_REQUESTS,
    /** A host is lost, or everything is stopped or started. */
    FAILED_REQUESTS_AND_WARNINGS
  }

  private static final String WAITS_FOR_NAME = "If both members should run, rename one";

  private final Site site;
  private final Example example;
  private final Traffic traffic;
  private final Alerts alerts;
  private final List<String> faults = new ArrayList<>();
  private final List<Member> lostMembers = new ArrayList<>();
  private final Map<Member, String> allowedWarnings = new HashMap<>();
  private long checkedAt = System.nanoTime();

  Observer(Site site, Example example, Traffic traffic, Alerts alerts) {
    this.site = site;
    this.example = example;
    this.traffic = traffic;
    this.alerts = alerts;
  }

  /** Describes what is wrong at present. */
  private interface Check {
    List<String> problems() throws IOException, InterruptedException;
  }

  /** Waits until every listener of every running member lists exactly the running members. */
  void awaitOneCluster() throws InterruptedException {
    await("one cluster", this::wrongLists);
  }

  /** Waits until the cluster is whole, healthy and quiet, and has every acknowledged value. */
  void awaitSettled() throws IOException, InterruptedException {
    alerts.scrape(site.running());
    awaitValues();
    await(
        "good health",
        () -> Stream.of(wrongLists(), badHealth(), activeAlerts()).flatMap(List::stream).toList());
  }

  /** Waits for one cluster in which each member stores new values, and none is lost. */
  void awaitValues() throws IOException, InterruptedException {
    awaitOneCluster();
    example.write(site);
    await("all acknowledged values", () -> example.lostValues(site));
  }

  /** Ends a step, and notes the failed requests, warnings and alerts that it must not cause. */
  void review(String step, Allowed allowed) throws IOException {
    review(step, request -> allowed != Allowed.NOTHING, allowed);
  }

  /** The same for a step in which a member's host was lost. */
  void reviewLoss(String step, Member lost, long noticedAt) throws IOException {
    lostMembers.add(lost);
    review(
        step,
        request ->
            request.host().equals(lost.host())
                || (example.forwardsRequests() && request.sentAt() - noticedAt < 0),
        Allowed.FAILED_REQUESTS_AND_WARNINGS);
  }

  private void review(String step, Predicate<Traffic.Outcome> mayFail, Allowed allowed)
      throws IOException {
    List<Traffic.Outcome> requests = traffic.collect();
    List<Traffic.Outcome> failed = requests.stream().filter(r -> !r.failure().isEmpty()).toList();
    long seconds = NANOSECONDS.toSeconds(System.nanoTime() - checkedAt);
    checkedAt = System.nanoTime();
    List<String> noise = new ArrayList<>(warnings());
    allowedWarnings.clear();
    alerts.pagedWithin(Math.max(1, seconds)).forEach(name -> noise.add("Paging alert " + name));
    log(
        "Finished %s in %d s: %d of %d requests failed",
        step, seconds, failed.size(), requests.size());

    List<String> found = new ArrayList<>();
    failed.stream()
        .filter(mayFail.negate())
        .limit(5)
        .forEach(request -> found.add("Request to " + request.host() + ": " + request.failure()));
    if (allowed == Allowed.FAILED_REQUESTS_AND_WARNINGS) {
      noise.stream().limit(10).forEach(line -> log("  Allowed: %s", line));
    } else {
      found.addAll(noise);
    }
    found.forEach(fault -> log("  FAULT: %s", fault));
    found.forEach(fault -> faults.add(step + ": " + fault));
  }

  /** Notes a member that has taken too long to become ready. */
  void reviewStart(Member member, Duration taken, Duration limit) {
    String result = member + " was ready after " + taken.toMillis() + " ms";
    log("%s", result);
    if (taken.compareTo(limit) > 0) {
      faults.add(result + "; the limit is " + limit.toMillis() + " ms");
    }
  }

  /** A successor cannot tell itself from a duplicate, so one warning is expected in this step. */
  void awaitNameWarning(Member successor) throws InterruptedException {
    site.await(successor + " to wait for its name", () -> successor.log().contains(WAITS_FOR_NAME));
    allowWarning(successor, WAITS_FOR_NAME);
  }

  /** Until the end of this step, the member may log warnings that contain the text. */
  void allowWarning(Member member, String text) {
    allowedWarnings.put(member, text);
  }

  /** The finding would last ten minutes, so there is no point in waiting for good health. */
  void assertNoNameConflict() throws IOException, InterruptedException {
    for (Member member : site.running()) {
      assertThat(member.json("/api/v1/health", 10).encode())
          .as("the health of %s", member)
          .doesNotContain("Name conflict");
    }
  }

  /** The cluster works after these faults, so one run can report those of all steps. */
  void assertNoFaults() {
    assertThat(faults).isEmpty();
  }

  private void await(String what, Check check) throws InterruptedException {
    List<String> problems = new ArrayList<>();
    site.await(
        what,
        () -> {
          List<String> current = check.problems();
          problems.clear();
          problems.addAll(current);
          return current.isEmpty();
        },
        () -> ":\n" + String.join("\n", problems));
  }

  private List<String> runningNames() {
    return site.running().stream().map(Member::name).sorted().toList();
  }

  private List<String> wrongLists() throws IOException, InterruptedException {
    List<String> wrong = new ArrayList<>();
    for (Member member : site.running()) {
      example.memberLists(member).stream()
          .filter(list -> !list.equals(runningNames()))
          .distinct()
          .forEach(list -> wrong.add(member + " lists " + list + " instead of " + runningNames()));
    }
    return wrong;
  }

  private List<String> badHealth() throws IOException, InterruptedException {
    List<String> bad = new ArrayList<>();
    for (Member member : site.running()) {
      JsonObject health = member.json("/api/v1/health", 10);
      if (!Set.of("ok", "notice").contains(health.getString("status"))) {
        bad.add(member + ": " + health);
      }
    }
    return bad;
  }

  private List<String> activeAlerts() throws IOException {
    List<String> scraped = alerts.scraped();
    return scraped.equals(runningNames())
        ? alerts.active()
        : List.of("Prometheus has the metrics of " + scraped);
  }

  /** Also lines without a level, such as those of a stack trace. */
  private List<String> warnings() throws IOException {
    List<String> warnings = new ArrayList<>();
    for (Member member : site.all()) {
      String allowed = allowedWarnings.get(member);
      SpeedLimits.withoutLoadWarnings(member.newLogLines()).stream()
          .filter(line -> !line.contains("] INFO "))
          .filter(line -> !aboutLostHost(line))
          .filter(line -> allowed == null || !line.contains(allowed))
          .forEach(line -> warnings.add(member + ": " + line));
    }
    return warnings;
  }

  /** Vert.x closes its connection to a silent host up to 40 s later, during another step. */
  private boolean aboutLostHost(String line) {
    return lostMembers.stream()
        .anyMatch(lost -> line.contains("No pong from server " + lost + "@"));
  }
}
