package io.gossip.bus.internal;

import io.gossip.isolation.JsonFormat;
import io.gossip.member.Bytes;
import io.gossip.member.StateEntry;
import io.gossip.services.keyed.Announcement;
import io.gossip.services.keyed.KeyedEncoding;
import io.gossip.services.keyed.Roster;
import io.gossip.services.keyed.Status;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The JSON form of a keyed service's announcement and roster. */
@NullMarked
public final class KeyedJson implements KeyedEncoding {
  /** The encoding that all members use. */
  public static final KeyedEncoding JSON = new KeyedJson();

  private KeyedJson() {}

  @Override
  public Bytes encode(String service, Announcement own) {
    return JsonFormat.bytes(
        new KeyedAnnouncement(service, own.status(), own.exclusive(), own.activeKeys()).toJson());
  }

  @Override
  public Optional<Announcement> decode(StateEntry entry) {
    return KeyedAnnouncement.of(entry)
        .map(found -> new Announcement(found.status(), found.exclusive(), found.activeKeys()));
  }

  @Override
  public String encodeRoster(Roster roster) {
    JsonArray servers = new JsonArray();
    for (Status server : roster.servers()) {
      servers.add(
          new JsonObject()
              .put("member", server.member())
              .put("session", Long.toHexString(server.session()))
              .put("version", server.version()));
    }
    return JsonFormat.text(
        JsonObject.of("token", roster.token(), "previous", roster.previous(), "servers", servers));
  }

  @Override
  public Roster decodeRoster(String stored) {
    JsonObject roster = JsonFormat.object(stored);
    // Earlier versions stored no empty list if the application's mapper omits empty values.
    List<Status> servers =
        roster.getJsonArray("servers", new JsonArray()).stream()
            .map(JsonObject.class::cast)
            .map(
                server ->
                    new Status(
                        server.getString("member"),
                        Long.parseUnsignedLong(server.getString("session"), 16),
                        server.getLong("version")))
            .toList();
    return new Roster(roster.getLong("token"), roster.getLong("previous"), servers);
  }
}
