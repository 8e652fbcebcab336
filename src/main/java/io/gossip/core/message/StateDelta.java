package io.gossip.core.message;

import io.gossip.member.Bytes;
import io.gossip.member.StateVersion;
import java.util.List;

/**
 * Changes of state (kind 12): one as a rumour by UDP, or those that somebody lacks over TCP.
 *
 * @param wanted owners of whom the sender knows less than the receiver, and up to where
 * @param more whether the sender had more to give than one message takes
 * @param confirm whether the owner wants to know who holds its change: whoever gets it tells the
 *     owner, with a {@link StateDigest}, up to which version it holds the owner's state
 */
public record StateDelta(
    List<OfOwner> owners, List<StateDigest.Known> wanted, boolean more, boolean confirm)
    implements StateMessage {
  public StateDelta {
    owners = List.copyOf(owners);
    wanted = List.copyOf(wanted);
  }

  /** What nobody has to confirm. */
  public StateDelta(List<OfOwner> owners, List<StateDigest.Known> wanted, boolean more) {
    this(owners, wanted, more, false);
  }

  /** A change alone. */
  public static StateDelta of(OfOwner change) {
    return of(change, false);
  }

  /** A change alone that is to be confirmed, or not. */
  public static StateDelta of(OfOwner change, boolean confirm) {
    return new StateDelta(List.of(change), List.of(), false, confirm);
  }

  @Override
  public boolean answered() {
    return false;
  }

  /**
   * All that is new of one owner after one version and up to another: what was written between the
   * two and is not named is gone.
   *
   * @param floor whoever knows less than this needs everything from the start, as deletes up to
   *     here are forgotten
   * @param absentMillis for how long the owner has been away; 0 if it is there
   * @param signature the owner's; {@link StateSignature#NONE} if it signs nothing
   */
  public record OfOwner(
      String owner,
      StateVersion floor,
      StateVersion from,
      StateVersion to,
      long absentMillis,
      List<Item> items,
      StateSignature signature) {
    public OfOwner {
      items = List.copyOf(items);
    }

    /** What nobody has signed. */
    public OfOwner(
        String owner,
        StateVersion floor,
        StateVersion from,
        StateVersion to,
        long absentMillis,
        List<Item> items) {
      this(owner, floor, from, to, absentMillis, items, StateSignature.NONE);
    }

    /** The same with other keys. */
    public OfOwner with(List<Item> keys) {
      return new OfOwner(owner, floor, from, to, absentMillis, keys, signature);
    }

    /** The same with a signature. */
    public OfOwner signed(StateSignature by) {
      return new OfOwner(owner, floor, from, to, absentMillis, items, by);
    }
  }

  /**
   * One key.
   *
   * @param value empty if the key was deleted
   * @param ttlMillis that it lives on from now; 0 for ever
   * @param channel empty for everybody
   */
  public record Item(
      String key, Bytes value, StateVersion version, long ttlMillis, String channel) {
    public boolean deleted() {
      return value.isEmpty();
    }

    /** The same where its time is over. */
    public Item gone() {
      return new Item(key, Bytes.EMPTY, version, 0, channel);
    }
  }
}
