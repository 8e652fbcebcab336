package io.gossip.bus;

import io.gossip.bus.internal.Fields;
import io.gossip.member.Bytes;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/**
 * The results of a completed query.
 *
 * @param acks the names of the members that acknowledged it, in order of arrival
 * @param responses the responses, in order of arrival
 */
public record QueryAnswers(List<String> acks, List<Response> responses) {
  public QueryAnswers {
    acks = List.copyOf(acks);
    responses = List.copyOf(responses);
  }

  /** A member's response. */
  public record Response(String from, Bytes payload) implements Payload {

    public JsonObject toJson() {
      return new JsonObject().put("from", from).put("payload", Fields.base64(payload));
    }

    public static Response ofJson(Object json) {
      Fields fields = Fields.of(json);
      return new Response(fields.text("from"), fields.base64("payload"));
    }
  }

  /** Encodes a member's acknowledgement. */
  public static JsonObject ackJson(String from) {
    return new JsonObject().put("from", from);
  }

  public JsonObject toJson() {
    JsonArray array = new JsonArray();
    responses.forEach(response -> array.add(response.toJson()));
    return new JsonObject().put("acks", new JsonArray(acks)).put("responses", array);
  }

  public static QueryAnswers ofJson(JsonObject json) {
    Fields fields = Fields.of(json);
    List<Response> responses = new ArrayList<>();
    fields.array("responses").forEach(response -> responses.add(Response.ofJson(response)));
    List<String> acks = fields.array("acks").stream().map(Object::toString).toList();
    return new QueryAnswers(acks, responses);
  }
}
