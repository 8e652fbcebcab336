package io.gossip.cli.agent;

import io.gossip.cli.common.WrongUsage;
import io.gossip.node.GossipOptions;
import io.gossip.node.runtime.DefaultName;
import io.gossip.storage.StorageOptions;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32;

/** The default file of a peer's store. Each member name has its own. */
final class DefaultStore {
  /** File names have at most 255 bytes, and the store's other files add suffixes. */
  private static final int LONGEST_NAME = 200;

  private DefaultStore() {}

  /**
   * Chooses the file.
   *
   * @param kind the kind of store, which determines the extension
   * @param folder the directory of the file
   */
  static Path of(GossipOptions gossip, String kind, Path folder) {
    if (gossip.getName() != null) {
      return of(gossip.getName(), kind, folder);
    }
    String ending = ending(kind);
    String host;
    try {
      host = DefaultName.host();
    } catch (IllegalStateException e) {
      throw new WrongUsage("--name is required: " + e.getMessage());
    }
    // The default name used to be the host name. An agent with such a store keeps its name and
    // history.
    Path earlier = folder.resolve("gossip-" + plain(host) + ending);
    return Files.exists(earlier)
        ? earlier
        : named(DefaultName.of(gossip.getPort()), ending, folder);
  }

  static Path of(String name, String kind, Path folder) {
    return named(name, ending(kind), folder);
  }

  private static String ending(String kind) {
    return kind.equals(StorageOptions.FILE) ? ".json" : ".db";
  }

  /**
   * Adds a checksum to a name that had to be changed or cut, so that two names never share a file.
   */
  private static Path named(String name, String ending, Path folder) {
    String plain = plain(name);
    Path file = folder.resolve("gossip-" + plain + ending);
    boolean fits = plain.length() <= LONGEST_NAME;
    if ((plain.equals(name) && fits) || Files.exists(file)) {
      return file;
    }
    CRC32 sum = new CRC32();
    sum.update(name.getBytes(StandardCharsets.UTF_8));
    String begin = fits ? plain : plain.substring(0, LONGEST_NAME);
    return folder.resolve(String.format("gossip-%s-%08x%s", begin, sum.getValue(), ending));
  }

  private static String plain(String name) {
    return name.replaceAll("[^\\w.-]", "_");
  }
}
