package io.gossip.core.protocol.table;

import io.gossip.core.protocol.Identity;
import io.gossip.core.protocol.MemberRecord;
import io.gossip.core.protocol.table.Entry.Mark;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The table of all names: those in the probe order, and those that are gone. The gone are kept so
 * that an old claim cannot bring them back, long after memberlist would have forgotten them.
 */
public final class Members {
  private static final int FIRST_BITS = 12;

  private final NameTable byName;
  private final AddressTable byAddress = new AddressTable();
  private final ArrayList<Entry> ring = new ArrayList<>();
  private final Deck hearers;
  private final LinkedHashMap<String, Entry> gone = new LinkedHashMap<>();
  private final ViewDigest digest = new ViewDigest();
  private final NameOrder order = new NameOrder();
  private final int[] counts = new int[MemberState.values().length];
  private final RandomGenerator random;
  private final int max;
  private int strangers;
  private boolean layered;
  private long changes;

  public Members(RandomGenerator random, int max) {
    this.random = random;
    this.max = max;
    this.byName = new NameTable(random.nextLong());
    this.hearers = new Deck(random);
  }

  public Entry get(String name) {
    return byName.get(name);
  }

  /** All rows, the gone included. */
  public Stream<Entry> all() {
    return Stream.concat(ring.stream(), gone.values().stream());
  }

  /** All rows that users see. */
  public Stream<Entry> shown() {
    return all().filter(Entry::shown);
  }

  public Collection<Entry> gone() {
    return gone.values();
  }

  /** The present member at this address; {@code null} if there is none. */
  public Entry at(MemberAddress address) {
    return byAddress.present(address);
  }

  /** Takes over what a member says of itself, and at which incarnation. */
  public void claimed(Entry entry, long incarnation, Identity said) {
    digest.without(entry);
    entry.incarnation(incarnation);
    if (said.address().equals(entry.address())) {
      entry.identity(said);
    } else {
      byAddress.remove(entry);
      entry.identity(said);
      byAddress.add(entry);
    }
    digest.note(entry);
  }

  /** Takes over a claim that says no more of a member than its incarnation. */
  public void claimed(Entry entry, long incarnation) {
    claimed(entry, incarnation, entry.identity());
  }

  /**
   * All present members behind a name, upwards and around, up to another; neither of the two is
   * among them.
   */
  public List<Entry> between(String from, String until) {
    return order.between(from, until);
  }

  /** The present member that is so many places after a present one, in the order of names. */
  public Entry successor(String name, int distance) {
    return order.successor(name, distance);
  }

  /** Those of these rumours that say of a member nothing but what is held already. */
  public Set<Integer> held(List<Integer> rumours) {
    Set<Integer> held = new HashSet<>();
    if (!rumours.isEmpty()) {
      int[] asked = rumours.stream().mapToInt(Integer::intValue).sorted().toArray();
      // Of many members only few have to be looked up: numbers are spread evenly.
      BitSet first = new BitSet(1 << FIRST_BITS);
      for (int id : asked) {
        first.set(id >>> Integer.SIZE - FIRST_BITS);
      }
      for (Entry entry : ring) {
        int id = RumourId.alive(entry.name(), entry.incarnation(), entry.address(), entry.meta());
        boolean maybe = first.get(id >>> Integer.SIZE - FIRST_BITS);
        if (maybe && entry.present() && Arrays.binarySearch(asked, id) >= 0) {
          held.add(id);
        }
      }
    }
    return held;
  }

  /** The probe order: all but the gone. */
  public List<Entry> ring() {
    return ring;
  }

  /** Whose turn it is to hear rumours. */
  public Deck hearers() {
    return hearers;
  }

  /** Number of known members that all formulas use. */
  public int known() {
    return ring.size();
  }

  /** Number of all rows, the gone included. */
  public int size() {
    return byName.size();
  }

  public boolean full() {
    return size() >= max;
  }

  /** The row that has been gone for longest, or {@code null}. */
  public Entry longestGone() {
    return gone.isEmpty() ? null : gone.values().iterator().next();
  }

  /** A new row in the probe order, dead and not shown yet. */
  public Entry create(Identity identity) {
    Entry entry = row(identity);
    byName.add(entry);
    byAddress.add(entry);
    enter(entry);
    return entry;
  }

  private Entry row(Identity identity) {
    return layered ? new LayeredEntry(identity) : new Entry(identity);
  }

  /** From now on rows have room for what a layer above keeps with them. */
  public void layered() {
    layered = true;
  }

  /** A row that is gone from the start: a tombstone of an earlier run. */
  public void createGone(MemberRecord record) {
    Entry entry =
        row(new Identity(record.name(), record.address(), record.meta(), record.versions()));
    entry.incarnation(record.incarnation());
    entry.state(record.state());
    entry.since(record.since());
    byName.add(entry);
    byAddress.add(entry);
    gone.put(entry.name(), entry);
    show(entry, true);
  }

  /** Puts a row at a random place of the probe order. */
  public void enter(Entry entry) {
    if (entry.known()) {
      return;
    }
    gone.remove(entry.name());
    entry.mark(Mark.KNOWN, true);
    ring.add(entry);
    swap(random.nextInt(ring.size()), ring.size() - 1);
    hearers.add(entry);
    strangers += entry.ours() ? 0 : 1;
  }

  /** Takes rows out of the probe order, but not out of memory. */
  public void dropIf(Predicate<Entry> done) {
    ring.removeIf(
        entry -> {
          boolean out = done.test(entry);
          if (out) {
            entry.mark(Mark.KNOWN, false);
            strangers -= entry.ours() ? 0 : 1;
            changes++;
            gone.put(entry.name(), entry);
          }
          return out;
        });
  }

  /** Forgets a row that is gone. */
  public void forget(Entry entry) {
    show(entry, false);
    gone.remove(entry.name());
    byName.remove(entry.name());
    byAddress.remove(entry);
  }

  public void shuffle() {
    ring.trimToSize();
    for (int i = ring.size() - 1; i > 0; i--) {
      swap(i, random.nextInt(i + 1));
    }
  }

  /** Makes room at once for so many rows. */
  public void expect(int size) {
    byName.expect(size);
    byAddress.expect(size);
    ring.ensureCapacity(size);
    hearers.expect(size);
  }

  /** Up to {@code count} different members at random that fit; few are missed at most. */
  public List<Entry> pick(int count, Predicate<Entry> fits) {
    List<Entry> picked = new ArrayList<>(count);
    int n = ring.size();
    for (int tries = 0; tries < 3 * n && picked.size() < count; tries++) {
      Entry entry = ring.get(random.nextInt(n));
      if (!picked.contains(entry) && fits.test(entry)) {
        picked.add(entry);
      }
    }
    return picked;
  }

  /**
   * Like {@link #pick}, but empty only if no member fits. Random draws miss a sole candidate up to
   * once in twenty times, which only a caller that draws again later can afford.
   */
  public List<Entry> pickAtLeastOne(int count, Predicate<Entry> fits) {
    List<Entry> picked = pick(count, fits);
    return picked.isEmpty() ? ring.stream().filter(fits).limit(count).toList() : picked;
  }

  /** Changes a row's state, after all else of it; the time of the change is kept if it is none. */
  public void become(Entry entry, MemberState state, long now) {
    if (!entry.is(state)) {
      if (!state.present()) {
        order.remove();
      } else if (!entry.present()) {
        order.add(entry);
      }
      digest.without(entry);
      count(entry, -1);
      entry.state(state);
      entry.since(now);
      count(entry, 1);
    }
    digest.note(entry);
  }

  public ViewDigest digest() {
    return digest;
  }

  public void leaving(Entry entry, boolean leaving) {
    mark(entry, Mark.LEAVING, leaving);
  }

  /** Shows a row to users, or hides it again. */
  public void show(Entry entry, boolean shown) {
    mark(entry, Mark.SHOWN, shown);
  }

  /** A member has told us directly that it is one of ours, or that it is none. */
  public void announced(Entry entry, boolean announced) {
    belongs(entry, Mark.ANNOUNCED, announced);
    if (!announced) {
      belongs(entry, Mark.SAID_OURS, false);
    }
  }

  /** Others say of a member that it is one of ours. */
  public void saidOurs(Entry entry) {
    belongs(entry, Mark.SAID_OURS, true);
  }

  private void belongs(Entry entry, Mark mark, boolean on) {
    boolean before = entry.ours();
    entry.mark(mark, on);
    if (entry.known() && entry.ours() != before) {
      strangers += before ? 1 : -1;
    }
  }

  /** Whether anybody in the probe order, this peer included, is not one of ours. */
  public boolean strangers() {
    return strangers > 0;
  }

  private void mark(Entry entry, Mark mark, boolean on) {
    count(entry, -1);
    entry.mark(mark, on);
    count(entry, 1);
  }

  /** Number of shown members in a state. */
  public int count(MemberState state) {
    return counts[state.ordinal()];
  }

  /** Number of shown members that are alive, suspect or leaving, this one included. */
  public int present() {
    return count(MemberState.ALIVE) + count(MemberState.SUSPECT) + count(MemberState.LEAVING);
  }

  /** The same without one of them, if it is present. */
  public int othersThan(Entry one) {
    return present() - (one.present() ? 1 : 0);
  }

  /** Grows whenever a row changes its state, is shown or hidden, or leaves the probe order. */
  public long changes() {
    return changes;
  }

  private void count(Entry entry, int change) {
    changes++;
    if (entry.shown()) {
      counts[entry.visible().ordinal()] += change;
    }
  }

  private void swap(int a, int b) {
    Entry first = ring.get(a);
    ring.set(a, ring.get(b));
    ring.set(b, first);
  }

  /** Picks up to {@code count} random alive members other than {@code except}. */
  public List<Entry> pickAlive(int count, Entry except) {
    return pick(count, entry -> entry.is(MemberState.ALIVE) && entry != except);
  }
}
