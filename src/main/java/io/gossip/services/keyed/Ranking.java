package io.gossip.services.keyed;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Ranks servers for a key as key ownership ranks members of equal weight. Which of two servers
 * ranks higher does not depend on the others, so servers can hand over keys in pairs.
 */
final class Ranking {
  private final List<Status> servers;
  private final long[] nameHashes;

  Ranking(Collection<Status> servers) {
    this.servers =
        servers.stream()
            .sorted(Comparator.comparing(Status::member).thenComparingLong(Status::session))
            .toList();
    nameHashes =
        this.servers.stream().mapToLong(each -> RendezvousHash.of(each.member())).toArray();
  }

  /** The servers, sorted by name. */
  List<Status> servers() {
    return servers;
  }

  @Nullable Status owner(String key) {
    long keyHash = RendezvousHash.of(key);
    int best = -1;
    long bestDraw = -1;
    for (int i = 0; i < nameHashes.length; i++) {
      long draw = RendezvousHash.draw(keyHash, nameHashes[i]);
      if (draw > bestDraw) {
        best = i;
        bestDraw = draw;
      }
    }
    return best < 0 ? null : servers.get(best);
  }

  boolean owns(long session, String key) {
    Status owner = owner(key);
    return owner != null && owner.session() == session;
  }

  boolean contains(long session) {
    return servers.stream().anyMatch(each -> each.session() == session);
  }
}
