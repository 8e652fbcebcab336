package io.gossip.packaging;

import static io.gossip.packaging.YamlFile.objectsAt;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A service mesh guesses the protocol of a port that declares none. */
class ServicePortsTest {
  private static final Map<String, String> PROTOCOLS =
      Map.of(
          "gossip-tcp", "tcp",
          "gossip-udp", "udp",
          "eventbus", "tcp",
          "web", "http",
          "http", "http",
          "metrics", "http");

  @ForEachManifest
  void everyServicePortDeclaresItsProtocol(String manifest) throws IOException {
    List<JsonObject> ports =
        YamlFile.documents(Path.of("deploy/kubernetes", manifest)).stream()
            .filter(document -> document.getString("kind").equals("Service"))
            .flatMap(service -> objectsAt(service, "/spec/ports").stream())
            .toList();
    assertThat(ports)
        .isNotEmpty()
        .allSatisfy(
            port ->
                assertThat(PROTOCOLS)
                    .containsEntry(port.getString("name"), port.getString("appProtocol")));
  }
}
