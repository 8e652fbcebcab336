package io.gossip.bus;

import io.gossip.bus.internal.Fields;
import io.gossip.bus.internal.StateListRequest;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The reply of {@code gossip.state.list}.
 *
 * @param peers the latest known state version of each owner; zero if the state has only been
 *     restored from an earlier run
 * @param entries the entries, ordered by owner and key
 */
public record StateList(Map<String, StateVersion> peers, List<StateEntry> entries) {
  public StateList {
    peers = new TreeMap<>(peers);
    entries = List.copyOf(entries);
  }

  /** Returns the entries of one owner. */
  public StateList of(String peer) {
    return new StateListRequest(peer, "").select(this);
  }

  public JsonObject toJson() {
    JsonObject versions = new JsonObject();
    peers.forEach((peer, version) -> versions.put(peer, StateJson.encode(version)));
    JsonArray keys = new JsonArray();
    entries.forEach(entry -> keys.add(StateJson.encode(entry)));
    return new JsonObject().put("peers", versions).put("entries", keys);
  }

  public static StateList ofJson(JsonObject json) {
    Fields fields = Fields.of(json);
    Map<String, StateVersion> peers = new TreeMap<>();
    JsonObject versions = fields.object("peers");
    for (String peer : versions.fieldNames()) {
      peers.put(peer, StateJson.version(Fields.object(versions.getValue(peer))));
    }
    return new StateList(peers, entries(fields.array("entries")));
  }

  private static List<StateEntry> entries(JsonArray json) {
    List<StateEntry> entries = new ArrayList<>();
    for (Object entry : json) {
      entries.add(StateJson.decode(Fields.object(entry)));
    }
    return entries;
  }
}
