package io.gossip.core.wire;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.Announcement.Away;
import io.gossip.core.message.Announcement.Field;
import io.gossip.core.message.NodeState;
import io.gossip.core.message.Run;
import io.gossip.core.message.Signature;
import io.gossip.core.message.ViewMessage;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import java.util.ArrayList;
import java.util.List;

/** Bytes of {@link ViewMessage} and back; the layout is that of wire §3. */
final class ViewCodec {
  private static final long U32 = 0xffff_ffffL;

  /** Bytes that one member takes at least. */
  private static final int SMALLEST_NODE = 9;

  private ViewCodec() {}

  /** Writes a message and returns its kind. */
  static int write(ViewMessage message, VarWriter out) {
    out.text(message.from()).fixed64(message.digest()).fixed64(message.layer());
    if (message instanceof ViewMessage.Buckets buckets) {
      write(buckets.buckets(), out);
      return RepairWriter.VIEW_BUCKETS;
    }
    if (message instanceof ViewMessage.Marks marks) {
      out.octet(marks.settled() ? 1 : 0);
      write(marks.buckets(), out);
      write(marks.marks(), out);
      return RepairWriter.VIEW_MARKS;
    }
    ViewMessage.Entries entries = (ViewMessage.Entries) message;
    write(entries.wanted(), out);
    out.number(entries.nodes().size());
    entries.nodes().forEach(node -> write(node, out));
    out.block(entries.layerState());
    words(entries.nodes(), out);
    return RepairWriter.VIEW_ENTRIES;
  }

  static ViewMessage read(int kind, VarReader in) throws DecodeException {
    String from = in.text(WireLimits.NAME);
    if (from.isEmpty()) {
      throw new DecodeException(DropReason.NAMELESS);
    }
    long digest = in.fixed64();
    long layer = in.fixed64();
    return switch (kind) {
      case RepairWriter.VIEW_BUCKETS ->
          new ViewMessage.Buckets(from, digest, layer, numbers(in, WireLimits.REPAIR_BUCKETS));
      case RepairWriter.VIEW_MARKS ->
          new ViewMessage.Marks(
              from,
              digest,
              layer,
              in.octet() == 1,
              numbers(in, WireLimits.REPAIR_BUCKETS),
              numbers(in, WireLimits.REPAIR_MARKS));
      case RepairWriter.VIEW_ENTRIES -> {
        List<Long> wanted = numbers(in, WireLimits.REPAIR_MARKS);
        List<NodeState> nodes = nodes(in);
        Bytes layerState = in.block(WireLimits.REPAIR_BYTES);
        words(nodes, in);
        yield new ViewMessage.Entries(from, digest, layer, wanted, nodes, layerState);
      }
      default -> throw new DecodeException(DropReason.UNKNOWN_TYPE);
    };
  }

  /**
   * What members said of themselves beside it: a maintenance, a signature, a run. Behind all that
   * peers read who know of none; nothing if there is none.
   */
  private static void words(List<NodeState> nodes, VarWriter out) {
    for (int i = 0; i < nodes.size(); i++) {
      List<Field> words = words(nodes.get(i).announcement());
      if (!words.isEmpty()) {
        Announcement said = new Announcement(1, 0, words);
        out.number(i).block(Bytes.wrap(AnnouncementCodec.encode(said)));
      }
    }
  }

  private static void words(List<NodeState> nodes, VarReader in) throws DecodeException {
    while (in.left() > 0) {
      int at = (int) in.number(Integer.MAX_VALUE);
      List<Field> words = words(AnnouncementReader.read(in.block(WireLimits.META)));
      if (at >= nodes.size()) {
        throw new DecodeException(DropReason.OUT_OF_RANGE);
      }
      NodeState node = nodes.get(at);
      if (node.announcement().fields().isEmpty()) {
        for (Field word : words) {
          node = node.with(word);
        }
        nodes.set(at, node);
      }
    }
  }

  private static List<Field> words(Announcement announcement) {
    List<Field> words = new ArrayList<>(2);
    Away away = announcement.field(Away.class);
    if (away != null) {
      words.add(away);
    }
    Signature by = Signature.in(announcement);
    if (!by.missing()) {
      words.add(by);
    }
    Run run = announcement.field(Run.class);
    if (run != null) {
      words.add(run);
    }
    return words;
  }

  private static void write(List<Long> numbers, VarWriter out) {
    out.number(numbers.size());
    numbers.forEach(out::fixed64);
  }

  private static List<Long> numbers(VarReader in, int limit) throws DecodeException {
    int count = in.count(limit, Long.BYTES);
    List<Long> numbers = new ArrayList<>(count);
    while (numbers.size() < count) {
      numbers.add(in.fixed64());
    }
    return numbers;
  }

  static void write(NodeState node, VarWriter out) {
    out.text(node.name()).block(node.address().ip()).number(node.address().port());
    out.block(node.meta()).number(node.incarnation()).octet(node.state());
    out.block(node.versions()).octet(node.announcement().announced() ? 1 : 0);
  }

  private static List<NodeState> nodes(VarReader in) throws DecodeException {
    int count = in.count(WireLimits.REPAIR_MARKS, SMALLEST_NODE);
    List<NodeState> nodes = new ArrayList<>(count);
    while (nodes.size() < count) {
      nodes.add(node(in));
    }
    return nodes;
  }

  static NodeState node(VarReader in) throws DecodeException {
    String name = in.text(WireLimits.NAME);
    if (name.isEmpty()) {
      throw new DecodeException(DropReason.NAMELESS);
    }
    Bytes ip = in.block(WireLimits.ADDRESS);
    MemberAddress address = new MemberAddress(ip, (int) in.number(0xffff));
    Bytes meta = in.block(WireLimits.META);
    long incarnation = in.number(U32);
    int state = in.octet();
    Bytes versions = in.block(WireLimits.VERSIONS);
    Announcement announcement = in.octet() == 1 ? Announcement.PLAIN : Announcement.NONE;
    return new NodeState(name, address, meta, incarnation, state, versions, announcement);
  }
}
