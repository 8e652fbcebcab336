package io.gossip.bench.keyed;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/**
 * Stands in for a database: a file that all servers map. Instances read it when they are loaded and
 * write it only when they are released, so any overlap of two instances loses updates.
 */
final class CounterStore {
  static final int KEYS = 1_100_000;

  private final ByteBuffer values;

  CounterStore(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, CREATE, READ, WRITE)) {
      values = channel.map(FileChannel.MapMode.READ_WRITE, 0, (long) KEYS * Long.BYTES);
    }
  }

  long load(String key) {
    return values.getLong(Integer.parseInt(key) * Long.BYTES);
  }

  void save(String key, long value) {
    values.putLong(Integer.parseInt(key) * Long.BYTES, value);
  }
}
