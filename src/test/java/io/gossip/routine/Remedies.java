package io.gossip.routine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.ChildJvm;
import io.gossip.NoRetry;
import io.gossip.cli.NetworkNamespaces;
import io.gossip.interop.InstalledProgram;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs a production example, reads its findings, and runs the commands that they advise. */
@NoRetry
@Timeout(400)
abstract class Remedies {
  private static final String FILE = "vertx-gossip.yaml";
  private static final Pattern COMMAND = Pattern.compile("'(gossip [^']+)'");

  final Example example;
  Site site;

  Remedies(Example example) {
    this.example = example;
  }

  @BeforeEach
  void prepare(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws Exception {
    InstalledProgram.assume("nft");
    assumeTrue(NetworkNamespaces.problem().isEmpty(), "network namespaces need root and iproute2");
    site = new Site(folder, example);
    site.useRelease(ChildJvm.classPath());
    example.createSecrets(site, site.onNewHost("admin"));
  }

  @AfterEach
  void close() throws IOException {
    if (site != null) {
      site.close();
    }
  }

  /** Gives the members a changed copy of the example's configuration file. */
  void configure(UnaryOperator<String> change) throws IOException {
    String text = Files.readString(example.resources().resolve(FILE));
    Path copy = Files.writeString(site.folder().resolve(FILE), change.apply(text));
    site.useRelease(copy.getParent() + File.pathSeparator + ChildJvm.classPath());
  }

  /** Starts new members, which are each other's seeds. */
  List<Member> deploy(int count) throws IOException, InterruptedException {
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      members.add(site.newMember());
    }
    site.useSeeds(members.stream().map(Member::address).toList());
    start(members);
    awaitReady(members);
    return members;
  }

  void start(List<Member> members) throws IOException {
    for (Member member : members) {
      site.start(member);
    }
  }

  void awaitReady(List<Member> members) throws InterruptedException {
    for (Member member : members) {
      site.await(member + " to become ready", () -> member.json("/health/ready", 10) != null);
    }
  }

  /** Waits for a finding whose advice contains the words, and returns it. */
  JsonObject finding(Member member, String code, String words) throws InterruptedException {
    Predicate<JsonObject> wanted =
        each -> each.getString("code").equals(code) && each.getString("advice").contains(words);
    return awaitFindings(member, code + " with " + words, all -> all.stream().anyMatch(wanted))
        .stream()
        .filter(wanted)
        .findFirst()
        .orElseThrow();
  }

  String advice(Member member, String code, String words) throws InterruptedException {
    return finding(member, code, words).getString("advice");
  }

  void awaitFailure(Member observer, Member failed) throws InterruptedException {
    site.await(
        "the failure of " + failed,
        () ->
            observer.json("/api/v1/members", 10).getJsonArray("members").stream()
                .map(JsonObject.class::cast)
                .filter(each -> each.getString("name").equals(failed.name()))
                .anyMatch(each -> each.getString("state").equals("failed")));
  }

  /** A member that catches up hides its other findings, so that does not count as their end. */
  void awaitEnd(List<Member> members, String code) throws InterruptedException {
    List<String> codes = List.of(code, "catching-up");
    for (Member member : members) {
      awaitFindings(
          member,
          "the end of " + code,
          all -> all.stream().noneMatch(each -> codes.contains(each.getString("code"))));
    }
  }

  private List<JsonObject> awaitFindings(
      Member member, String what, Predicate<List<JsonObject>> condition)
      throws InterruptedException {
    AtomicReference<List<JsonObject>> latest = new AtomicReference<>(List.of());
    site.await(
        what + " on " + member,
        () -> {
          JsonObject health = member.json("/api/v1/health", 10);
          latest.set(health.getJsonArray("findings").stream().map(JsonObject.class::cast).toList());
          return condition.test(latest.get());
        },
        () -> "; findings: " + latest.get());
    return latest.get();
  }

  /** The only command in a text that begins with the words. */
  static String command(String text, String beginning) {
    List<String> commands =
        COMMAND
            .matcher(text)
            .results()
            .map(match -> match.group(1))
            .filter(command -> command.startsWith(beginning))
            .toList();
    assertThat(commands).as(text).hasSize(1);
    return commands.getFirst();
  }

  /** The advised test of the way to a member, with the options that the advice asks for. */
  static String doctor(String advice, Member from, Member to) {
    assertThat(advice).contains("--label", "--keyring");
    return command(advice, "gossip doctor").replace("ADDRESS", to.address())
        + " --label storefront --keyring "
        + from.data().resolve("keyring");
  }

  /** Runs a command that must fail, and returns its output. */
  String refusal(Member member, String command) throws IOException, InterruptedException {
    return site.shell(member, "if " + command + " 2>&1; then exit 1; fi");
  }
}
