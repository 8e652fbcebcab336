package io.gossip.core.wire;

import io.gossip.core.message.serf.EventId;
import org.jspecify.annotations.NullMarked;

/** Encodes an {@link EventId} as an array, under a key that Serf agents skip. */
@NullMarked
final class EventIdCodec {
  static final String KEY = "_e";

  private static final int VALUES = 3;
  private static final long U32 = 0xffff_ffffL;

  private EventIdCodec() {}

  /** The number of map entries that {@link #writeEntry} writes. */
  static int entries(EventId id) {
    return id.missing() ? 0 : 1;
  }

  static void writeEntry(EventId id, MsgpackWriter out) {
    if (!id.missing()) {
      write(id, out.text(KEY));
    }
  }

  static void write(EventId id, MsgpackWriter out) {
    out.arrayHeader(VALUES).unsigned(id.run()).unsigned(id.firstTime()).unsigned(id.number());
  }

  static EventId read(MsgpackReader in) throws DecodeException {
    if (in.arrayHeader() != VALUES) {
      throw new DecodeException(DropReason.MALFORMED);
    }
    EventId id =
        new EventId(in.unsigned(U32), in.unsigned(Long.MAX_VALUE), in.unsigned(Long.MAX_VALUE));
    return id.missing() ? EventId.NONE : id;
  }
}
