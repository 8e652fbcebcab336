package io.gossip.assembly;

import io.gossip.member.Bytes;
import io.gossip.services.KeyListing;
import io.gossip.services.SeedSearch;
import io.gossip.services.ServiceHost;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * The peer behind a {@link ServiceHost}. The real peer, the fake and the simulation each implement
 * it, and report their changes to its {@link ServiceLink}. Thread-safe: operations take effect in
 * the order of the calls, and fail with an {@link IllegalStateException} unless the peer runs.
 */
@NullMarked
public interface MemberPeer {
  /** Calls the reader after all changes that the listing reflects, and before any other. */
  Future<?> read(String key, Consumer<KeyListing> reader);

  Future<?> set(String key, Bytes value);

  Future<?> delete(String key);

  /** Returns the members that have not confirmed this member's state in time. */
  Future<List<String>> everywhere(long timeoutMillis);

  /** Like {@link ServiceHost#catchUp}, without a time limit. */
  Future<?> catchUp();

  SeedSearch seedSearch();
}
