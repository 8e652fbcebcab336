package io.gossip.storage.file;

import io.gossip.bus.StateJson;
import io.gossip.bus.internal.Disagreement;
import io.gossip.bus.internal.MemberJson;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.StateEntry;
import io.gossip.monitoring.health.history.HistoryNote;
import io.gossip.storage.store.Batch;
import io.gossip.storage.store.Identity;
import io.gossip.storage.store.PeerRow;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A batch as a line of JSON; members and events have the form of the contract. */
public final class BatchJson {
  private BatchJson() {}

  public static JsonObject encode(Batch batch) {
    JsonObject json = new JsonObject();
    batch
        .identity()
        .ifPresent(
            identity -> {
              JsonObject known =
                  new JsonObject()
                      .put("name", identity.name())
                      .put("reserved", identity.reserved());
              if (!identity.signingKey().isEmpty()) {
                known.put("signingKey", identity.signingKey());
              }
              if (!identity.setup().isEmpty()) {
                known.put("setup", identity.setup());
              }
              json.put("identity", known);
            });
    if (!batch.peers().isEmpty()) {
      JsonArray peers = new JsonArray();
      batch.peers().forEach(row -> peers.add(encode(row)));
      json.put("peers", peers);
    }
    if (!batch.events().isEmpty()) {
      JsonArray events = new JsonArray();
      batch.events().forEach(event -> events.add(MemberJson.encode(event)));
      json.put("events", events);
    }
    if (!batch.state().isEmpty()) {
      JsonArray state = new JsonArray();
      batch.state().forEach(entry -> state.add(StateJson.encode(entry)));
      json.put("state", state);
    }
    if (!batch.disagreements().isEmpty()) {
      JsonArray apart = new JsonArray();
      batch.disagreements().forEach(each -> apart.add(each.toJson()));
      json.put("disagreements", apart);
    }
    return HistoryNote.addTo(json, batch.notes());
  }

  /** Throws what the reader of a broken field throws. */
  public static Batch decode(JsonObject json) {
    JsonObject identity = json.getJsonObject("identity");
    List<PeerRow> peers = new ArrayList<>();
    for (Object row : json.getJsonArray("peers", new JsonArray())) {
      peers.add(row((JsonObject) row));
    }
    List<MemberEvent> events = new ArrayList<>();
    for (Object event : json.getJsonArray("events", new JsonArray())) {
      events.add(MemberJson.decodeEvent((JsonObject) event));
    }
    List<StateEntry> state = new ArrayList<>();
    for (Object entry : json.getJsonArray("state", new JsonArray())) {
      state.add(StateJson.decode((JsonObject) entry));
    }
    List<Disagreement> disagreements = new ArrayList<>();
    for (Object each : json.getJsonArray("disagreements", new JsonArray())) {
      disagreements.add(Disagreement.ofJson((JsonObject) each));
    }
    return new Batch(
        Optional.ofNullable(identity)
            .map(
                known ->
                    new Identity(
                        known.getString("name"),
                        known.getLong("reserved"),
                        known.getString("signingKey", ""),
                        known.getString("setup", ""))),
        peers,
        events,
        state,
        disagreements,
        HistoryNote.in(json));
  }

  private static JsonObject encode(PeerRow row) {
    JsonObject json =
        new JsonObject()
            .put("member", MemberJson.encode(row.member()))
            .put("at", row.at())
            .put("seen", row.seen());
    return row.forgotten() ? json.put("forgotten", true) : json;
  }

  private static PeerRow row(JsonObject json) {
    Member member = MemberJson.decode(json.getJsonObject("member"));
    return new PeerRow(
        member, json.getLong("at"), json.getLong("seen"), json.getBoolean("forgotten", false));
  }
}
