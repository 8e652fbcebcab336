package io.gossip.routine;

import static io.gossip.routine.Observer.Allowed.FAILED_REQUESTS;
import static io.gossip.routine.Observer.Allowed.FAILED_REQUESTS_AND_WARNINGS;
import static io.gossip.routine.Observer.Allowed.NOTHING;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;

/** Does the routine work as the manual describes it. Each step ends with three members. */
final class Operator {
  /** Members keep contacting their seeds, which would hide a split that the third member shows. */
  private static final int SEEDS = 2;

  /** Ample for a busy machine, and a third of the wait for silent seeds. */
  private static final Duration PROMPT_START = Duration.ofSeconds(10);

  private final Site site;
  private final Example example;
  private final LoadBalancer balancer;
  private final Observer observer;
  private final Random random;

  Operator(Site site, Example example, LoadBalancer balancer, Observer observer, Random random) {
    this.site = site;
    this.example = example;
    this.balancer = balancer;
    this.observer = observer;
    this.random = random;
  }

  /** Each member starts when the one before it is ready, as in an ordered StatefulSet. */
  void startInOrder(String release) throws IOException, InterruptedException {
    startInOrder(install(release, 3));
    example.afterFirstDeployment(site);
    finish("the first start", FAILED_REQUESTS);
  }

  void startPreviousRelease(String release) throws IOException, InterruptedException {
    startTogether(install(release, SEEDS));
    observer.awaitValues();
    example.afterFirstDeployment(site);
    observer.review("the first start", FAILED_REQUESTS_AND_WARNINGS);
  }

  private List<Member> install(String release, int seeds) throws IOException, InterruptedException {
    List<Member> members = List.of(site.newMember(), site.newMember(), site.newMember());
    example.createSecrets(site, members.get(0));
    site.useSeeds(names(members.subList(0, seeds)));
    site.useRelease(release);
    return members;
  }

  void upgrade(String release) throws IOException, InterruptedException {
    rollOut(release);
    finish("the upgrade", NOTHING);
  }

  /** Keeps the stores, so that no value is lost. */
  void rollBack(String release) throws IOException, InterruptedException {
    rollOut(release);
    finish("the rollback", NOTHING);
  }

  void startWithoutSharedData(String release) throws IOException, InterruptedException {
    startTogether(install(release, SEEDS));
    finish("the first start", FAILED_REQUESTS);
  }

  void enableSharedData(String release) throws IOException, InterruptedException {
    rollOut(release);
    example.afterFirstDeployment(site);
    finish("enabling shared data", NOTHING);
    rollOut(release);
    finish("a rolling update", NOTHING);
  }

  private void rollOut(String release) throws IOException, InterruptedException {
    site.useRelease(release);
    for (Member member : shuffled()) {
      restart(member);
    }
  }

  /** One member restarts before its configuration has the new key. */
  void rotateKey() throws IOException, InterruptedException {
    String oldKey = Files.readString(site.keyFile()).strip();
    String newKey = site.shell(any(), "gossip keygen").strip();
    for (String command : Example.commands("security", "rotation")) {
      site.shell(any(), "OLD=%s NEW=%s\n%s".formatted(oldKey, newKey, command));
    }
    Member outdated = any();
    restart(outdated);
    assertThat(outdated.json("/api/v1/health", 10).encode()).contains("\"retired-key\"");
    Files.writeString(site.keyFile(), newKey + "\n");
    finish("the key rotation", NOTHING);
  }

  /** The new seeds meet each other first, and two old members never learn of them. */
  void replaceSeeds() throws IOException, InterruptedException {
    List<Member> old = shuffled();
    old.sort(Comparator.comparing(this::isSeed));
    List<Member> seeds = List.of(site.newMember(), site.newMember());
    site.useSeeds(names(seeds));
    if (site.variables().containsKey("DATA_ID")) {
      // It really has no data until an old member joins. If the second seed arrives just as it
      // stops seeking, its catch-up stands for that problem.
      observer.allowWarning(seeds.get(0), "waited for its seeds");
    }
    for (Member seed : seeds) {
      start(seed);
    }
    restart(old.get(0));
    awaitReady(seeds);
    observer.awaitValues();
    remove(old.get(1));
    remove(old.get(2));
    finish("new seeds", NOTHING);
  }

  void changeAddresses() throws IOException, InterruptedException {
    for (Member member : shuffled()) {
      site.stop(member);
      site.removeHost(member);
      join(site.onNewHost(member.name()));
    }
    finish("new addresses", NOTHING);
  }

  /** The members that go are not always the newest, and can be seeds. */
  void scaleOutAndIn() throws IOException, InterruptedException {
    startTogether(List.of(site.newMember(), site.newMember()));
    finish("scaling out", NOTHING);
    for (Member member : shuffled().subList(0, 2)) {
      remove(member);
    }
    finish("scaling in", NOTHING);
  }

  /** Five of the seeds are dead, which is more than the members that ever run in this step. */
  void startWithStaleSeeds() throws IOException, InterruptedException {
    List<String> live = site.seeds();
    List<String> seeds = new ArrayList<>(live);
    seeds.addAll(List.of("retired-1", "retired-2"));
    seeds.addAll(List.of(site.silentAddress(), site.silentAddress(), site.silentAddress()));
    Collections.shuffle(seeds, random);
    site.useSeeds(seeds);

    Member restarted = any();
    site.stop(restarted);
    joinPromptly(restarted);
    finish("a restart with stale seeds", NOTHING);

    joinPromptly(site.newMember());
    finish("a new member with stale seeds", NOTHING);

    site.useSeeds(live);
    remove(any());
    finish("scaling in with stale seeds", NOTHING);
  }

  /**
   * The predecessor gets its signal once the successor waits. Otherwise its stop of a few seconds
   * could be over before the successor's JVM has started.
   */
  void replaceStoppingMember() throws IOException, InterruptedException {
    Member predecessor = any();
    Member successor = site.namesakeOf(predecessor);
    site.start(successor);
    observer.awaitNameWarning(successor);
    site.stop(predecessor);
    site.removeHost(predecessor);
    awaitSuccessor(successor);
    finish("replacing a stopping member", NOTHING);
  }

  void replaceKilledMember() throws IOException, InterruptedException {
    Member predecessor = any();
    Member successor = site.namesakeOf(predecessor);
    site.kill(List.of(predecessor));
    start(successor);
    long noticedAt = System.nanoTime();
    awaitSuccessor(successor);
    observer.awaitSettled();
    observer.reviewLoss("replacing a killed member", predecessor, noticedAt);
  }

  private void awaitSuccessor(Member successor) throws IOException, InterruptedException {
    example.diskLost(successor);
    awaitReady(List.of(successor));
    observer.awaitOneCluster();
    observer.assertNoNameConflict();
  }

  void replaceLostHost() throws IOException, InterruptedException {
    boolean replacedBeforeNoticed = random.nextBoolean();
    if (replacedBeforeNoticed) {
      // Within the longest suspicion of other new members, it would be one of the same scale-out.
      site.await("the newest member to age", () -> site.sinceNewestName().toSeconds() > 35);
    }
    Member lost = any();
    site.removeHost(lost);
    site.kill(List.of(lost));
    if (!replacedBeforeNoticed) {
      observer.awaitOneCluster();
    }
    Member replacement = successorOf(lost);
    start(replacement);
    observer.awaitOneCluster();
    long noticedAt = System.nanoTime();
    awaitReady(List.of(replacement));
    observer.awaitSettled();
    observer.reviewLoss("the lost host", lost, noticedAt);
  }

  void returnWithFewerMembers() throws IOException, InterruptedException {
    List<Member> members = stopEverything();
    Collections.shuffle(members, random);
    Member absent = members.remove(0);
    // Only a seed becomes ready alone.
    members.sort(Comparator.comparing(member -> !isSeed(member)));
    startInOrder(members);
    example.giveUp(site, absent);
    finish("the smaller return", FAILED_REQUESTS_AND_WARNINGS);

    join(successorOf(absent));
    finish("a third member", NOTHING);
  }

  void backUpAndRestore() throws IOException, InterruptedException {
    example.backUp(site);
    finish("the backup", NOTHING);

    List<Member> stopped = stopEverything();
    observer.review("stopping everything", FAILED_REQUESTS_AND_WARNINGS);
    example.restore(site, stopped);
    startTogether(stopped);
    finish("the restore", FAILED_REQUESTS_AND_WARNINGS);
  }

  void restartAMember() throws IOException, InterruptedException {
    restart(any());
    finish("a restart", NOTHING);
  }

  private List<Member> stopEverything() {
    List<Member> stopped = shuffled();
    if (random.nextBoolean()) {
      site.stop(stopped, Site.GRACE_SECONDS);
    } else {
      stopped.forEach(site::stop);
    }
    return stopped;
  }

  private void restart(Member member) throws IOException, InterruptedException {
    site.stop(member);
    join(member);
  }

  private void join(Member member) throws IOException, InterruptedException {
    startTogether(List.of(member));
    observer.awaitOneCluster();
  }

  /** The time of the JVM's start does not count. */
  private void joinPromptly(Member member) throws IOException, InterruptedException {
    start(member);
    long runningAt = System.nanoTime();
    awaitReady(List.of(member));
    observer.reviewStart(member, Duration.ofNanos(System.nanoTime() - runningAt), PROMPT_START);
    observer.awaitOneCluster();
  }

  private void remove(Member member) throws IOException, InterruptedException {
    example.beforeRemoving(site, member);
    site.stop(member);
    site.removeHost(member);
    observer.awaitOneCluster();
    // Later starts need seeds that exist.
    if (isSeed(member)) {
      site.useSeeds(names(site.running().subList(0, SEEDS)));
    }
  }

  /** A new member, which takes the other's place among the seeds of later starts. */
  private Member successorOf(Member member) throws IOException {
    Member next = site.newMember();
    site.useSeeds(
        site.seeds().stream()
            .map(seed -> seed.equals(member.name()) ? next.name() : seed)
            .toList());
    return next;
  }

  private void startInOrder(List<Member> members) throws IOException, InterruptedException {
    for (Member member : members) {
      start(member);
      if (example.runsAlone()) {
        awaitReady(List.of(member));
      }
    }
    awaitReady(members);
  }

  private void startTogether(List<Member> members) throws IOException, InterruptedException {
    for (Member member : members) {
      site.start(member);
    }
    awaitReady(members);
  }

  /** Returns when the member runs, which need not be ready. */
  private void start(Member member) throws IOException, InterruptedException {
    site.start(member);
    site.await(member + " to run", () -> !Http.get(member.web(), "/health/live").isEmpty());
  }

  private void awaitReady(List<Member> members) throws InterruptedException {
    for (Member member : members) {
      String server = member.address() + ":" + example.readinessPort();
      site.await(
          member + " to be ready",
          () -> {
            Http.get(server, example.readinessPath());
            return balancer.uses(member);
          });
    }
  }

  private void finish(String step, Observer.Allowed allowed)
      throws IOException, InterruptedException {
    observer.awaitSettled();
    observer.review(step, allowed);
  }

  private boolean isSeed(Member member) {
    return site.seeds().contains(member.name());
  }

  private Member any() {
    return shuffled().get(0);
  }

  private List<Member> shuffled() {
    List<Member> members = new ArrayList<>(site.running());
    Collections.shuffle(members, random);
    return members;
  }

  private static List<String> names(List<Member> members) {
    return members.stream().map(Member::name).toList();
  }
}
