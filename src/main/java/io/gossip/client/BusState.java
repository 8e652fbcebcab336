package io.gossip.client;

import static io.gossip.client.BusGossipClient.given;

import io.gossip.bus.FailureCode;
import io.gossip.bus.StateJson;
import io.gossip.bus.StateList;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.LocalBus;
import io.gossip.core.crdt.ValueType;
import io.gossip.member.StateEntry;
import io.gossip.member.internal.SomeNames;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** State over the bus. */
final class BusState implements StateClient {
  private final GossipClient client;
  private final LocalBus bus;
  private final Addresses addresses;
  private final SharedKeyWrites writes;
  private final boolean storeErrors;

  BusState(GossipClient client, LocalBus bus, Addresses addresses, SharedKeyWrites writes) {
    this(client, bus, addresses, writes, false);
  }

  private BusState(
      GossipClient client,
      LocalBus bus,
      Addresses addresses,
      SharedKeyWrites writes,
      boolean storeErrors) {
    this.client = client;
    this.bus = bus;
    this.addresses = addresses;
    this.writes = writes;
    this.storeErrors = storeErrors;
  }

  @Override
  public Future<StateEntry> set(String key, Object value, long ttlMillis, String channel) {
    JsonObject body = new JsonObject().put("key", given("key", key)).put("value", value);
    if (ttlMillis != 0) {
      body.put("ttlMillis", ttlMillis);
    }
    if (!given("channel", channel).isEmpty()) {
      body.put("channel", channel);
    }
    return change(addresses.stateSet(), body).map(StateJson::decode);
  }

  @Override
  public Future<Void> setAll(Map<String, ?> values) {
    JsonObject copy = new JsonObject(new TreeMap<>(given("values", values)));
    String keys = "keys " + SomeNames.of(copy.fieldNames(), 5);
    return change(addresses.stateSetAll(), keys, JsonObject.of("values", copy)).mapEmpty();
  }

  @Override
  public Future<StateEntry> setTransient(String key, JsonObject value) {
    JsonObject body =
        JsonObject.of("key", given("key", key), "value", given("value", value), "transient", true);
    return change(addresses.stateSet(), body).map(StateJson::decode);
  }

  @Override
  public Future<Void> delete(String key) {
    return change(addresses.stateDelete(), new JsonObject().put("key", given("key", key)))
        .mapEmpty();
  }

  @Override
  public StateClient withStoreErrors() {
    return new BusState(client, bus, addresses, writes, true);
  }

  private Future<JsonObject> change(String address, JsonObject body) {
    return change(address, "key " + body.getString("key"), body);
  }

  private Future<JsonObject> change(String address, String subject, JsonObject body) {
    return bus.request(address, body)
        .map(
            reply -> {
              if (storeErrors && !reply.getBoolean("stored", true)) {
                throw FailureCode.INTERNAL.failure(
                    "the store has not written the change of the "
                        + subject
                        + ". The change is in effect, but a restart may undo it; see the peer's health for the cause");
              }
              return reply;
            });
  }

  @Override
  public Future<StateEntry> get(String key) {
    return entry(new JsonObject().put("key", given("key", key)));
  }

  @Override
  public Future<StateEntry> get(String peer, String key) {
    return entry(new JsonObject().put("peer", given("peer", peer)).put("key", given("key", key)));
  }

  private Future<StateEntry> entry(JsonObject body) {
    return bus.request(addresses.stateGet(), body).map(StateJson::decode);
  }

  @Override
  public Future<StateList> list() {
    return bus.request(addresses.stateList(), new JsonObject()).map(StateList::ofJson);
  }

  @Override
  public Future<List<StateEntry>> listLive(String prefix) {
    return entries(JsonObject.of("prefix", given("prefix", prefix), "live", true));
  }

  /** Like {@link #list}, for the keys that begin with a prefix. */
  Future<List<StateEntry>> list(String prefix) {
    return entries(JsonObject.of("prefix", prefix));
  }

  private Future<List<StateEntry>> entries(JsonObject filter) {
    return bus.request(addresses.stateList(), filter).map(json -> StateList.ofJson(json).entries());
  }

  @Override
  public SharedRegister register(String name) {
    return new SharedRegister(client, this, writes, given("name", name));
  }

  @Override
  public Future<Map<String, Register>> registers(String prefix) {
    String keys = ValueType.REGISTER.key(given("prefix", prefix));
    return writes
        .afterJoin()
        .compose(joined -> list(keys))
        .map(entries -> SharedRegister.all(prefix, entries));
  }

  @Override
  public SharedSet sharedSet(String name) {
    return new SharedSet(client, this, writes, given("name", name));
  }

  @Override
  public Registration onChange(Handler<StateEntry> handler) {
    given("handler", handler);
    return bus.listen(addresses.state(), json -> handler.handle(StateJson.decode(json)))
        ::unregister;
  }
}
