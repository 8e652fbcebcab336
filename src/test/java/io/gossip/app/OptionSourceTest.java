package io.gossip.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.ChildJvm;
import io.gossip.Slow;
import io.gossip.config.member.ConfigFile;
import io.gossip.harness.Processes;
import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.node.GossipOptions;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a member logs about the source of its options, and about files that it does not read. */
class OptionSourceTest {
  private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";
  private static final String PLAIN = "{\"gossip\": {\"host\": \"127.0.0.1\", \"port\": 0}}";
  private static final Map<String, String> CONTENTS =
      Map.of(
          "plain",
          PLAIN,
          "labeled",
          PLAIN.replace("}}", ", \"label\": \"shop\"}}"),
          "encrypted",
          PLAIN.replace("}}", ", \"encrypt\": \"${KEY}\"}}"),
          "broken",
          "{");

  @TempDir private Path folder;

  /**
   * Each row has the way to start, the files, the file that the property names, the source, and the
   * ignored file. The directory {@code classes} is on the class path, and * is vertx-gossip.
   */
  @Slow
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          json    | classes/*.yaml=encrypted                      |          | JSON configuration |
          json    | *.yaml=encrypted                              |          | JSON configuration |
          json    | own.yaml=encrypted                            | own.yaml | JSON configuration | own.yaml
          json    | *.json=plain                                  |          | JSON configuration |
          code    | classes/*.yml=broken                          |          | application's code | classes/*.yml
          code    | *.yaml=encrypted                              | *.yaml   | application's code | *.yaml
          code    | classes/*.yaml=plain                          |          | application's code |
          manager | classes/*.yaml=encrypted                      |          | application's code | classes/*.yaml
          file    | *.yaml=encrypted                              |          | defaults and GOSSIP_BIND | *.yaml
          file    | classes/*.json=plain classes/*.yaml=labeled   |          | classes/*.json     | classes/*.yaml
          file    | classes/*.yaml=plain *.yaml=labeled           |          | classes/*.yaml     | *.yaml
          file    | classes/*.yaml=encrypted *.yaml=encrypted     |          | classes/*.yaml     |
          file    | *.yaml=encrypted                              | ./*.yaml | *.yaml             |
          file    | classes/*.yaml=labeled own.yaml=plain         | own.yaml | own.yaml           |
          file    | classes/*.yaml=encrypted own.yaml=plain       | own.yaml | own.yaml           | classes/*.yaml
          """)
  void namesTheSourceAndEachIgnoredFileOnce(
      String start, String files, String named, String source, String ignored) throws Exception {
    Files.createDirectory(folder.resolve("classes"));
    for (String file : files.split(" ", -1)) {
      String[] nameAndContent = file.split("=", 2);
      Files.writeString(
          folder.resolve(fullName(nameAndContent[0])), CONTENTS.get(nameAndContent[1]));
    }

    List<String> log = run(start, named);

    assertThat(log)
        .filteredOn(line -> line.contains("Options from"))
        .singleElement()
        .asString()
        .contains(fullName(source));
    assertThat(log)
        .filteredOn(line -> line.matches(".*WARN .* Ignoring .* because.*"))
        .hasSize(ignored == null ? 0 : 1)
        .allMatch(
            line -> line.contains(folder.getFileName() + "/" + fullName(ignored) + " because"));
    assertThat(log).noneMatch(line -> line.contains(KEY));
  }

  @Slow
  @Test
  void aSecondMemberWithOptionsOfItsOwnCausesNoWarning() throws Exception {
    Files.writeString(folder.resolve("own.yaml"), CONTENTS.get("encrypted"));

    assertThat(String.join("\n", run("two", "own.yaml")))
        .contains("own.yaml", "application's code")
        .doesNotContain("Ignoring");
  }

  /** Only reads the options, so that no member listens beyond loopback. */
  @ParameterizedTest
  @CsvSource({"encrypted, 0.0.0.0, 1", "encrypted, 127.0.0.1, 0", "labeled, 0.0.0.0, 0"})
  void jsonCausesAWarningOnlyIfItExposesAnUnencryptedMember(String file, String host, int warnings)
      throws Exception {
    Files.writeString(folder.resolve("vertx-gossip.yaml"), CONTENTS.get(file));
    ClassLoader previous = Thread.currentThread().getContextClassLoader();
    try (var application = new URLClassLoader(new URL[] {folder.toUri().toURL()}, previous)) {
      Thread.currentThread().setContextClassLoader(application);
      var read = ConfigFile.read(JsonObject.of("gossip", JsonObject.of("host", host)), Map.of());

      assertThat(read.source().unread()).hasSize(warnings);
    } finally {
      Thread.currentThread().setContextClassLoader(previous);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {} | no seeds; gossip is not encrypted
          {"seeds": ["a", "b:1"], "encrypt": "KEY"} | seeds a, b:1; gossip is encrypted
          {"keyring": "keys"} | no seeds; gossip is encrypted
          {"encrypt": "KEY", "verifyIncoming": false} | no seeds; gossip is encrypted, but also accepted unencrypted (verifyIncoming is false)
          {"encrypt": "KEY", "verifyIncoming": false, "verifyOutgoing": false} | no seeds; gossip is sent unencrypted (verifyOutgoing is false)
          """)
  void statesTheSeedsAndTheEncryption(String gossip, String expected) {
    var read =
        ConfigFile.read(
            JsonObject.of("gossip", new JsonObject(gossip.replace("KEY", KEY))), Map.of());

    assertThat(read.source().summary(read.options().getGossip()))
        .isEqualTo("Options from the JSON configuration; " + expected);
  }

  private List<String> run(String start, String named) throws Exception {
    Path log = folder.resolve("log");
    ProcessBuilder application =
        ChildJvm.process(
                named == null ? "-Dunused" : "-D" + ConfigFile.PROPERTY + "=" + fullName(named),
                "-cp",
                ChildJvm.classPath() + File.pathSeparator + "classes",
                Application.class.getName(),
                start)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    application.environment().put("KEY", KEY);
    if (start.equals("file")) {
      application.environment().put("GOSSIP_BIND", "127.0.0.1:0");
    }
    Processes.awaitSuccess(Processes.start(application), 60, log);
    return Files.readAllLines(log);
  }

  private static String fullName(String file) {
    return file.replace("*", "vertx-gossip");
  }

  /** Starts a member in four verticle instances, and ends. */
  static final class Application {
    private Application() {}

    public static void main(String[] args) {
      GossipClusterOptions options = new GossipClusterOptions(new JsonObject(PLAIN));
      GossipOptions peer = options.getGossip();
      Vertx vertx =
          args[0].equals("manager")
              ? Vertx.builder()
                  .withClusterManager(new GossipClusterManager(options.setSharedData("off")))
                  .buildClustered()
                  .await()
              : Vertx.vertx();
      try {
        vertx
            .deployVerticle(
                () ->
                    context ->
                        switch (args[0]) {
                          case "json" -> Gossip.start(vertx, new JsonObject(PLAIN));
                          case "code" -> Gossip.start(vertx, null, peer, null);
                          default -> Gossip.start(vertx);
                        },
                new DeploymentOptions().setInstances(4))
            .await();
        if (args[0].equals("two")) {
          Gossip.start(vertx, null, peer.setAddress("second"), null).await();
        }
      } finally {
        vertx.close().await();
      }
    }
  }
}
