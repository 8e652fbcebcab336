package io.gossip.shareddata.replicated;

import io.gossip.member.Bytes;
import io.gossip.shareddata.encoding.ChainedReads;
import io.gossip.shareddata.encoding.EncodedMap;
import io.gossip.shareddata.raft.data.Listing;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.raft.model.Outcome;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** A map in the state that Raft replicates. */
final class RaftMap<K, V> extends EncodedMap<K, V> implements ChainedReads {
  private final RaftAgreement agreement;

  RaftMap(RaftAgreement agreement, String name) {
    super(name);
    this.agreement = agreement;
  }

  private Operation of(Kind kind, Bytes key) {
    return Operation.of(kind, name, key);
  }

  private Future<@Nullable Bytes> value(Operation operation) {
    return agreement.ask(operation).map(Outcome::value);
  }

  private Future<Attempt> attempt(Operation operation) {
    return agreement.ask(operation).map(outcome -> new Attempt(outcome.done(), outcome.value()));
  }

  @Override
  public Future<@Nullable Bytes> getBytes(Bytes key) {
    return value(of(Kind.GET, key));
  }

  @Override
  public Future<@Nullable Bytes> getBytesOr(Bytes key, String otherMap) {
    return value(Operation.getOr(name, key, otherMap));
  }

  @Override
  public Future<Void> putBytes(Bytes key, Bytes value, long ttl) {
    return agreement.ask(of(Kind.PUT, key).with(value).withTtl(ttl)).mapEmpty();
  }

  @Override
  public Future<@Nullable Bytes> putBytesIfAbsent(Bytes key, Bytes value, long ttl) {
    return value(of(Kind.PUT_IF_ABSENT, key).with(value).withTtl(ttl));
  }

  @Override
  public Future<@Nullable Bytes> removeBytes(Bytes key) {
    return value(of(Kind.REMOVE, key));
  }

  @Override
  public Future<Attempt> removeBytesIf(Bytes key, Bytes expected) {
    return attempt(of(Kind.REMOVE_IF, key).expecting(expected));
  }

  @Override
  public Future<@Nullable Bytes> replaceBytes(Bytes key, Bytes value, long ttl) {
    return value(of(Kind.REPLACE, key).with(value).withTtl(ttl));
  }

  @Override
  public Future<Attempt> replaceBytesIf(Bytes key, Bytes expected, Bytes value, long ttl) {
    return attempt(of(Kind.REPLACE_IF, key).expecting(expected).with(value).withTtl(ttl));
  }

  @Override
  public Future<Void> clear() {
    return agreement.ask(Kind.CLEAR, name).mapEmpty();
  }

  @Override
  public Future<Integer> size() {
    return agreement.ask(Kind.SIZE, name).map(outcome -> (int) outcome.number());
  }

  @Override
  protected Future<Void> list(boolean withValues, BiConsumer<Bytes, Bytes> each) {
    Promise<Void> done = agreement.promise();
    readPages(Listing.first(name, withValues), each, done);
    return done.future();
  }

  /** Uses one promise for all pages: a chain of composed futures would overflow the stack. */
  private void readPages(
      @Nullable Operation request, BiConsumer<Bytes, Bytes> each, Promise<Void> done) {
    if (request == null) {
      done.complete();
      return;
    }
    agreement
        .ask(request)
        .map(
            page -> {
              for (int i = 0; i < page.all().size(); i += 2) {
                each.accept(page.all().get(i), page.all().get(i + 1));
              }
              return page;
            })
        .onComplete(page -> readPages(Listing.next(request, page), each, done), done::fail);
  }
}
