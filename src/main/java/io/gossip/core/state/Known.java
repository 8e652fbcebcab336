package io.gossip.core.state;

import io.gossip.core.message.StateSignature;
import io.gossip.member.StateVersion;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Up to where one owner's state is known without a gap, and what is known beyond. Rumours overtake
 * each other, so that gaps are common and short-lived.
 */
final class Known {
  /** Pieces beyond a gap that are kept; what does not fit comes with the next repair. */
  private static final int MAX_PIECES = 64;

  private record Piece(StateVersion from, StateVersion to, StateSignature signature) {}

  private static final List<Piece> NONE = List.of();

  private List<Piece> beyond = NONE;
  private StateVersion complete = StateVersion.ZERO;
  private StateVersion floor = StateVersion.ZERO;
  private StateSignature signature = StateSignature.NONE;

  StateVersion complete() {
    return complete;
  }

  /** The owner's, of its state up to {@link #complete}. */
  StateSignature signature() {
    return signature;
  }

  void signature(StateSignature by) {
    signature = by;
  }

  /** Whoever knows less than this needs everything from the start. */
  StateVersion floor() {
    return floor;
  }

  /** What was deleted up to here is forgotten, also where a piece beyond a gap told of it. */
  void raiseFloor(StateVersion to) {
    floor = floor.max(to);
    if (!beyond.isEmpty()) {
      beyond.removeIf(piece -> to.after(piece.from()) && !to.after(piece.to()));
    }
  }

  /** The owner itself knows all that it has written. */
  void advance(StateVersion to) {
    reach(to, StateSignature.NONE);
  }

  private void reach(StateVersion to, StateSignature by) {
    if (to.after(complete)) {
      complete = to;
      signature = by;
    }
  }

  /** Nothing is known any more. */
  void forget() {
    beyond = NONE;
    complete = StateVersion.ZERO;
    floor = StateVersion.ZERO;
    signature = StateSignature.NONE;
  }

  /** Everything after {@code from} up to {@code to} is known now. */
  void add(StateVersion from, StateVersion to, StateVersion atFloor, StateSignature by) {
    boolean fromStart = from.equals(StateVersion.ZERO);
    if (!fromStart && atFloor.after(complete)) {
      return; // deletes between are forgotten: only everything from the start helps
    }
    floor = floor.max(atFloor);
    if (from.after(complete)) {
      keep(new Piece(from, to, by));
      return;
    }
    reach(to, by);
    while (join()) {
      // another piece may follow the one that was joined
    }
    if (beyond.isEmpty()) {
      beyond = NONE;
    }
  }

  private void keep(Piece piece) {
    if (beyond.isEmpty()) {
      beyond = new ArrayList<>();
    } else if (beyond.size() == MAX_PIECES) {
      beyond.remove(0);
    }
    beyond.add(piece);
  }

  private boolean join() {
    for (Iterator<Piece> pieces = beyond.iterator(); pieces.hasNext(); ) {
      Piece piece = pieces.next();
      if (!piece.from().after(complete)) {
        reach(piece.to(), piece.signature());
        pieces.remove();
        return true;
      }
    }
    return false;
  }
}
