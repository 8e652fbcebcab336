package io.gossip.routine;

import static java.util.stream.Collectors.joining;

import io.gossip.ChildJvm;
import io.gossip.faults.FaultyNetwork;
import io.gossip.harness.Poll;
import io.gossip.harness.ProcessCluster;
import io.gossip.harness.Processes;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The hosts, names and settings of one deployment. Each host is a network namespace, and is used
 * once. A member's name resolves from its first start, and a host that is gone stays silent.
 */
final class Site extends ProcessCluster<Member> implements AutoCloseable {
  static final int GRACE_SECONDS = 30;

  private static final List<String> HOSTS =
      IntStream.rangeClosed(1, 18).mapToObj(n -> "h" + n).toList();

  private final Path folder;
  private final Example example;
  private final FaultyNetwork network = new FaultyNetwork(HOSTS);
  private final List<String> gone = new ArrayList<>();
  private final Map<String, String> addressesByName = new TreeMap<>();
  private final Map<String, Path> disksByName = new HashMap<>();
  private final Map<String, String> variables = new HashMap<>();
  private String classPath = "";
  private int names;
  private long namedAt;

  Site(Path folder, Example example) throws IOException, InterruptedException {
    super(new Poll(Duration.ofSeconds(100), 100));
    this.folder = folder;
    this.example = example;
  }

  Path folder() {
    return folder;
  }

  /** The addresses of all past, present and future hosts, by host. */
  Map<String, String> addresses() {
    Map<String, String> all = new TreeMap<>();
    HOSTS.forEach(host -> all.put(host, network.address(host)));
    return all;
  }

  /** Takes effect at each member's next start, as do the variables and the seeds. */
  void useRelease(String libraries) {
    classPath = libraries + File.pathSeparator + example.resources().toAbsolutePath();
  }

  Map<String, String> variables() {
    return variables;
  }

  List<String> seeds() {
    return List.of(variables.get("SEEDS").split(",", -1));
  }

  void useSeeds(List<String> seeds) {
    variables.put("SEEDS", String.join(",", seeds));
  }

  /** A member with a new name on a new host, which does not run yet. */
  Member newMember() throws IOException {
    namedAt = System.nanoTime();
    return onNewHost(example.prefix() + ++names);
  }

  Duration sinceNewestName() {
    return Duration.ofNanos(System.nanoTime() - namedAt);
  }

  /** A member that takes the disk of this name with it. */
  Member onNewHost(String name) throws IOException {
    String host = HOSTS.get(all().size());
    Path disk = disksByName.computeIfAbsent(name, first -> folder.resolve(name + "-from-" + host));
    return add(new Member(name, host, network.address(host), folder, disk));
  }

  /** A member with the other's name, a new host and an empty disk. */
  Member namesakeOf(Member member) throws IOException {
    disksByName.remove(member.name());
    return onNewHost(member.name());
  }

  /** The address of a host that runs no member, and stays silent. */
  String silentAddress() throws IOException, InterruptedException {
    Member neverStarted = onNewHost("unused");
    removeHost(neverStarted);
    return neverStarted.address();
  }

  /** Drops all packets from and to the member's host, for good. */
  void removeHost(Member member) throws IOException, InterruptedException {
    gone.add(member.host());
    List<String> others = new ArrayList<>(HOSTS);
    others.removeAll(gone);
    others.add(FaultyNetwork.OWN_PORT);
    network.partition(gone, others);
  }

  /** Drops all packets between two members until {@link #heal}. */
  void partition(Member one, Member other) throws IOException, InterruptedException {
    network.partition(List.of(one.host()), List.of(other.host()));
  }

  void heal() throws IOException, InterruptedException {
    network.heal();
  }

  void start(Member member) throws IOException {
    log("Starting %s on %s", member, member.address());
    register(member);
    List<String> command =
        ChildJvm.command(
            "-Dorg.slf4j.simpleLogger.showDateTime=true",
            "-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS",
            "-Djdk.net.hosts.file=" + folder.resolve("hosts"),
            "-cp",
            classPath);
    command.addAll(example.javaArguments());
    ProcessBuilder process = on(member, command);
    process.environment().putAll(variables);
    process
        .environment()
        .putAll(
            Map.of(
                "NODE_NAME", member.name(),
                "NODE_ADDRESS", member.address(),
                "DATA_DIR", member.data().toString(),
                "CLUSTER_KEY", Files.readString(keyFile()).strip()));
    member.start(process, System.out::println);
  }

  Path keyFile() {
    return folder.resolve(example.keyFile());
  }

  private void register(Member member) throws IOException {
    addressesByName.put(member.name(), member.address());
    String text =
        addressesByName.entrySet().stream()
            .map(name -> name.getValue() + " " + name.getKey() + "\n")
            .collect(joining("", "127.0.0.1 localhost\n", ""));
    Path next = Files.writeString(folder.resolve("hosts.next"), text);
    Files.move(next, folder.resolve("hosts"), StandardCopyOption.ATOMIC_MOVE);
  }

  void stop(Member member) {
    log("Stopping %s", member);
    stop(List.of(member), GRACE_SECONDS);
  }

  /** Runs commands on the member's host, where {@code gossip} is this build, and returns stdout. */
  String shell(Member member, String commands) throws IOException, InterruptedException {
    log("On %s: %s", member, commands.strip().lines().findFirst().orElseThrow());
    String script = "gossip() { " + gossip() + " \"$@\"; }\n" + commands;
    return Processes.runChecked(on(member, List.of("bash", "-ec", script)), 120);
  }

  /** Runs one {@code gossip} command on the member's host until the result is closed. */
  AutoCloseable background(Member member, String command) throws IOException {
    String script = "exec " + gossip() + command.substring("gossip".length());
    Process process =
        on(member, List.of("bash", "-c", script))
            .redirectErrorStream(true)
            .redirectOutput(Files.createTempFile(folder, member.name(), ".log").toFile())
            .start();
    return () -> process.destroyForcibly().waitFor();
  }

  private static String gossip() {
    return String.join(" ", ChildJvm.command("-jar", System.getProperty("gossip.jar")));
  }

  private ProcessBuilder on(Member member, List<String> command) {
    ProcessBuilder process = new ProcessBuilder(command).directory(folder.toFile());
    process.environment().put("RUNTIME_DIRECTORY", member.runtimeDirectory().toString());
    return network.on(member.host(), process);
  }

  @Override
  public void close() throws IOException {
    try (network) {
      kill(all());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
