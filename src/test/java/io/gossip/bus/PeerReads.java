package io.gossip.bus;

import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.Film;
import io.gossip.bus.internal.FilmRequest;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.WatchesAnswer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** The requests of the event bus contract for which the client has no method. */
public record PeerReads(LocalBus bus, Addresses addresses) {
  public static PeerReads of(Vertx vertx) {
    return of(vertx, Addresses.DEFAULT_PREFIX);
  }

  public static PeerReads of(Vertx vertx, String address) {
    return new PeerReads(new LocalBus(vertx), new Addresses(address));
  }

  public Future<Film> film(FilmRequest span) {
    return bus.request(addresses.film(), span.toJson()).map(Film::ofJson);
  }

  public Future<JsonObject> drift() {
    return bus.request(addresses.drift(), new JsonObject());
  }

  public Future<WatchesAnswer> watches(String member) {
    return bus.request(addresses.watches(), JsonObject.of("name", member))
        .map(PeerReads::watchesOf);
  }

  /** Decodes the output of {@link WatchesAnswer#toJson}. */
  public static WatchesAnswer watchesOf(JsonObject json) {
    return new WatchesAnswer(
        json.getString("name"),
        json.getInteger("watchers"),
        texts(json.getJsonArray("watches")),
        texts(json.getJsonArray("watchedBy")),
        texts(json.getJsonArray("open")));
  }

  private static List<String> texts(JsonArray array) {
    return array.stream().map(String.class::cast).toList();
  }
}
