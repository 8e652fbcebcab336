package io.gossip.storage.store;

import io.gossip.bus.internal.AuditEntry;
import io.gossip.bus.internal.Disagreement;
import io.gossip.bus.internal.FailureEvents;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberState;
import io.gossip.member.StateEntry;
import io.gossip.monitoring.health.history.HistoryNote;
import io.gossip.monitoring.health.history.HistoryStart;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Keeps things as long as the process lives: the store of those who want none or have no disk. */
public final class MemoryStore implements PeerStore {
  private static final Comparator<StateEntry> BY_OWNER_AND_KEY =
      Comparator.comparing(StateEntry::peer).thenComparing(StateEntry::key);

  private final Map<String, Member> peers = new TreeMap<>();
  private final Map<List<String>, StateEntry> state = new HashMap<>();
  private final Deque<MemberEvent> events = new ArrayDeque<>();
  private final Baseline baseline = new Baseline();
  private final Deque<AuditEntry> audit = new ArrayDeque<>();
  private final Map<List<Object>, Disagreement> disagreements = new LinkedHashMap<>();
  private final Set<HistoryNote> notes = new LinkedHashSet<>();
  private final int maxEvents;
  private Optional<Identity> identity;

  /** Starts from what could be read of a store that cannot be written. */
  public MemoryStore(Optional<Identity> identity, Collection<Member> peers, int maxEvents) {
    this.identity = identity;
    this.maxEvents = maxEvents;
    peers.forEach(peer -> this.peers.put(peer.name(), peer));
  }

  @Override
  public Future<Optional<Identity>> identity() {
    return Future.succeededFuture(identity);
  }

  @Override
  public Future<List<Member>> peers() {
    return Future.succeededFuture(List.copyOf(peers.values()));
  }

  @Override
  public Future<Optional<Member>> peer(String name) {
    return Future.succeededFuture(Optional.ofNullable(peers.get(name)));
  }

  @Override
  public Future<List<MemberEvent>> history(int limit) {
    return Future.succeededFuture(
        events.stream().skip(Math.max(0, events.size() - limit)).toList());
  }

  @Override
  public Future<List<MemberEvent>> history(String name, long until, int limit) {
    List<MemberEvent> all =
        events.stream()
            .filter(event -> event.member().name().equals(name) && event.at() <= until)
            .toList();
    return Future.succeededFuture(all.subList(Math.max(0, all.size() - limit), all.size()));
  }

  @Override
  public Future<List<MemberEvent>> between(long from, long until, int limit) {
    List<MemberEvent> all =
        events.stream().filter(event -> event.at() > from && event.at() <= until).toList();
    return Future.succeededFuture(all.subList(Math.max(0, all.size() - limit), all.size()));
  }

  @Override
  public Future<List<StateEntry>> state() {
    return Future.succeededFuture(state.values().stream().sorted(BY_OWNER_AND_KEY).toList());
  }

  @Override
  public Future<List<MemberEvent>> lastOfEach(long until) {
    Map<String, MemberEvent> last = new LinkedHashMap<>();
    if (until >= baseline.end() || events.stream().anyMatch(event -> until >= event.at() - 1)) {
      baseline.events().forEach(event -> last.put(event.member().name(), event));
    }
    for (MemberEvent event : events) {
      if (event.at() <= until) {
        last.remove(event.member().name());
        last.put(event.member().name(), event);
      }
    }
    return Future.succeededFuture(List.copyOf(last.values()));
  }

  @Override
  public Future<Void> write(Batch batch) {
    batch.identity().ifPresent(this::raise);
    for (PeerRow row : batch.peers()) {
      if (row.forgotten()) {
        peers.remove(row.member().name());
      } else {
        peers.put(row.member().name(), row.member());
      }
    }
    batch.events().forEach(this::append);
    notes.addAll(batch.notes());
    keepNewestNotes(maxEvents);
    for (StateEntry entry : batch.state()) {
      if (entry.gone()) {
        state.remove(List.of(entry.peer(), entry.key()));
      } else {
        state.put(List.of(entry.peer(), entry.key()), entry);
      }
    }
    for (Disagreement each : batch.disagreements()) {
      disagreements.put(List.of(each.name(), each.since()), each);
    }
    return Future.succeededFuture();
  }

  @Override
  public Future<List<MemberEvent>> failures(long from, long until, int limit) {
    return between(from, until, Integer.MAX_VALUE).map(all -> FailureEvents.select(all, limit));
  }

  @Override
  public Future<List<MemberEvent>> failures(String name, long until, int limit) {
    return history(name, until, Integer.MAX_VALUE).map(all -> FailureEvents.select(all, limit));
  }

  @Override
  public Future<HistoryStart> start() {
    MemberEvent first = events.peekFirst();
    long kept = first == null ? Long.MAX_VALUE : first.at();
    if (!baseline.events().isEmpty()) {
      return Future.succeededFuture(new HistoryStart(Math.min(baseline.end(), kept)));
    }
    // A file of an early release has no baseline, so only the first number shows the gap.
    return Future.succeededFuture(new HistoryStart(first != null && first.seq() > 1 ? kept : 0));
  }

  @Override
  public Future<List<HistoryNote>> notesWithoutUserEvents(long from, long until, int limit) {
    return notes(note -> !note.type().equals(HistoryNote.USER_EVENT), from, until, limit);
  }

  @Override
  public Future<List<HistoryNote>> notes(long from, long until, int limit) {
    return notes(note -> true, from, until, limit);
  }

  private Future<List<HistoryNote>> notes(
      Predicate<HistoryNote> wanted, long from, long until, int limit) {
    List<HistoryNote> all =
        notes.stream()
            .filter(note -> note.at() > from && note.at() <= until && wanted.test(note))
            .sorted(Comparator.comparingLong(HistoryNote::at))
            .toList();
    return Future.succeededFuture(all.subList(Math.max(0, all.size() - limit), all.size()));
  }

  @Override
  public Future<List<Disagreement>> disagreements(long from, long until, int limit) {
    List<Disagreement> all =
        disagreements.values().stream()
            .filter(each -> each.until() > from && each.since() <= until)
            .sorted(Comparator.comparing(Disagreement::since).thenComparing(Disagreement::name))
            .toList();
    return Future.succeededFuture(all.subList(Math.max(0, all.size() - limit), all.size()));
  }

  @Override
  public Future<Void> keep(List<AuditEntry> entries) {
    audit.addAll(entries);
    trim(true, MAX_REFUSED);
    return Future.succeededFuture();
  }

  private void keepNewestNotes(int most) {
    for (Iterator<?> oldest = notes.iterator(); notes.size() > most; ) {
      oldest.next();
      oldest.remove();
    }
  }

  private void forgetPeers() {
    if (peers.size() > MAX_PEERS) {
      peers.values().stream()
          .sorted(Comparator.comparing(Member::since).reversed())
          .skip(MAX_PEERS)
          .filter(member -> !member.state().present())
          .toList()
          .forEach(member -> peers.remove(member.name()));
    }
  }

  /** Forgets the oldest of those that were refused, or of all others. */
  private void trim(boolean refused, int most) {
    long tooMany = audit.stream().filter(entry -> refused(entry) == refused).count() - most;
    for (Iterator<AuditEntry> each = audit.iterator(); tooMany > 0 && each.hasNext(); ) {
      if (refused(each.next()) == refused) {
        each.remove();
        tooMany--;
      }
    }
  }

  private static boolean refused(AuditEntry entry) {
    return entry.outcome().equals(AuditEntry.REFUSED);
  }

  @Override
  public Future<List<AuditEntry>> audit(long from, long until, int limit) {
    List<AuditEntry> all =
        audit.stream().filter(entry -> entry.at() > from && entry.at() <= until).toList();
    return Future.succeededFuture(all.subList(Math.max(0, all.size() - limit), all.size()));
  }

  /** Who did what. */
  public List<AuditEntry> audit() {
    return List.copyOf(audit);
  }

  /** Everything else as one batch. */
  public Future<Batch> all() {
    List<PeerRow> rows =
        peers.values().stream()
            .map(member -> new PeerRow(member, member.since(), seen(member), false))
            .toList();
    return Future.succeededFuture(
        new Batch(
            identity,
            rows,
            Stream.concat(baseline.events().stream(), events.stream()).toList(),
            List.copyOf(state.values()),
            List.copyOf(disagreements.values()),
            List.copyOf(notes)));
  }

  private static long seen(Member member) {
    return member.state() == MemberState.DEAD ? 0 : member.since();
  }

  @Override
  public Future<Void> prune(long before, int most) {
    events.stream().filter(event -> event.at() < before).forEach(baseline::add);
    events.removeIf(event -> event.at() < before);
    state.values().removeIf(entry -> entry.expiresAt().orElse(before) < before);
    while (events.size() > most) {
      baseline.add(events.remove());
    }
    trimBaseline(most);
    disagreements.values().removeIf(each -> each.until() < before);
    for (Iterator<?> oldest = disagreements.values().iterator(); disagreements.size() > most; ) {
      oldest.next();
      oldest.remove();
    }
    notes.removeIf(note -> note.at() < before);
    keepNewestNotes(most);
    audit.removeIf(entry -> entry.at() < before);
    forgetPeers();
    trim(false, most);
    trim(true, Math.min(MAX_REFUSED, most));
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> close(long now) {
    return Future.succeededFuture();
  }

  private void raise(Identity next) {
    long reserved = Math.max(next.reserved(), identity.map(Identity::reserved).orElse(0L));
    String key =
        identity
            .filter(known -> known.name().equals(next.name()))
            .map(Identity::signingKey)
            .orElse("");
    identity =
        Optional.of(
            new Identity(next.name(), reserved, key, next.setup()).keeping(next.signingKey()));
  }

  private void append(MemberEvent event) {
    events.add(event);
    if (events.size() > maxEvents) {
      MemberEvent oldest = events.remove();
      if (maxEvents > 0) {
        baseline.add(oldest);
      }
    }
  }

  private void trimBaseline(int most) {
    if (most == 0) {
      baseline.clear();
    }
    Set<String> known = new HashSet<>(peers.keySet());
    events.forEach(event -> known.add(event.member().name()));
    baseline.trim(known::contains);
  }
}
