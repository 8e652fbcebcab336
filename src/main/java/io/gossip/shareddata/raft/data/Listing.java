package io.gossip.shareddata.raft.data;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Paging;
import io.gossip.shareddata.raft.model.Outcome;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/** Reads a map page by page. */
public final class Listing {
  private static final int PAGE_BYTES = 256 * 1024;
  private static final int ENTRY_OVERHEAD = 32;

  private Listing() {}

  /** The request for the first page. A page holds keys and values in turn. */
  public static Operation first(String map, boolean withValues) {
    return Operation.entries(map, withValues ? Paging.ENTRIES : Paging.KEYS, null);
  }

  /** The request for the following page, or {@code null} after the last one. */
  public static @Nullable Operation next(Operation request, Outcome page) {
    return page.done()
        ? null
        : Operation.entries(
            request.name(), request.paging(), page.all().get(page.all().size() - 2));
  }

  static Outcome page(Operation request, NavigableMap<Bytes, MapStore.Entry> map) {
    Bytes after = request.afterKey();
    Iterator<MapStore.Entry> rest =
        (after == null ? map : map.tailMap(after, false)).values().iterator();
    List<Bytes> page = new ArrayList<>();
    long bytes = 0;
    while (rest.hasNext() && bytes < PAGE_BYTES) {
      MapStore.Entry entry = rest.next();
      Bytes value = request.paging() == Paging.KEYS ? Bytes.EMPTY : entry.value();
      page.add(entry.key());
      page.add(value);
      bytes += ENTRY_OVERHEAD + entry.key().length() + value.length();
    }
    return new Outcome(!rest.hasNext(), map.size(), null, page);
  }
}
