package io.gossip.web.api;

import io.gossip.monitoring.health.history.HistoryNote;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The history notes since this server started. Confined to one event loop. */
public final class RecentNotes {
  private final Deque<HistoryNote> notes = new ArrayDeque<>();
  private final Map<String, HistoryNote> latest = new HashMap<>();

  public void add(HistoryNote note) {
    if (note.type().equals(HistoryNote.SINGLETON_OVERLAP) && notes.contains(note)) {
      return;
    }
    if (notes.size() == HistoryNote.MAX_LISTED) {
      // A busy application must not displace partitions and findings with its own events.
      notes.remove(
          notes.stream()
              .filter(old -> old.type().equals(HistoryNote.USER_EVENT))
              .findFirst()
              .orElse(notes.getFirst()));
    }
    notes.addLast(note);
    // The type of a finding can contain a service name, of which there is no bounded set.
    if (!note.type().startsWith(HistoryNote.FINDING)) {
      latest.put(note.type(), note);
    }
  }

  /** The notes after {@code from} and up to {@code until}, oldest first. */
  List<HistoryNote> between(long from, long until) {
    return notes.stream()
        .filter(note -> note.at() > from && note.at() <= until)
        .sorted(Comparator.comparingLong(HistoryNote::at))
        .toList();
  }

  /** The latest note of each type, except findings. */
  List<HistoryNote> latest() {
    return List.copyOf(latest.values());
  }
}
