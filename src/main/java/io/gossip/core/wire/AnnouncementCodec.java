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

/** Writes the value of the key {@code _g}; the layout is that of wire §3. */
final class AnnouncementCodec {
  static final String KEY = "_g";
  static final int LIST_REQUEST = 1;
  static final int LIST_PAGE = 2;
  static final int CARRIED = 3;
  static final int SPEAKER = 4;
  static final int RUN = 5;
  static final int RUN_ASKED = 6;
  static final int SEED_WAIT = 7;
  static final int DIGEST = 10;
  static final int SELF_DOUBTED = 11;
  static final int AWAY = 30;
  static final int SEEN_AT = 31;
  static final int CALL_ASKED = 32;
  static final int CALLED = 33;
  static final int QUORUM = 34;
  static final int SIGNATURE = 40;
  static final int SIGNATURE_ASKED = 41;
  static final int LINK_HELLO = 50;
  static final int REFUSAL_ASKED = 12;
  static final int REFUSAL_SEEN = 13;
  static final int REFUSED = 1;
  static final int ACCEPTED = 2;

  private AnnouncementCodec() {}

  static byte[] encode(Announcement announcement) {
    MsgpackWriter out = new MsgpackWriter(32);
    out.octet(announcement.version());
    new VarWriter(out).number(announcement.capabilities());
    for (Field field : announcement.fields()) {
      MsgpackWriter value = new MsgpackWriter(64);
      out.octet(write(field, value));
      new VarWriter(out).number(value.size());
      out.plain(value.toArray(), 0, value.size());
    }
    return out.toArray();
  }

  /** Writes a field's value and returns its type. */
  private static int write(Field field, MsgpackWriter out) {
    if (field instanceof ListRequest request) {
      new VarWriter(out).number(request.cursor());
      out.plain(new byte[request.padding()], 0, request.padding());
      return LIST_REQUEST;
    }
    if (field instanceof ListPage page) {
      VarWriter written = new VarWriter(out).text(page.run());
      written.number(page.seq()).number(page.total()).number(page.next());
      page.entries().forEach(entry -> write(entry, written));
      return LIST_PAGE;
    }
    if (field instanceof Carried carried) {
      carried.message().deliverTo(new MessageWriter(out));
      return CARRIED;
    }
    if (field instanceof Speaker) {
      return SPEAKER;
    }
    if (field instanceof Run run) {
      new VarWriter(out).number(run.id()).number(run.incarnation());
      return RUN;
    }
    if (field instanceof Run.Asked) {
      return RUN_ASKED;
    }
    if (field instanceof SeedWait wait) {
      out.octet(wait.over() ? 1 : 0);
      return SEED_WAIT;
    }
    if (field instanceof Digest digest) {
      out.fixed(digest.view(), Long.BYTES);
      if (digest.layer() != 0) {
        out.fixed(digest.layer(), Long.BYTES);
      }
      return DIGEST;
    }
    if (field instanceof SelfDoubted doubted) {
      new VarWriter(out).number(doubted.millis());
      return SELF_DOUBTED;
    }
    if (field instanceof RefusalAsked asked) {
      new VarWriter(out).text(asked.member()).number(asked.incarnation());
      return REFUSAL_ASKED;
    }
    if (field instanceof RefusalSeen seen) {
      out.octet((seen.refused() ? REFUSED : 0) + (seen.accepted() ? ACCEPTED : 0));
      return REFUSAL_SEEN;
    }
    if (field instanceof Away away) {
      new VarWriter(out).number(away.until());
      if (away.leftMillis() > 0) {
        new VarWriter(out).number(away.leftMillis());
      }
      return AWAY;
    }
    if (field instanceof SeenAt seen) {
      new VarWriter(out).block(seen.address().ip()).number(seen.address().port());
      return SEEN_AT;
    }
    if (field instanceof CallAsked asked) {
      new VarWriter(out).number(asked.port());
      return CALL_ASKED;
    }
    if (field instanceof Called called) {
      new VarWriter(out).number(called.clock());
      out.octet(called.reached() ? 1 : 0);
      return CALLED;
    }
    if (field instanceof Announcement.Quorum quorum) {
      out.octet(quorum.conflict() ? 2 : quorum.available() ? 1 : 0);
      return QUORUM;
    }
    if (field instanceof Signature signature) {
      out.octet(signature.sense().number()).plain(signature.key());
      new VarWriter(out).number(signature.incarnation()).number(signature.awayMillis());
      out.plain(signature.value());
      return SIGNATURE;
    }
    if (field instanceof SignatureAsked) {
      return SIGNATURE_ASKED;
    }
    if (field instanceof Announcement.LinkHello hello) {
      out.plain(hello.value());
      return LINK_HELLO;
    }
    UnknownField unknown = (UnknownField) field;
    out.plain(unknown.value());
    return unknown.type();
  }

  private static void write(Entry entry, VarWriter out) {
    NodeState node = entry.node();
    out.text(node.name()).block(node.address().ip()).number(node.address().port());
    out.block(node.meta()).number(node.incarnation()).octet(node.state());
    out.block(node.versions()).number(entry.ageMillis());
  }
}
