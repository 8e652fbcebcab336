package io.gossip.bus.internal;

import io.gossip.services.keyed.Roster;
import io.gossip.services.keyed.Status;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The local requests with which an exclusive keyed service reads and changes its roster. A member
 * with shared data and the fake peer answer both with the roster that is then stored.
 */
@NullMarked
public final class KeyedRosters {
  private KeyedRosters() {}

  public static String address(String prefix) {
    return prefix + ".keyed.roster";
  }

  public static JsonObject read(String service) {
    return new JsonObject().put("service", service);
  }

  /** A request to replace the roster if it still has this token. */
  public static JsonObject change(String service, long token, List<Status> servers) {
    return read(service).put("previous", token).put("servers", encode(servers));
  }

  public static String service(JsonObject request) {
    return KeyedAnnouncement.checkService(request.getString("service"));
  }

  /** Whether a request changes this roster. Otherwise, it only reads it. */
  public static boolean replaces(JsonObject request, JsonObject roster) {
    return request.containsKey("servers") && request.getLong("previous") == token(roster);
  }

  public static JsonObject empty() {
    return replacement(change("", 0, List.of()), 0);
  }

  /** The roster that a change stores. */
  public static JsonObject replacement(JsonObject request, long token) {
    return new JsonObject()
        .put("token", token)
        .put("previous", request.getLong("previous"))
        .put("servers", request.getJsonArray("servers"));
  }

  /** Returns a roster as a reply; see {@link Roster#quorum}. */
  public static JsonObject reply(JsonObject roster, boolean quorum) {
    return roster.copy().put("quorum", quorum);
  }

  /** Returns a roster as a reply from Raft; see {@link Roster#group}. */
  public static JsonObject replyOfGroup(JsonObject roster, long group) {
    return reply(roster, true).put("group", group);
  }

  public static long token(JsonObject roster) {
    return roster.getLong("token");
  }

  public static Roster decode(JsonObject roster) {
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
    return new Roster(
        token(roster),
        roster.getLong("previous"),
        servers,
        roster.getBoolean("quorum", false),
        roster.getLong("group", 0L));
  }

  private static JsonArray encode(List<Status> servers) {
    JsonArray json = new JsonArray();
    for (Status server : servers) {
      json.add(
          new JsonObject()
              .put("member", server.member())
              .put("session", Long.toHexString(server.session()))
              .put("version", server.version()));
    }
    return json;
  }
}
