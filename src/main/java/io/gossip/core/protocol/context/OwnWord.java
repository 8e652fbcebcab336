package io.gossip.core.protocol.context;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.Announcement.Digest;
import io.gossip.core.message.Announcement.Field;
import io.gossip.core.message.Announcement.SeenAt;
import io.gossip.core.message.Announcement.SelfDoubted;
import io.gossip.core.message.Announcement.SignatureAsked;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Run;
import io.gossip.core.message.SeedWait;
import io.gossip.core.message.Source;
import io.gossip.core.protocol.table.Entry;
import io.gossip.core.protocol.table.ViewDigest;
import io.gossip.member.MemberAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * What this peer tells of itself with pings and acks to its like. A stranger is told no more than
 * that we are one of ours.
 */
public final class OwnWord {
  /** A peer that reaches no other for this long is suspected, and its refutation names its run. */
  private static final long NEW_RUN_MILLIS = 30_000;

  private OwnWord() {}

  /** Where the answer to a ping shall go: one of ours need not be told (wire §3). */
  public static Source source(SwimContext core, Entry target) {
    return target != null && target.announced()
        ? Source.NONE
        : new Source(core.self().address(), core.self().name);
  }

  public static Announcement withAck(SwimContext core, long now, Ping ping, MemberAddress from) {
    if (!ping.announcement().announced()) {
      return Announcement.PLAIN;
    }
    List<Field> fields = new ArrayList<>(2);
    if (core.config().detection().digests()) {
      fields.add(digest(core));
    }
    doubt(core, now, fields);
    if (core.members().at(from) == null) {
      // Nothing in the usual case, when its sender is seen where it says that it is.
      fields.add(new SeenAt(from));
    }
    return announcement(fields);
  }

  public static Announcement withPing(SwimContext core, long now, Entry target) {
    List<Field> fields = new ArrayList<>(1);
    if (target.announced()) {
      doubt(core, now, fields);
      if (core.signatures().on() && target.identity().signature().missing()) {
        fields.add(new SignatureAsked());
      }
      exchangeRuns(core, now, target, fields);
      if (!core.self().waitOver()) {
        fields.add(new SeedWait(false));
      }
    }
    return announcement(fields);
  }

  /** The fields of a ping to a member whose claim was forwarded without a run. */
  static Announcement withGreeting(SwimContext core, Entry target) {
    List<Field> fields = new ArrayList<>(2);
    exchangeRuns(core, core.now(), target, fields);
    return announcement(fields);
  }

  /** Whether this peer takes part in the exchange of runs, and does not know that of a member. */
  static boolean lacksRun(SwimContext core, Entry member) {
    return !member.run().known() && core.self().run().known();
  }

  /**
   * A new run names itself in its pings. Without a store it may repeat the incarnation of the
   * previous run, and then neither gossip nor a digest shows a difference.
   */
  private static void exchangeRuns(SwimContext core, long now, Entry target, List<Field> fields) {
    if (lacksRun(core, target)) {
      fields.add(core.self().run());
      fields.add(new Run.Asked());
    } else if (core.self().youngerThan(now, NEW_RUN_MILLIS) && core.self().run().known()) {
      fields.add(core.self().run());
    }
  }

  /** Takes to heart what a member told of itself. */
  public static void heard(SwimContext core, long now, String member, Announcement announcement) {
    SelfDoubted doubted = announcement.field(SelfDoubted.class);
    if (doubted != null) {
      core.health().graceRequested(now, member, doubted.millis());
    }
  }

  private static void doubt(SwimContext core, long now, List<Field> fields) {
    long millis = core.health().doubtMillis(now);
    if (millis > 0) {
      fields.add(new SelfDoubted(millis));
    }
  }

  private static Announcement announcement(List<Field> fields) {
    return fields.isEmpty() ? Announcement.PLAIN : Announcement.of(fields.toArray(new Field[0]));
  }

  /** What we hold, as we tell others. */
  public static Digest digest(SwimContext core) {
    ViewDigest digest = core.members().digest();
    long beside = core.layer().beside();
    return new Digest(digest.view(), digest.layer() + beside);
  }
}
