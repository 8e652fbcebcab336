package io.gossip.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.harness.Processes;
import io.gossip.interop.InstalledProgram;
import io.gossip.node.GossipOptions;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compiles an earlier release from the Git history, against the dependencies of this build. */
public final class Release {
  /** The commit of 0.9.0, from which all tests of upgrades and rollbacks start. */
  public static final String LATEST = "0ee51b15";

  /** A release runs its own examples, because later ones can need a later API or option. */
  private static final List<String> SOURCES =
      List.of(
          "src/main/java",
          "src/main/resources",
          "src/test/java/examples/Shop.java",
          "src/test/java/examples/Storefront.java");

  private Release() {}

  /** A class path with the release in place of this build. It is kept in {@code target}. */
  public static String classPath(String commit)
      throws IOException, InterruptedException, URISyntaxException {
    Path root = root(commit);
    Path classes = root.resolve("classes");
    String libraries = libraries();
    if (!Files.exists(classes)) {
      assumeTrue(
          InstalledProgram.succeeds("git", "cat-file", "-e", commit + "^{commit}"),
          "needs a Git clone that contains " + commit);
      Files.move(compile(commit, Files.createDirectories(root), libraries), classes);
    }
    return classes + File.pathSeparator + libraries;
  }

  /** A directory of the repository as the release had it. Call {@link #classPath} first. */
  public static Path directory(String commit, Path directory)
      throws IOException, InterruptedException {
    Path root = root(commit);
    extract(commit, root, List.of(directory.toString()));
    return root.resolve(directory);
  }

  private static Path root(String commit) {
    return Path.of("target", "releases", commit).toAbsolutePath();
  }

  private static void extract(String commit, Path root, List<String> paths)
      throws IOException, InterruptedException {
    String archive = root.resolve("sources.tar").toString();
    List<String> git = new ArrayList<>(List.of("git", "archive", "-o", archive, commit));
    git.addAll(paths);
    run(git);
    run(List.of("tar", "-xf", archive, "-C", root.toString()));
  }

  private static Path compile(String commit, Path root, String libraries)
      throws IOException, InterruptedException {
    extract(commit, root, SOURCES);
    Path output = root.resolve("src/main/resources");
    List<String> javac = new ArrayList<>();
    javac.add(Path.of(System.getProperty("java.home"), "bin", "javac").toString());
    javac.addAll(List.of("-J-XX:+UseSerialGC", "-J-XX:TieredStopAtLevel=1", "-nowarn"));
    javac.addAll(List.of("-encoding", "UTF-8", "-cp", libraries, "-d", output.toString()));
    javac.addAll(List.of("-processor", "io.vertx.codegen.processor.Processor"));
    javac.addAll(List.of("-s", Files.createTempDirectory(root, "generated").toString()));
    try (Stream<Path> files = Files.walk(root.resolve("src"))) {
      files.map(Path::toString).filter(name -> name.endsWith(".java")).forEach(javac::add);
    }
    run(javac);
    return output;
  }

  /** The class path of the tests without the product. */
  private static String libraries() throws URISyntaxException {
    Path product =
        Path.of(GossipOptions.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    List<Path> entries =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .map(entry -> Path.of(entry).toAbsolutePath())
            .collect(Collectors.toCollection(ArrayList::new));
    assertTrue(entries.removeIf(product::equals), product + " is not on the class path");
    return entries.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
  }

  private static void run(List<String> command) throws IOException, InterruptedException {
    Processes.Result result = Processes.run(new ProcessBuilder(command), 300);
    assertEquals(0, result.exitCode(), result::output);
  }
}
