package io.gossip.procedures;

import io.gossip.member.Bytes;
import io.gossip.shareddata.encoding.Values;
import io.gossip.shareddata.raft.data.Backup;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.replicated.SnapshotFormat;
import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;

/** A map entry of {@link ShopApp}, with the counter value that it was given. */
record Order(String key, long invoice) {
  static Order parse(String line) {
    String[] words = line.split(" ", 2);
    return new Order(words[0], Long.parseLong(words[1]));
  }

  static Set<Order> inSnapshot(Path file) throws IOException {
    Set<Order> orders = new HashSet<>();
    try (SeekableByteChannel in = Files.newByteChannel(file)) {
      Iterator<Bytes> records = SnapshotFormat.records(in);
      records.next(); // the header
      while (records.hasNext()) {
        for (Operation entry : Backup.decode(records.next())) {
          if (entry.kind() == Operation.Kind.IS_ENTRY) {
            orders.add(new Order(Values.decode(entry.key()), Values.<Long>decode(entry.value())));
          }
        }
      }
    }
    return orders;
  }
}
