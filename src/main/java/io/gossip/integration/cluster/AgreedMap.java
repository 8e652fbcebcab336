package io.gossip.integration.cluster;

import io.gossip.integration.cluster.raft.Operation;
import io.gossip.integration.cluster.raft.Operation.Kind;
import io.gossip.integration.cluster.raft.Outcome;
import io.gossip.member.Bytes;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A map in the state that Raft replicates. */
final class AgreedMap<K, V> extends EncodedMap<K, V> {
  private final RaftAgreement agreement;
  private final String name;

  AgreedMap(RaftAgreement agreement, String name) {
    this.agreement = agreement;
    this.name = name;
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
  Future<@Nullable Bytes> getBytes(Bytes key) {
    return value(of(Kind.GET, key));
  }

  @Override
  Future<Void> putBytes(Bytes key, Bytes value, long ttl) {
    return agreement.ask(of(Kind.PUT, key).with(value).with(ttl, 0)).mapEmpty();
  }

  @Override
  Future<@Nullable Bytes> putBytesIfAbsent(Bytes key, Bytes value, long ttl) {
    return value(of(Kind.PUT_IF_ABSENT, key).with(value).with(ttl, 0));
  }

  @Override
  Future<@Nullable Bytes> removeBytes(Bytes key) {
    return value(of(Kind.REMOVE, key));
  }

  @Override
  Future<Attempt> removeBytesIf(Bytes key, Bytes expected) {
    return attempt(of(Kind.REMOVE_IF, key).expecting(expected));
  }

  @Override
  Future<@Nullable Bytes> replaceBytes(Bytes key, Bytes value, long ttl) {
    return value(of(Kind.REPLACE, key).with(value).with(ttl, 0));
  }

  @Override
  Future<Attempt> replaceBytesIf(Bytes key, Bytes expected, Bytes value, long ttl) {
    return attempt(of(Kind.REPLACE_IF, key).expecting(expected).with(value).with(ttl, 0));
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
  public Future<Map<K, V>> entries() {
    return agreement
        .ask(Kind.ENTRIES, name)
        .map(
            outcome -> {
              Map<K, V> all = new HashMap<>();
              List<Bytes> each = outcome.all();
              for (int i = 0; i < each.size(); i += 2) {
                all.put(Values.decode(each.get(i)), Values.decode(each.get(i + 1)));
              }
              return all;
            });
  }
}
