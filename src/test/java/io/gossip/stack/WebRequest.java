package io.gossip.stack;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.ext.web.Session;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Consumer;

/** One request of a {@link Browser}, and what the browser was told. */
final class WebRequest {
  enum Save {
    /** The response does not wait for the save, which is the default. */
    LATER,
    /** The application responds after {@code SessionHandler.flush}. */
    FLUSH,
    /** The application responds with an error status, so the handler saves nothing. */
    NEVER
  }

  enum Status {
    OK,
    /** The save has failed, and named the key {@link Browser#COUNT}. */
    CONFLICT,
    /** An error or no response, so the request may have had its effect, or have it later. */
    FAILED
  }

  /**
   * A response, whose page shows the session.
   *
   * @param foundId the ID of the session that the request has found; null for none
   * @param values the values that the request has found
   * @param id the ID with which the request has ended; null if it has not tried to save
   * @param cookie null without {@code Set-Cookie}
   * @param savingTag the second cookie, which only our handler sets
   */
  record Response(
      Status status,
      String failure,
      String foundId,
      Map<String, Object> values,
      String id,
      String cookie,
      OptionalInt savingTag) {
    static final String EXPIRED = "";

    Response(Status status, String failure, String foundId, Map<String, Object> values) {
      this(status, failure, foundId, values, null, null, OptionalInt.empty());
    }

    static Response failed(String failure) {
      return new Response(Status.FAILED, failure, null, Map.of());
    }
  }

  final String name;
  final Save save;

  /** The values that it puts; null removes one. */
  final Map<String, String> changes = new TreeMap<>();

  Consumer<Session> handler = session -> changes.forEach(session::put);

  /** Completes once the application has the session. */
  final Promise<Void> running = Promise.promise();

  /** What a slow request waits for before its {@link #handler} runs; null for others. */
  Future<?> work;

  /** How long the network delays it. */
  long delayMillis;

  /** Whether it holds a value that cannot be stored. */
  boolean refused;

  String cookie;
  List<Integer> savingTags = List.of();
  AppProcess server;
  long sentAt;
  long answeredAt;
  Response response;

  WebRequest(String name, Save save) {
    this.name = name;
    this.save = save;
  }

  WebRequest put(String key, String value) {
    changes.put(key, value);
    return this;
  }

  WebRequest also(Consumer<Session> action) {
    handler = handler.andThen(action);
    return this;
  }

  boolean failed() {
    return response.status == Status.FAILED;
  }

  @Override
  public String toString() {
    return "%s %s (%s) on %s at %s"
        .formatted(name, changes, save, server, server.cluster.journal.at(sentAt));
  }
}
