package io.gossip.cli;

import io.gossip.harness.Processes;
import io.vertx.core.json.JsonArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The settings of one process for a container engine or systemd, which container.sh emulates. */
final class Container {
  private static final Path SCRIPT = Path.of("src/test/resources/container.sh").toAbsolutePath();

  /** As Docker mounts them: moby's daemon/oci_linux.go. */
  static final String DOCKER_TMPFS = "noexec,nosuid,nodev";

  final Map<String, String> environment = new HashMap<>();
  final List<String> command = new ArrayList<>();
  private final NetworkNamespaces hosts;
  private final String host;
  private final Path root;
  private final String user;
  private final String directory;
  private final List<String> mounts = new ArrayList<>();
  private String tmpfs = DOCKER_TMPFS;
  private Process process;
  private Agent agent;

  /** Creates a container whose root is the given empty directory. */
  Container(NetworkNamespaces hosts, String host, Path root, String user, String directory) {
    this.hosts = hosts;
    this.host = host;
    this.root = root;
    this.user = user.substring(user.indexOf(':') + 1);
    this.directory = directory;
  }

  /** A container of the image that this Dockerfile builds. */
  static Container of(
      Map<String, String> image, NetworkNamespaces hosts, String host, Path root, String... args) {
    Container made = new Container(hosts, host, root, image.get("USER"), image.get("WORKDIR"));
    for (String setting : image.get("ENV").split(" ", -1)) {
      int equals = setting.indexOf('=');
      made.environment.put(setting.substring(0, equals), setting.substring(equals + 1));
    }
    new JsonArray(image.get("ENTRYPOINT")).forEach(word -> made.command.add((String) word));
    made.command.addAll(List.of(args));
    return made.mount(Path.of(System.getProperty("gossip.jar")), "/app/gossip.jar:ro");
  }

  Container mount(Path source, String target) {
    mounts.add(source + ":" + target);
    return this;
  }

  /** A directory that the user of the process owns. */
  Container volume(Path folder, String target) throws IOException, InterruptedException {
    Files.createDirectories(folder);
    Processes.runChecked(new ProcessBuilder("chown", user, folder.toString()), 10);
    return mount(folder, target);
  }

  Container temporary(String options) {
    tmpfs = options;
    return this;
  }

  Agent start() throws IOException {
    List<String> line = new ArrayList<>(List.of("unshare", "-mu", SCRIPT.toString()));
    line.addAll(List.of(Files.createDirectories(root).toString(), directory, user, tmpfs));
    line.addAll(mounts);
    line.add("--");
    line.addAll(command);
    process = Processes.start(hosts.on(host, in(new ProcessBuilder(line))));
    agent = Agent.of(process);
    return agent;
  }

  Agent agent() {
    return agent;
  }

  /** Runs a command in the container, as {@code docker exec} does, and returns its exit code. */
  int exec(List<?> words, Path log) throws IOException, InterruptedException {
    List<String> line = new ArrayList<>();
    line.addAll(List.of("nsenter", "-t", String.valueOf(process.pid()), "-m", "-n", "-r", "-w"));
    line.addAll(List.of("-S", user, "-G", user, "--"));
    words.forEach(word -> line.add((String) word));
    return Processes.run(in(new ProcessBuilder(line)).redirectOutput(log.toFile()), 60).exitCode();
  }

  private ProcessBuilder in(ProcessBuilder builder) {
    String java = System.getProperty("java.home");
    builder.environment().clear();
    builder.environment().put("HOSTNAME", host);
    builder.environment().put("JAVA_HOME", java);
    builder.environment().put("PATH", java + "/bin:/usr/bin:/bin:/usr/sbin:/sbin");
    builder.environment().putAll(environment);
    return builder;
  }

  /** The peak memory use so far, in MB. */
  long peakMegabytes() throws IOException {
    return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
        .filter(line -> line.startsWith("VmHWM:"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1_024)
        .findFirst()
        .orElseThrow();
  }
}
