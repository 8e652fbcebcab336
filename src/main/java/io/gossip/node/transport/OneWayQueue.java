package io.gossip.node.transport;

import io.gossip.member.MemberAddress;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Limits the connections of messages that each need a stream of their own. The others wait, and an
 * unreachable address cannot take the whole queue or all connections.
 *
 * @param <T> the type of a stream
 */
@NullMarked
final class OneWayQueue<T> {
  /** Leaves a quarter of the outbound streams to probes and state exchanges. */
  static final int MAX_OPEN = OutboundStreams.MOST * 3 / 4;

  static final int MAX_OPEN_PER_ADDRESS = 16;
  static final int MAX_BYTES = 64 * 1024 * 1024;
  static final int MAX_BYTES_PER_ADDRESS = MAX_BYTES / 2;

  private final Map<MemberAddress, Lane> lanes = new LinkedHashMap<>();
  private final Consumer<T> connect;
  private int open;
  private long bytes;

  private final class Lane {
    final Map<T, Integer> waiting = new LinkedHashMap<>();
    final Set<T> connected = new HashSet<>();
    long waitingBytes;

    void count(int size) {
      waitingBytes += size;
      bytes += size;
    }
  }

  OneWayQueue(Consumer<T> connect) {
    this.connect = connect;
  }

  boolean hasRoom(MemberAddress to, int size) {
    Lane lane = lanes.get(to);
    return bytes + size <= MAX_BYTES
        && (lane == null ? 0 : lane.waitingBytes) + size <= MAX_BYTES_PER_ADDRESS;
  }

  /** The number of streams that wait for a connection. */
  int waiting() {
    return lanes.values().stream().mapToInt(lane -> lane.waiting.size()).sum();
  }

  void add(MemberAddress to, T stream, int size) {
    Lane lane = lanes.computeIfAbsent(to, address -> new Lane());
    lane.waiting.put(stream, size);
    lane.count(size);
    connectNext(lane);
  }

  /** Removes a stream that has ended, whether it was waiting or connected. */
  void remove(MemberAddress to, T stream) {
    Lane lane = lanes.remove(to);
    if (lane == null) {
      return;
    }
    Integer size = lane.waiting.remove(stream);
    if (size != null) {
      lane.count(-size);
    } else if (lane.connected.remove(stream)) {
      open--;
    }
    if (!lane.waiting.isEmpty() || !lane.connected.isEmpty()) {
      lanes.put(to, lane); // behind the others, so that the addresses take turns
    }
    List.copyOf(lanes.values()).forEach(this::connectNext);
  }

  /** Forgets all streams without connecting any. */
  void clear() {
    lanes.clear();
    open = 0;
    bytes = 0;
  }

  private void connectNext(Lane lane) {
    if (open < MAX_OPEN
        && lane.connected.size() < MAX_OPEN_PER_ADDRESS
        && !lane.waiting.isEmpty()) {
      Map.Entry<T, Integer> first = lane.waiting.entrySet().iterator().next();
      T stream = first.getKey();
      lane.count(-first.getValue());
      lane.waiting.remove(stream);
      lane.connected.add(stream);
      open++;
      connect.accept(stream);
    }
  }
}
