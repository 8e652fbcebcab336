package io.gossip.soak;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Data directories. A new node takes over the directory of a stopped one, if there is any. */
final class Volumes {
  private final Path root;
  private final Map<String, Path> attached = new HashMap<>();
  private final Deque<Path> detached = new ArrayDeque<>();

  Volumes(Path root) throws IOException {
    this.root = root;
    deleteAll();
  }

  Path attach(String node) {
    Path directory = detached.isEmpty() ? root.resolve(node) : detached.remove();
    attached.put(node, directory);
    return directory;
  }

  /** The name of the node that has created the directory which is attached next. */
  Optional<String> nextOwner() {
    return Optional.ofNullable(detached.peek()).map(path -> path.getFileName().toString());
  }

  Path peerStore(String node) {
    return attached.get(node).resolve("gossip.db");
  }

  void detach(String node) {
    if (attached.containsKey(node)) {
      detached.add(attached.remove(node));
    }
  }

  void deleteDetached() throws IOException {
    while (!detached.isEmpty()) {
      delete(detached.remove());
    }
  }

  long bytes(String node) throws IOException {
    try (Stream<Path> files = Files.list(attached.get(node))) {
      return files.mapToLong(file -> file.toFile().length()).sum();
    }
  }

  void deleteAll() throws IOException {
    delete(root);
  }

  private static void delete(Path directory) throws IOException {
    if (Files.exists(directory)) {
      try (Stream<Path> files = Files.walk(directory)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }
}
