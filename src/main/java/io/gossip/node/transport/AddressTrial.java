package io.gossip.node.transport;

import io.gossip.member.MemberAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether any member reaches the advertised address. Each witness is asked to ping both
 * that address and the one from which this host reaches the witness. Only the difference counts, so
 * a slow, lossy or absent witness cannot move a peer. It has no clock or socket of its own.
 */
@NullMarked
final class AddressTrial {
  /** The time between two calls of {@link #tick}. */
  static final long TICK_MILLIS = 100;

  /** With equal loss on both paths, one in a thousand trials gets this far without a reason. */
  private static final int ENOUGH_PINGS = 10;

  /** On a network that works, the first ping of the advertised address arrives before this one. */
  private static final int SUSPICIOUS_PINGS = 2;

  /** A witness that has not responded is asked only in every fifth tick. */
  private static final int SILENT_PAUSE = 5;

  /** After so many ticks without a ping, no join waits for this trial any longer. */
  private static final int HOLD_TICKS = 5;

  private static final int PATIENCE_TICKS = 20;

  /** The limit on the time until a witness responds, and on the time after that. */
  private static final int MAX_TICKS = 50;

  private static final int MAX_WITNESSES = 8;

  /** The members of a witness's cluster that are asked too. */
  private static final int MAX_MEMBERS = 3;

  /** The requests of a trial. */
  interface Network {
    /** Asks a member to ping an address. {@link #pinged} reports a ping that arrives. */
    void requestPing(MemberAddress member, MemberAddress target);

    /** Fetches the addresses of a member's cluster. Reports nothing if that fails. */
    void list(MemberAddress member, Consumer<List<MemberAddress>> listed);

    /** Asks a member to connect to the advertised address, and reports whether it could. */
    void requestConnection(MemberAddress member, Consumer<Boolean> reached);
  }

  enum State {
    /** A witness may be responding, so joins wait for the result. */
    HOLDING,
    /** No witness has responded yet. */
    WAITING,
    REACHED,
    /** No member has reached the advertised address, but one has reached {@link #alternative}. */
    UNREACHED,
    UNDECIDED
  }

  private static final class Witness {
    final MemberAddress source;
    int pings;

    Witness(MemberAddress source) {
      this.source = source;
    }
  }

  private final MemberAddress advertised;
  private final Network network;
  private final Map<MemberAddress, Witness> witnesses = new LinkedHashMap<>();
  private final List<MemberAddress> members = new ArrayList<>();

  /** The witness whose cluster is being asked. */
  private @Nullable Witness leading;

  /** The connections that have been requested and have not ended; -1 before the list arrives. */
  private int connecting = -1;

  private int ticks;
  private int listedAt;
  private int endsAt = MAX_TICKS;

  /** The tick in which a witness was last added or heard. */
  private int heardAt;

  private boolean reached;

  AddressTrial(MemberAddress advertised, Network network) {
    this.advertised = advertised;
    this.network = network;
  }

  /** Adds a member or seed that this host reaches from another address than the advertised one. */
  void add(MemberAddress witness, MemberAddress source) {
    if (leading != null) {
      return;
    }
    if (witnesses.size() >= MAX_WITNESSES) {
      // Stale seeds must not keep a running one out.
      witnesses.remove(witnesses.keySet().iterator().next());
    }
    witnesses.putIfAbsent(witness, new Witness(source));
    heardAt = ticks;
    ask(witness, source);
  }

  private void ask(MemberAddress witness, MemberAddress source) {
    network.requestPing(witness, advertised);
    network.requestPing(witness, source);
  }

  void tick() {
    ticks++;
    witnesses.forEach(
        (address, witness) -> {
          if (witness.pings > 0 || ticks % SILENT_PAUSE == 0) {
            ask(address, witness.source);
          }
        });
    members.forEach(member -> network.requestPing(member, advertised));
  }

  /** A ping that this member was asked for has arrived at the target. */
  void pinged(MemberAddress member, MemberAddress target) {
    Witness witness = witnesses.get(member);
    if (target.equals(advertised)) {
      reached = true;
    } else if (witness != null) {
      heardAt = ticks;
      if (++witness.pings >= SUSPICIOUS_PINGS && leading == null) {
        leading = witness;
        endsAt = ticks + MAX_TICKS;
        network.list(member, listed -> askCluster(member, listed));
      }
    }
  }

  /**
   * A cluster keeps its addresses if only a seed behind a VPN misses this one, or if its network
   * carries only TCP.
   */
  private void askCluster(MemberAddress witness, List<MemberAddress> listed) {
    listedAt = ticks;
    // Virtual machines can all have the same address, at which this peer would reach itself.
    listed.stream()
        .filter(each -> !each.folded().ip().equals(advertised.folded().ip()))
        .filter(each -> !witnesses.containsKey(each))
        .limit(MAX_MEMBERS)
        .forEach(members::add);
    List<MemberAddress> asked = new ArrayList<>(members);
    asked.add(witness);
    connecting = asked.size();
    for (MemberAddress member : asked) {
      network.requestConnection(
          member,
          connected -> {
            connecting--;
            reached |= connected;
          });
    }
  }

  State state() {
    if (reached) {
      return State.REACHED;
    }
    if (leading != null
        && leading.pings >= ENOUGH_PINGS
        && connecting == 0
        && ticks - listedAt >= SILENT_PAUSE) {
      return State.UNREACHED;
    }
    if (ticks - heardAt >= PATIENCE_TICKS || ticks >= endsAt) {
      return State.UNDECIDED;
    }
    return leading != null || ticks - heardAt < HOLD_TICKS ? State.HOLDING : State.WAITING;
  }

  /** The address at which a witness has reached this peer instead. */
  Optional<MemberAddress> alternative() {
    return Optional.ofNullable(leading).map(witness -> witness.source);
  }
}
