package io.gossip.shareddata.replicated;

import static org.junit.jupiter.api.Assertions.assertNull;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.store.Disk;
import io.gossip.shareddata.raft.store.Disk.Change;
import io.gossip.shareddata.raft.store.Disk.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Writes, reads and copies data directories. */
public final class Disks {
  private Disks() {}

  static SqliteDisk open(Path directory) throws IOException {
    return SqliteDisk.open(directory, Runnable::run);
  }

  static Change row(long key) {
    return row(key, 100);
  }

  static Change row(long key, int bytes) {
    byte[] value = new byte[bytes];
    Arrays.fill(value, (byte) key);
    return new Disk.Put(Table.LOG, key, Bytes.wrap(value));
  }

  static void write(Disk disk, Change... changes) {
    CompletableFuture<String> error = new CompletableFuture<>();
    disk.write(List.of(changes), error::complete);
    assertNull(error.join());
  }

  /** Opens the directory as a starting node does, and returns the keys of its log. */
  static List<Long> keys(Path directory) {
    SqliteDisk opened = DataDirectory.openDisk(directory, Runnable::run);
    try {
      List<Long> keys = new ArrayList<>();
      opened.read(Table.LOG, 0, Long.MAX_VALUE, (key, value) -> keys.add(key));
      return keys;
    } finally {
      opened.close().join();
    }
  }

  static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.sorted().toList();
    }
  }

  /** The files of a directory by name. While it is open, they are what a killed process leaves. */
  public static Map<String, Bytes> files(Path directory) throws IOException {
    Map<String, Bytes> files = new TreeMap<>();
    for (Path file : list(directory)) {
      if (Files.isRegularFile(file)) {
        files.put(file.getFileName().toString(), Bytes.wrap(Files.readAllBytes(file)));
      }
    }
    return files;
  }
}
