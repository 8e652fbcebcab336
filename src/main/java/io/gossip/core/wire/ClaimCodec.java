package io.gossip.core.wire;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Encoded;
import io.gossip.core.message.NodeState;
import io.gossip.core.message.Run;
import io.gossip.core.message.Versions;

/**
 * Alives as they stand in waves, in half the bytes. Whoever reads one has it as it stands in a
 * packet: nothing else tells how it came.
 */
final class ClaimCodec {
  private static final MessageCodec CODEC = new MessageCodec();

  private ClaimCodec() {}

  /** The bytes of a rumour in a wave. */
  static byte[] write(Encoded rumour) {
    if (!(rumour.message() instanceof Alive claim) || !plain(claim)) {
      return rumour.bytes();
    }
    MsgpackWriter out = new MsgpackWriter(64);
    out.octet(MessageType.CLAIM);
    NodeState node =
        new NodeState(
            claim.node(),
            claim.address(),
            claim.meta(),
            claim.incarnation(),
            NodeState.ALIVE,
            claim.versions(),
            claim.announcement());
    ViewCodec.write(node, new VarWriter(out));
    Run run = Run.of(claim);
    if (run.known()) {
      new VarWriter(out).number(run.id());
    }
    return out.toArray();
  }

  /** Whether nothing of it is lost this way. */
  private static boolean plain(Alive claim) {
    Announcement said = claim.announcement();
    Run run = Run.of(claim);
    return !claim.meta().isNil()
        && claim.versions().length() == Versions.BYTES
        && (said.equals(run.known() ? Announcement.of(run) : Announcement.PLAIN)
            || said.equals(Announcement.NONE));
  }

  /** A rumour of a wave, which is all of these bytes. */
  static Encoded read(byte[] rumour) throws DecodeException {
    if (rumour[0] != MessageType.CLAIM) {
      return new Encoded(MessageReader.read(rumour, 0, rumour.length), rumour);
    }
    VarReader in = new VarReader(rumour, 1, rumour.length);
    NodeState node = ViewCodec.node(in);
    if (in.left() > 0 && node.announcement().announced()) {
      node = node.with(new Run(in.number(0xffff_ffffL), node.incarnation()));
    }
    return CODEC.encode(
        new Alive(
            node.incarnation(),
            node.name(),
            node.address(),
            node.meta(),
            node.versions(),
            node.announcement()));
  }
}
