package io.gossip.shareddata.raft.message;

import io.gossip.member.Bytes;
import io.gossip.member.internal.Newest;
import io.gossip.shareddata.raft.model.ByteReader;
import io.gossip.shareddata.raft.model.ByteWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Splits and reassembles messages that exceed the size of a peer message. An incomplete message is
 * dropped after many newer ones have arrived; its sender retries.
 */
public final class Fragments {
  private static final int PART_BYTES = 512 * 1024;
  private static final int MOST_OPEN = 32;
  private static final int MOST_PARTS = 512;

  private final Map<Long, Bytes[]> open = Newest.added(MOST_OPEN);

  /**
   * Splits a message into parts.
   *
   * @param id a random number that identifies the message
   */
  public static List<ByteWriter> of(ByteWriter message, long id) {
    int count = Math.max(1, (message.length() + PART_BYTES - 1) / PART_BYTES);
    if (count > MOST_PARTS) {
      throw new IllegalArgumentException("a message of " + message.length() + " bytes is too long");
    }
    if (count == 1) {
      return List.of(header(id, 0, 1).bytes(message));
    }
    Bytes whole = message.done();
    List<ByteWriter> parts = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      int start = i * PART_BYTES;
      Bytes part = whole.view(start, Math.min(PART_BYTES, message.length() - start));
      parts.add(header(id, i, count).bytes(part));
    }
    return Collections.unmodifiableList(parts);
  }

  private static ByteWriter header(long id, int index, int count) {
    return new ByteWriter().number(id).number(index).number(count);
  }

  /**
   * Returns the message if this was its last missing part, otherwise {@code null}.
   *
   * @throws IllegalArgumentException if the part is malformed
   */
  public @Nullable Bytes received(Bytes part) {
    ByteReader in = new ByteReader(part);
    long id = in.number();
    int index = in.small();
    int count = in.small();
    // Only the parts of a longer message are kept, so only they need a copy.
    Bytes content = count == 1 ? in.view() : in.bytes();
    if (count > MOST_PARTS || index >= count) {
      throw new IllegalArgumentException("invalid message part " + index + " of " + count);
    }
    if (count == 1) {
      return content;
    }
    Bytes[] all = open.computeIfAbsent(id, first -> new Bytes[count]);
    if (all.length != count) {
      throw new IllegalArgumentException(
          "message part count is " + count + ", expected " + all.length);
    }
    all[index] = content;
    if (Arrays.asList(all).contains(null)) {
      return null;
    }
    open.remove(id);
    byte[] whole = new byte[Arrays.stream(all).mapToInt(Bytes::length).sum()];
    int at = 0;
    for (Bytes each : all) {
      each.copyTo(whole, at);
      at += each.length();
    }
    return Bytes.wrap(whole);
  }
}
