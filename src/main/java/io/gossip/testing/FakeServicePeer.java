package io.gossip.testing;

import io.gossip.assembly.MemberPeer;
import io.gossip.member.Bytes;
import io.gossip.services.KeyListing;
import io.gossip.services.SeedSearch;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** A fake peer, as the services of its member use it. */
@NullMarked
record FakeServicePeer(FakePeer peer) implements MemberPeer {
  @Override
  public Future<?> read(String key, Consumer<KeyListing> reader) {
    synchronized (peer) {
      reader.accept(new KeyListing(peer.members().all(), peer.state().all(key)));
    }
    return Future.succeededFuture();
  }

  @Override
  public Future<?> set(String key, Bytes value) {
    return whilePresent(() -> peer.state().set(FakeGossip.SELF, key, value, 0, ""));
  }

  @Override
  public Future<?> delete(String key) {
    return whilePresent(() -> peer.state().delete(FakeGossip.SELF, key));
  }

  /** Fake members receive every change immediately. */
  @Override
  public Future<List<String>> everywhere(long timeoutMillis) {
    return whilePresent(List::of);
  }

  @Override
  public Future<?> catchUp() {
    return Future.succeededFuture();
  }

  @Override
  public SeedSearch seedSearch() {
    return SeedSearch.NONE;
  }

  private <T> Future<T> whilePresent(Supplier<T> action) {
    return Future.succeededFuture().map(_ -> peer.locked(() -> peer.here(action)));
  }
}
