package io.gossip.core.wire;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.Announcement.Away;
import io.gossip.core.message.Announcement.CallAsked;
import io.gossip.core.message.Announcement.Called;
import io.gossip.core.message.Announcement.Carried;
import io.gossip.core.message.Announcement.Digest;
import io.gossip.core.message.Announcement.Entry;
import io.gossip.core.message.Announcement.Field;
import io.gossip.core.message.Announcement.ListPage;
import io.gossip.core.message.Announcement.ListRequest;
import io.gossip.core.message.Announcement.RefusalAsked;
import io.gossip.core.message.Announcement.RefusalSeen;
import io.gossip.core.message.Announcement.SeenAt;
import io.gossip.core.message.Announcement.SelfDoubted;
import io.gossip.core.message.Announcement.SignatureAsked;
import io.gossip.core.message.Announcement.Speaker;
import io.gossip.core.message.Announcement.UnknownField;
import io.gossip.core.message.NodeState;
import io.gossip.core.message.Run;
import io.gossip.core.message.SeedWait;
import io.gossip.core.message.Signature;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the value of the key {@code _g}. */
final class AnnouncementReader {
  private static final long U32 = 0xffff_ffffL;

  // Those of Ed25519.
  private static final int KEY_BYTES = 32;
  private static final int SIGNATURE_BYTES = 64;

  private final VarReader in;
  private final boolean carrying;

  private AnnouncementReader(VarReader in, boolean carrying) {
    this.in = in;
    this.carrying = carrying;
  }

  /** What these bytes announce; nothing if they are malformed. */
  static Announcement read(Bytes bytes) {
    return read(bytes, false);
  }

  /**
   * The same.
   *
   * @param carrying whether it may carry a message; nowhere else, so that none nests in another
   */
  static Announcement read(Bytes bytes, boolean carrying) {
    try {
      return new AnnouncementReader(new VarReader(bytes.toArray(), 0, bytes.length()), carrying)
          .announcement();
    } catch (DecodeException e) {
      return Announcement.NONE;
    }
  }

  private Announcement announcement() throws DecodeException {
    int version = in.octet();
    long capabilities = in.bits();
    if (version == 0) {
      return Announcement.NONE;
    }
    List<Field> fields = new ArrayList<>();
    while (in.left() > 0) {
      if (fields.size() == WireLimits.ANNOUNCED_FIELDS) {
        throw new DecodeException(DropReason.TOO_MANY);
      }
      int type = in.octet();
      fields.add(field(type, in.part(Integer.MAX_VALUE)));
    }
    return new Announcement(version, capabilities, fields);
  }

  /** One that cannot be read is a later version's, and does not make a stranger of who sent it. */
  private Field field(int type, VarReader value) {
    VarReader asItCame = value.copy();
    try {
      return new AnnouncementReader(value, carrying).field(type);
    } catch (DecodeException e) {
      return new UnknownField(type, asItCame.rest());
    }
  }

  private Field field(int type) throws DecodeException {
    return switch (type) {
      case AnnouncementCodec.LIST_REQUEST -> new ListRequest(number(), in.left());
      case AnnouncementCodec.LIST_PAGE -> page();
      case AnnouncementCodec.CARRIED -> carrying ? carried() : unknown(type);
      case AnnouncementCodec.SPEAKER -> in.left() == 0 ? new Speaker() : unknown(type);
      case AnnouncementCodec.RUN -> new Run(in.number(U32), in.number(U32));
      case AnnouncementCodec.RUN_ASKED -> in.left() == 0 ? new Run.Asked() : unknown(type);
      case AnnouncementCodec.SEED_WAIT -> new SeedWait(in.octet() == 1);
      case AnnouncementCodec.DIGEST -> digest();
      case AnnouncementCodec.SELF_DOUBTED -> new SelfDoubted(number());
      case AnnouncementCodec.AWAY -> away();
      case AnnouncementCodec.SEEN_AT -> new SeenAt(address());
      case AnnouncementCodec.CALL_ASKED -> new CallAsked((int) in.number(0xffff));
      case AnnouncementCodec.CALLED -> new Called(in.number(Long.MAX_VALUE), in.octet() == 1);
      case AnnouncementCodec.QUORUM -> {
        int status = in.octet();
        yield new Announcement.Quorum(status == 1, status == 2);
      }
      case AnnouncementCodec.REFUSAL_ASKED -> new RefusalAsked(text(), in.number(U32));
      case AnnouncementCodec.REFUSAL_SEEN -> refusal();
      case AnnouncementCodec.SIGNATURE -> signature(type);
      case AnnouncementCodec.SIGNATURE_ASKED ->
          in.left() == 0 ? new SignatureAsked() : unknown(type);
      case AnnouncementCodec.LINK_HELLO -> new Announcement.LinkHello(in.rest());
      default -> unknown(type);
    };
  }

  /** Of another kind or size it is a later version's, and goes on as it came. */
  private Field signature(int type) throws DecodeException {
    UnknownField asItCame = unknown(type);
    Optional<Signature.Sense> sense = Signature.Sense.of(in.octet());
    if (sense.isPresent() && in.left() >= KEY_BYTES + SIGNATURE_BYTES) {
      Bytes key = in.bytes(KEY_BYTES);
      long incarnation = in.number(U32);
      long away = in.number(Long.MAX_VALUE);
      if (in.left() == SIGNATURE_BYTES) {
        return new Signature(sense.get(), key, incarnation, away, in.rest());
      }
    }
    return asItCame;
  }

  private UnknownField unknown(int type) {
    return new UnknownField(type, in.rest());
  }

  private Carried carried() throws DecodeException {
    byte[] message = in.rest().toArray();
    if (message.length == 0 || !MessageType.amongOurs(message[0] & 0xff)) {
      throw new DecodeException(DropReason.UNKNOWN_TYPE);
    }
    return new Carried(MessageReader.read(message, 0, message.length));
  }

  /** The second number is left out if it is 0. */
  private Away away() throws DecodeException {
    long until = in.number(Long.MAX_VALUE);
    return new Away(until, in.left() > 0 ? in.number(Long.MAX_VALUE) : 0);
  }

  /** What stands behind the two numbers is left for later versions. */
  private Digest digest() throws DecodeException {
    long view = in.fixed64();
    return new Digest(view, in.left() > 0 ? in.fixed64() : 0);
  }

  private RefusalSeen refusal() throws DecodeException {
    int flags = in.octet();
    return new RefusalSeen(
        (flags & AnnouncementCodec.REFUSED) != 0, (flags & AnnouncementCodec.ACCEPTED) != 0);
  }

  private ListPage page() throws DecodeException {
    String run = text();
    long seq = in.number(Long.MAX_VALUE);
    int total = number();
    int next = number();
    List<Entry> entries = new ArrayList<>();
    while (in.left() > 0) {
      entries.add(entry());
    }
    return new ListPage(run, seq, total, next, entries);
  }

  private Entry entry() throws DecodeException {
    String name = text();
    MemberAddress address = address();
    Bytes meta = in.block(WireLimits.META);
    long incarnation = in.number(U32);
    int state = in.octet();
    Bytes versions = in.block(WireLimits.VERSIONS);
    long age = in.number(Long.MAX_VALUE);
    return new Entry(
        new NodeState(name, address, meta, incarnation, state, versions, Announcement.NONE), age);
  }

  private MemberAddress address() throws DecodeException {
    Bytes ip = in.block(WireLimits.ADDRESS);
    return new MemberAddress(ip, (int) in.number(0xffff));
  }

  private String text() throws DecodeException {
    return in.text(WireLimits.NAME);
  }

  private int number() throws DecodeException {
    return (int) in.number(Integer.MAX_VALUE);
  }
}
