package io.gossip.core.wire;

import io.gossip.core.message.StateDelta;
import io.gossip.core.message.StateDelta.Item;
import io.gossip.core.message.StateDelta.OfOwner;
import io.gossip.core.message.StateDigest.Known;
import io.gossip.core.message.StateSignature;
import io.gossip.member.Bytes;
import io.gossip.member.StateVersion;
import java.util.ArrayList;
import java.util.List;

/**
 * Bytes of state and back; the layout is that of wire §3. What is read is kept by every peer, and
 * shared by those of one process.
 */
final class StateCodec {
  private static final int DELETED = 1;
  private static final int EXPIRES = 2;
  private static final int ADDRESSED = 4;
  private static final int MORE = 1;
  private static final int CONFIRM = 2;

  // Bytes that one of each takes at least.
  private static final int SMALLEST_KNOWN = 4;
  private static final int SMALLEST_OWNER = 10;
  private static final int SMALLEST_ITEM = 5;
  private static final int SMALLEST_SIGNATURE = 5;

  /** Most bytes of each, those of SHA-256 and Ed25519. */
  private static final int DIGEST = 32;

  private static final int SIGNATURE = 64;

  private StateCodec() {}

  static void write(List<Known> owners, VarWriter out) {
    out.number(owners.size());
    for (Known known : owners) {
      out.text(known.owner());
      write(known.version(), out);
    }
  }

  static List<Known> known(VarReader in) throws DecodeException {
    int count = in.count(WireLimits.STATE_OWNERS, SMALLEST_KNOWN);
    List<Known> owners = new ArrayList<>(count);
    while (owners.size() < count) {
      owners.add(new Known(name(in), version(in)));
    }
    return owners;
  }

  static void write(StateDelta delta, VarWriter out) {
    out.octet((delta.more() ? MORE : 0) | (delta.confirm() ? CONFIRM : 0));
    out.number(delta.owners().size());
    for (OfOwner change : delta.owners()) {
      out.text(change.owner());
      write(change.floor(), out);
      write(change.from(), out);
      write(change.to(), out);
      out.number(change.absentMillis()).number(change.items().size());
      change.items().forEach(item -> write(item, out));
    }
    write(delta.wanted(), out);
    writeSignatures(delta.owners(), out);
  }

  /** The signatures are optional, and follow all other fields. */
  private static void writeSignatures(List<OfOwner> owners, VarWriter out) {
    long signed = owners.stream().filter(change -> !change.signature().missing()).count();
    if (signed == 0) {
      return;
    }
    out.number(signed);
    for (int i = 0; i < owners.size(); i++) {
      StateSignature by = owners.get(i).signature();
      if (!by.missing()) {
        out.number(i).block(by.change()).block(by.keys()).number(by.ending().size());
        by.ending().forEach(out::block);
        out.block(by.value());
      }
    }
  }

  private static void readSignatures(List<OfOwner> owners, VarReader in) throws DecodeException {
    int count = in.left() == 0 ? 0 : in.count(owners.size(), SMALLEST_SIGNATURE);
    for (int i = 0; i < count; i++) {
      int place = (int) in.number(owners.size() - 1L);
      Bytes change = in.block(DIGEST);
      Bytes keys = in.block(DIGEST);
      int endings = in.count(WireLimits.STATE_ITEMS, 1);
      List<Bytes> ending = new ArrayList<>(endings);
      while (ending.size() < endings) {
        ending.add(in.block(DIGEST));
      }
      StateSignature by = new StateSignature(change, keys, ending, in.block(SIGNATURE));
      owners.set(place, owners.get(place).signed(by.missing() ? StateSignature.NONE : by));
    }
  }

  static StateDelta delta(VarReader in) throws DecodeException {
    int flags = in.octet();
    int count = in.count(WireLimits.STATE_OWNERS, SMALLEST_OWNER);
    List<OfOwner> owners = new ArrayList<>(count);
    while (owners.size() < count) {
      owners.add(
          new OfOwner(
              name(in),
              version(in),
              version(in),
              version(in),
              in.number(Long.MAX_VALUE),
              items(in)));
    }
    List<Known> wanted = known(in);
    readSignatures(owners, in);
    return new StateDelta(owners, wanted, (flags & MORE) != 0, (flags & CONFIRM) != 0);
  }

  private static List<Item> items(VarReader in) throws DecodeException {
    int count = in.count(WireLimits.STATE_ITEMS, SMALLEST_ITEM);
    List<Item> items = new ArrayList<>(count);
    while (items.size() < count) {
      items.add(item(in));
    }
    return items;
  }

  private static void write(Item item, VarWriter out) {
    boolean expires = item.ttlMillis() > 0;
    boolean addressed = !item.channel().isEmpty();
    out.octet(
        (item.deleted() ? DELETED : 0) | (expires ? EXPIRES : 0) | (addressed ? ADDRESSED : 0));
    out.text(item.key());
    write(item.version(), out);
    if (expires) {
      out.number(item.ttlMillis());
    }
    if (addressed) {
      out.text(item.channel());
    }
    if (!item.deleted()) {
      out.block(item.value());
    }
  }

  private static Item item(VarReader in) throws DecodeException {
    int flags = in.octet();
    String key = Interned.text(in.text(WireLimits.STATE_KEY));
    StateVersion version = version(in);
    long ttl = (flags & EXPIRES) == 0 ? 0 : in.number(Long.MAX_VALUE);
    String channel = (flags & ADDRESSED) == 0 ? "" : Interned.text(in.text(WireLimits.STATE_KEY));
    Bytes value =
        (flags & DELETED) != 0 ? Bytes.EMPTY : Interned.bytes(in.block(WireLimits.STATE_VALUE));
    if (key.isEmpty()) {
      throw new DecodeException(DropReason.NAMELESS);
    }
    return new Item(key, value, version, ttl, channel);
  }

  private static void write(StateVersion version, VarWriter out) {
    out.number(version.generation()).number(version.counter());
  }

  private static StateVersion version(VarReader in) throws DecodeException {
    return Interned.version(new StateVersion(in.number(Long.MAX_VALUE), in.number(Long.MAX_VALUE)));
  }

  private static String name(VarReader in) throws DecodeException {
    String name = in.text(WireLimits.NAME);
    if (name.isEmpty()) {
      throw new DecodeException(DropReason.NAMELESS);
    }
    return Interned.text(name);
  }
}
