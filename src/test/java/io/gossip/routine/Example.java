package io.gossip.routine;

import io.gossip.WrittenPage;
import io.gossip.harness.ManualCommands;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A production example of the manual: how it is run, and what it must never lose. */
interface Example {
  /** The beginning of each member's name. */
  String prefix();

  /** The directory with the configuration file. */
  Path resources();

  String keyFile();

  /** The manual's arguments of {@code java}, without the class path. */
  List<String> javaArguments() throws IOException;

  /** Creates the cluster key and any other secret. */
  void createSecrets(Site site, Member member) throws IOException, InterruptedException;

  /** The port to which the load balancer sends the steady requests. */
  default int trafficPort() {
    return Member.APPLICATION_PORT;
  }

  int readinessPort();

  String readinessPath();

  /** Whether the first member of a cluster becomes ready without another. */
  boolean runsAlone();

  /** Whether a request can depend on another host than the one that receives it. */
  boolean forwardsRequests();

  /** Sends one of the steady requests. May be called on several threads at once. */
  Http.Response request(String server) throws IOException;

  /** The names that the member's application or dashboard lists, once for each listener. */
  List<List<String>> memberLists(Member member) throws IOException, InterruptedException;

  /** Stores something through each running member. */
  void write(Site site) throws IOException, InterruptedException;

  /** Describes the acknowledged values that are missing at present. */
  List<String> lostValues(Site site) throws IOException, InterruptedException;

  /** The manual's steps after the first deployment. */
  default void afterFirstDeployment(Site site) throws IOException, InterruptedException {}

  /** The manual's steps before a running member is stopped for good. */
  default void beforeRemoving(Site site, Member member) throws IOException, InterruptedException {}

  /** The manual's steps for a stopped member that will neither return nor be replaced. */
  default void giveUp(Site site, Member stopped) throws IOException, InterruptedException {}

  /** Stops expecting the values that only this member's disk has kept. */
  default void diskLost(Member member) {}

  void backUp(Site site) throws IOException, InterruptedException;

  /** Restores the backup for these stopped members, and expects only the values in it. */
  void restore(Site site, List<Member> members) throws IOException, InterruptedException;

  /** The command lines of a section, addressed to the dashboard of the production files. */
  static List<String> commands(String page, String anchor) throws IOException {
    return ManualCommands.blocks(WrittenPage.file(page), anchor).stream()
        .flatMap(String::lines)
        .map(line -> line.replace("--web 127.0.0.1:8080", "--web 127.0.0.1:" + Member.WEB_PORT))
        .toList();
  }

  /** Takes the arguments from the {@code java} command of a section. */
  static List<String> javaArguments(String page, String anchor, Class<?> main) throws IOException {
    String script = String.join(" ", commands(page, anchor));
    Matcher java = Pattern.compile(" java (.*) >> ").matcher(script);
    if (!java.find()) {
      throw new AssertionError(page + " does not start Java in the section " + anchor);
    }
    return Stream.of(java.group(1).replaceFirst("-cp \\S+", "").split("[ \\\\]+"))
        .filter(word -> !word.isEmpty())
        .map(word -> word.equals(main.getSimpleName()) ? main.getName() : word.replace("'", ""))
        .toList();
  }
}
