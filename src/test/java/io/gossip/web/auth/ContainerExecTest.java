package io.gossip.web.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContainerExecTest {
  @TempDir private Path root;

  @ParameterizedTest
  @CsvSource({
    "other,             HOME,                    laptop,       true,",
    ".dockerenv,        HOME,                    0123456789ab, true,  docker exec 0123456789ab",
    ".dockerenv,        HOME,                    gossip-1,     true,  docker exec CONTAINER",
    ".dockerenv,        HOME,                    0123456789ab, false, docker exec CONTAINER",
    "run/.containerenv, HOME,                    0123456789ab, true,  podman exec 0123456789ab",
    ".dockerenv,        KUBERNETES_SERVICE_HOST, gossip-0,     true,  kubectl exec gossip-0 --",
    "other,             KUBERNETES_SERVICE_HOST, gossip-0,     false, kubectl exec POD --"
  })
  void namesTheToolAndTheContainer(
      String file, String variable, String host, boolean named, String expected) throws Exception {
    Files.createDirectory(root.resolve("run"));
    Files.createFile(root.resolve(file));
    Map<String, String> environment = Map.of(variable, "set", "HOSTNAME", host);
    assertEquals(
        Optional.ofNullable(expected), ContainerExec.detect(environment::get, root, named));
  }
}
