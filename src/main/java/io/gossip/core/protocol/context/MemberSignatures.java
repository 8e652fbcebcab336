package io.gossip.core.protocol.context;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Announcement.Away;
import io.gossip.core.message.Run;
import io.gossip.core.message.Signature;
import io.gossip.core.message.Signature.Sense;
import io.gossip.core.message.Signer;
import io.gossip.core.protocol.Identity;
import io.gossip.core.protocol.RejectedKey;
import io.gossip.core.protocol.table.Entry;
import io.gossip.core.protocol.table.Members;
import io.gossip.member.Bytes;
import io.gossip.member.MemberState;
import io.gossip.member.internal.Newest;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Signs this member's updates and verifies those of other members. A member is identified by its
 * configured key, or else by the first key that it was seen with. Signatures are verified only when
 * two claims conflict, so a peer in a cluster that is forming computes only its own.
 */
public final class MemberSignatures {
  /** Verifies nothing. The signatures of other members are still forwarded. */
  static final MemberSignatures OFF = new MemberSignatures(new Nobody(), Map.of());

  /** The number of verification results that are cached. */
  private static final int MAX_CHECKED = 1_024;

  /** A verification takes half a millisecond, so a flood of forgeries could use a whole core. */
  private static final int MAX_FALSE_PER_SECOND = 100;

  /**
   * A forwarded maintenance window is no longer than the signed one, apart from clock differences.
   */
  private static final long AWAY_SLACK_MILLIS = 2_000;

  private static final int MAX_REJECTED = 16;

  /** A rejected member retries, so one that has been silent for this long has given up. */
  private static final long REJECTED_MILLIS = 300_000;

  private final Map<String, RejectedKey> rejected = Newest.used(MAX_REJECTED);
  private final Signer signer;
  private final Map<String, Bytes> listed;
  private final Map<Record, Boolean> checked = Newest.added(MAX_CHECKED);
  private Signature goodbye = Signature.NONE;
  private long second;
  private int wrong;

  private record Parting(String name, Signature by) {}

  private record Word(String name, List<Bytes> what, Signature by) {}

  /** The result of checking an alive message about a known member. */
  public enum Verdict {
    /** The usual incarnation rules decide. */
    OPEN,
    /** It changes the member's description without the member's valid signature. */
    REFUSED,
    /** It is validly signed and the stored description is not, so it wins at any incarnation. */
    TRUE
  }

  /**
   * Uses the given signer for this peer's updates.
   *
   * @param listed the configured public keys by member name; no other key is accepted for these
   *     members
   */
  public MemberSignatures(Signer signer, Map<String, Bytes> listed) {
    this.signer = signer;
    this.listed = Map.copyOf(listed);
  }

  public boolean on() {
    return !signer.key().isEmpty();
  }

  /** The fields of a member's alive message: its maintenance window, signature and run. */
  public static Announcement announcement(SwimContext context, Entry entry) {
    boolean own = entry == context.self().entry();
    Announcement said = Maintenance.announcement(context, entry);
    Signature by = own ? context.signatures().own(context, entry) : entry.identity().signature();
    Announcement signed = by.missing() ? said : said.with(by);
    Run run = own ? context.self().run() : entry.run();
    return run.known() ? signed.with(run) : signed;
  }

  /** Signs this member's current description, unless it is signed already. */
  private Signature own(SwimContext context, Entry own) {
    Identity said = own.identity();
    Signature held = said.signature();
    boolean fresh = !held.missing() && held.incarnation() == own.incarnation();
    if (!on() || context.self().leaving() || (fresh && !held.parting())) {
      return held;
    }
    Signature by =
        Signature.here(
            signer,
            said.name(),
            said.address(),
            said.meta(),
            said.versions(),
            own.incarnation(),
            Math.max(0, own.awayUntil() - context.now()));
    own.identity(said.signed(by));
    return by;
  }

  /** Signs this member's leave or another's forced leave; {@link Signature#NONE} without a key. */
  public Signature parting(SwimContext context, Entry gone) {
    if (!on()) {
      return Signature.NONE;
    }
    if (gone != context.self().entry()) {
      return Signature.gone(signer, Sense.FORCED, gone.name(), gone.incarnation());
    }
    if (goodbye.missing() || goodbye.incarnation() != gone.incarnation()) {
      goodbye = Signature.gone(signer, Sense.LEFT, gone.name(), gone.incarnation());
    }
    return goodbye;
  }

  /** Signs a message of the layer above; {@link Signature#NONE} without a key. */
  public Signature word(String self, List<Bytes> what) {
    return on() ? Signature.word(signer, self, what) : Signature.NONE;
  }

  /**
   * Whether a message may come from the named member. A member without a key needs no signature,
   * but a name that is not in the member list is rejected.
   */
  public boolean said(Members members, String name, Signature by, List<Bytes> what) {
    Entry entry = on() ? members.get(name) : null;
    if (entry == null) {
      return !on();
    }
    Bytes key = key(entry);
    return key.isEmpty()
        || (by.sense() == Sense.WORD
            && by.key().equals(key)
            && signer.signed(key, by.text(name, what), by.value()));
  }

  /** Whether messages in this member's name must carry its signature. */
  public boolean needs(Members members, String name) {
    return !key(members, name).isEmpty();
  }

  /** Whether a member has signed this message of the layer above. The result is cached. */
  public boolean signed(SwimContext context, String name, List<Bytes> what, Bytes value) {
    Bytes key = context.self().is(name) ? signer.key() : key(context.members(), name);
    Signature by = new Signature(Sense.WORD, key, 0, 0, value);
    return !key.isEmpty()
        && !flooded(context.now())
        && checked(new Word(name, what, by), by, () -> by.text(name, what));
  }

  private Bytes key(Members members, String name) {
    Entry entry = on() ? members.get(name) : null;
    return entry == null ? Bytes.EMPTY : key(entry);
  }

  /**
   * The key that identifies a member; empty if it does not sign, or has left and so freed its name.
   */
  private Bytes key(Entry entry) {
    Bytes key = listed.get(entry.name());
    Signature held = entry.identity().signature();
    return key != null ? key : held.parting() ? Bytes.EMPTY : held.key();
  }

  /**
   * Whether an unknown member may be added. One with a configured key must have signed the claim.
   */
  public boolean welcomes(Alive claim, Identity said) {
    Bytes key = listed.get(claim.node());
    return key == null || (key.equals(said.signature().key()) && proven(claim, said));
  }

  /**
   * Checks an alive message about a known member.
   *
   * @param said the message's content
   * @param news whether it differs from the stored description in more than the incarnation
   */
  public Verdict of(long now, Alive claim, Identity said, Entry entry, boolean news) {
    Identity held = entry.identity();
    Bytes key = key(entry);
    if (!news || key.isEmpty()) {
      return Verdict.OPEN;
    }
    if (said.signature().missing() || flooded(now)) {
      return Verdict.REFUSED;
    }
    boolean known = said.signature().key().equals(key);
    if (known
        && said.signature().incarnation() > held.signature().incarnation()
        && proven(claim, said)) {
      return Verdict.OPEN;
    }
    // A configured key was verified with the first claim, so its entry cannot be forged.
    boolean replaces = !listed.containsKey(entry.name()) && !proven(held) && proven(claim, said);
    if (!known && !replaces && !entry.address().samePlace(claim.address())) {
      String name = entry.name();
      rejected.put(name, new RejectedKey(name, claim.address(), listed.containsKey(name), now));
    }
    return replaces ? Verdict.TRUE : Verdict.REFUSED;
  }

  /** Recent claims with another key, for members that have failed and still hold their name. */
  public List<RejectedKey> rejected(long now, Members members) {
    if (rejected.isEmpty()) {
      return List.of();
    }
    return rejected.values().stream()
        .filter(
            claim -> {
              Entry entry = members.get(claim.name());
              return entry != null
                  && entry.is(MemberState.DEAD)
                  && !entry.address().samePlace(claim.address())
                  && !key(entry).isEmpty()
                  && Math.abs(now - claim.at()) <= REJECTED_MILLIS;
            })
        .sorted(Comparator.comparing(RejectedKey::name))
        .toList();
  }

  private boolean flooded(long now) {
    if (now / 1_000 != second) {
      second = now / 1_000;
      wrong = 0;
    }
    return wrong >= MAX_FALSE_PER_SECOND;
  }

  /** Whether the member has signed this description, including the maintenance window. */
  private boolean proven(Alive claim, Identity said) {
    Away away = claim.announcement().field(Away.class);
    long left = away == null ? 0 : away.leftMillis();
    return left <= said.signature().awayMillis() + AWAY_SLACK_MILLIS && proven(said);
  }

  private boolean proven(Identity said) {
    Signature by = said.signature();
    if (by.missing() || by.sense() != Sense.HERE) {
      return false;
    }
    // The run is not signed, so changing it must not force another verification.
    return checked(
        said.withRun(Run.NONE),
        by,
        () -> by.text(said.name(), said.address(), said.meta(), said.versions()));
  }

  private boolean checked(Record word, Signature by, Supplier<byte[]> text) {
    Boolean known = checked.get(word);
    if (known == null) {
      known = signer.signed(by.key(), text.get(), by.value());
      checked.put(word, known);
      wrong += known ? 0 : 1;
    }
    return known;
  }

  /**
   * Whether a leave is authentic: the member has signed it, or a signing member has forced it. A
   * failure needs no signature, because any member may declare one.
   */
  public boolean parts(Members members, Entry entry, Signature by) {
    Bytes key = on() ? key(entry) : Bytes.EMPTY;
    if (key.isEmpty()) {
      return true;
    }
    boolean own = by.sense() == Sense.LEFT && by.key().equals(key);
    boolean forced = by.sense() == Sense.FORCED && signs(members, by.key());
    return (own || forced)
        && by.incarnation() >= entry.incarnation()
        && checked(new Parting(entry.name(), by), by, () -> by.text(entry.name()));
  }

  /**
   * Whether an accusation counts. Any member may make one, but a sender that is not a member has
   * probed nobody. Accusations against this peer always count, so that it can refute them.
   */
  public boolean hears(SwimContext context, String accuser, Entry accused) {
    return !on()
        || accused == context.self().entry()
        || key(accused).isEmpty()
        || context.members().get(accuser) != null;
  }

  /** Whether a present member has this key. */
  private boolean signs(Members members, Bytes key) {
    return members.ring().stream().anyMatch(entry -> entry.present() && key.equals(key(entry)));
  }

  /** The signer of a peer without a key. */
  private static final class Nobody implements Signer {
    @Override
    public Bytes key() {
      return Bytes.EMPTY;
    }

    @Override
    public Bytes sign(byte[] text) {
      throw new IllegalStateException("this peer has no key");
    }

    @Override
    public boolean signed(Bytes key, byte[] text, Bytes signature) {
      return false;
    }
  }
}
