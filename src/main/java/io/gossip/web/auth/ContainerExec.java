package io.gossip.web.auth;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** How a user runs a command in this process's container, whose files a browser cannot open. */
@NullMarked
public final class ContainerExec {
  private ContainerExec() {}

  /**
   * Returns the words before such a command, or empty outside a container. Blocks.
   *
   * @param root the root of the file system
   * @param named whether to name the container. If not, or if its name is unknown, the result has a
   *     placeholder
   */
  public static Optional<String> detect(
      UnaryOperator<@Nullable String> environment, Path root, boolean named) {
    String host = named ? Objects.toString(environment.apply("HOSTNAME"), "") : "";
    if (environment.apply("KUBERNETES_SERVICE_HOST") != null) {
      return Optional.of("kubectl exec " + (host.matches("[\\w.-]+") ? host : "POD") + " --");
    }
    // The host name is the container's ID, unless the user has chosen another.
    String container = host.matches("[0-9a-f]{12}") ? host : "CONTAINER";
    if (Files.exists(root.resolve("run/.containerenv"))) {
      return Optional.of("podman exec " + container);
    }
    return Files.exists(root.resolve(".dockerenv"))
        ? Optional.of("docker exec " + container)
        : Optional.empty();
  }
}
