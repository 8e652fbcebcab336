package io.gossip.core.crdt;

import io.gossip.member.Bytes;
import io.vertx.core.json.JsonObject;

/** Passes parts through Vert.x's JSON, as the event bus does. Reading throws if one is refused. */
final class Parts {
  private Parts() {}

  static JsonObject json(Part<?> part, String owner) {
    return new JsonObject(part.encode(owner).text());
  }

  static LastWriteRegister register(String owner, JsonObject json, long now) {
    return read(ValueType.REGISTER, owner, json, now);
  }

  static ObservedRemoveSet set(JsonObject json, long now) {
    return read(ValueType.SET, "any", json, now);
  }

  private static <P extends Part<P>> P read(
      ValueType<P> type, String owner, JsonObject json, long now) {
    return type.decode(owner, Bytes.ofText(json.encode()))
        .filter(part -> part.plausible(now))
        .orElseThrow();
  }
}
