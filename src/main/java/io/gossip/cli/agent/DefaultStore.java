package io.gossip.cli.agent;

import io.gossip.cli.common.WrongUsage;
import io.gossip.node.DefaultName;
import io.gossip.node.GossipOptions;
import io.gossip.storage.StorageOptions;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32;

/** The file of a peer's store when nobody has named one: one for each name. */
final class DefaultStore {
  /** Longer ones leave no room for the endings of the files beside it: systems allow 255 bytes. */
  private static final int LONGEST_NAME = 200;

  private DefaultStore() {}

  /**
   * Chooses the file.
   *
   * @param kind of the store, which its ending tells
   * @param folder where it lies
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
    // Earlier agents without a name were called as their host is; who was one keeps name and past.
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

  /** Names that files cannot have, or not whole, get a number each. */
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
