package io.gossip.web;

import io.gossip.bus.FailureCode;
import io.gossip.bus.internal.Disagreement;
import io.gossip.bus.internal.Film;
import io.gossip.bus.internal.MemberJson;
import io.gossip.config.input.JsonText;
import io.gossip.config.input.OptionRule;
import io.gossip.config.input.TextFile;
import io.gossip.isolation.JsonFormat;
import io.gossip.monitoring.health.Health;
import io.gossip.monitoring.health.HealthTimeline;
import io.gossip.monitoring.health.History;
import io.gossip.monitoring.health.history.HistoryNote;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.handler.HttpException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Validates an untrusted recording and computes its health and history. Runs on a worker. */
final class Explanation {
  static final int MAX_MEMBERS = 20_000;
  static final int MAX_EVENTS = 50_000;
  static final int MAX_SECONDS = 20;
  private static final int MAX_DISAGREEMENTS = 1_000;
  private static final int TOO_LARGE = 413;

  // Estimated heap use while parsing and decoding.
  private static final long HEAP_PER_BYTE = 5;
  private static final long HEAP_PER_VALUE = 150;

  private final long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(MAX_SECONDS);
  private final Buffer response = Buffer.buffer("{\"health\":[");
  private @Nullable Health previous;

  private Explanation() {}

  /** Returns a JSON object with the fields {@code health} and {@code history} of a recording. */
  static Buffer of(Buffer body) {
    byte[] bytes = body.getBytes();
    checkHeap(bytes, Runtime.getRuntime().maxMemory());
    JsonObject json;
    Film film;
    try {
      json = JsonText.object(TextFile.decode(bytes));
      film = validated(json);
    } catch (IllegalArgumentException | ReplyException e) {
      throw FailureCode.BAD_REQUEST.failure("Invalid recording: " + e.getMessage());
    }
    List<HistoryNote> notes = HistoryNote.in(json);
    Explanation explanation = new Explanation();
    HealthTimeline.replay(film, notes, explanation::add);
    return explanation
        .response
        .appendString("],\"history\":")
        .appendBuffer(JsonFormat.buffer(History.of(film, notes, List.of()).toJson()))
        .appendString("}");
  }

  /** Parsed JSON can be many times larger than its text, and the peer shares this heap. */
  static void checkHeap(byte[] json, long heapBytes) {
    long needed = HEAP_PER_BYTE * json.length;
    for (byte b : json) {
      needed += b == ',' || b == '{' || b == '[' ? HEAP_PER_VALUE : 0;
    }
    if (needed > heapBytes / 2) {
      throw tooLarge("half of the server's heap (-Xmx)");
    }
  }

  private void add(long at, Health health) {
    if (!health.equals(previous)) {
      response
          .appendString(previous == null ? "" : ",")
          .appendBuffer(JsonFormat.buffer(HealthTimeline.toJson(at, health)));
      previous = health;
    }
    if (response.length() > ExplainRoute.MAX_BYTES) {
      throw tooLarge(ExplainRoute.MAX_BYTES + " bytes for the response");
    }
    if (System.nanoTime() - deadline > 0) {
      throw tooLarge(MAX_SECONDS + " seconds");
    }
  }

  private static HttpException tooLarge(String limit) {
    return new HttpException(
        TOO_LARGE, "The recording needs more than " + limit + ". Record a shorter period.");
  }

  private static Film validated(JsonObject json) {
    if (!Integer.valueOf(Film.VERSION).equals(json.getValue("film"))) {
      throw OptionRule.broken("film", "be " + Film.VERSION, json.getValue("film"));
    }
    checkEach(json, "members", MAX_MEMBERS, MemberJson::decode);
    checkEach(json, "events", MAX_EVENTS, MemberJson::decodeEvent);
    checkEach(json, "disagreements", MAX_DISAGREEMENTS, Disagreement::ofJson);
    checkEach(json, "notes", HistoryNote.MAX_LISTED, HistoryNote::ofJson);
    Film film = Film.ofJson(json);
    if (film.from() < 0 || film.from() > film.until()) {
      throw OptionRule.broken("from", "be between 0 and until", film.from());
    }
    return film;
  }

  /** Decodes the entries one by one, so that an error can name the index. */
  private static void checkEach(
      JsonObject json, String field, int max, Consumer<JsonObject> decoder) {
    if (!(json.getValue(field, new JsonArray()) instanceof JsonArray list) || list.size() > max) {
      throw new IllegalArgumentException(
          field + " must be an array of at most " + max + " entries");
    }
    for (int i = 0; i < list.size(); i++) {
      if (!(list.getValue(i) instanceof JsonObject entry)) {
        throw new IllegalArgumentException(field + "[" + i + "] must be an object");
      }
      try {
        decoder.accept(entry);
      } catch (IllegalArgumentException | ReplyException e) {
        throw new IllegalArgumentException(field + "[" + i + "]: " + e.getMessage(), e);
      }
    }
  }
}
