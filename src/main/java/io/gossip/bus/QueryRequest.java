package io.gossip.bus;

import io.gossip.bus.internal.Fields;
import io.gossip.member.Bytes;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;

/**
 * A query to the cluster, sent to {@code gossip.query}.
 *
 * @param name the query name; members handle it on {@code gossip.queries.NAME}
 * @param payload the opaque payload
 * @param nodes the members that should respond; empty for all
 * @param tags a Go regular expression per tag, which must match somewhere in the value of a
 *     member's tag for that member to respond; empty for all
 * @param acknowledge whether members acknowledge receipt
 * @param relayFactor the number of members that also relay each response, 0 to 5; higher values
 *     tolerate more packet loss
 * @param timeoutMillis how long to wait for responses, 1 to 3,600,000; 0 for Serf's default, which
 *     grows with the cluster size
 * @param replyAddress an event bus address to which each response is sent on arrival; empty for
 *     none
 * @param ackAddress an event bus address to which each acknowledgement is sent on arrival; empty
 *     for none
 */
public record QueryRequest(
    String name,
    Bytes payload,
    List<String> nodes,
    Map<String, String> tags,
    boolean acknowledge,
    int relayFactor,
    long timeoutMillis,
    String replyAddress,
    String ackAddress) {
  /** The maximum timeout in milliseconds. */
  public static final long MAX_TIMEOUT_MILLIS = 3_600_000;

  /** The maximum relay factor. */
  public static final int MAX_RELAYS = 5;

  public QueryRequest {
    nodes = List.copyOf(nodes);
    tags = Map.copyOf(tags);
  }

  /** Creates a query to all members, with acknowledgements and Serf's default timeout. */
  public static QueryRequest of(String name, Bytes payload) {
    return new QueryRequest(name, payload, List.of(), Map.of(), true, 0, 0, "", "");
  }

  /** Creates a query to all members, without a payload. */
  public static QueryRequest of(String name) {
    return of(name, Bytes.EMPTY);
  }

  public QueryRequest withNodes(List<String> names) {
    return new QueryRequest(
        name,
        payload,
        names,
        tags,
        acknowledge,
        relayFactor,
        timeoutMillis,
        replyAddress,
        ackAddress);
  }

  public QueryRequest withTags(Map<String, String> expressions) {
    return new QueryRequest(
        name,
        payload,
        nodes,
        expressions,
        acknowledge,
        relayFactor,
        timeoutMillis,
        replyAddress,
        ackAddress);
  }

  public QueryRequest withTimeoutMillis(long millis) {
    return new QueryRequest(
        name, payload, nodes, tags, acknowledge, relayFactor, millis, replyAddress, ackAddress);
  }

  public QueryRequest withReplyAddress(String address) {
    return new QueryRequest(
        name, payload, nodes, tags, acknowledge, relayFactor, timeoutMillis, address, ackAddress);
  }

  public JsonObject toJson() {
    JsonObject json = new JsonObject().put("name", name).put("payload", Fields.base64(payload));
    JsonObject filters = new JsonObject();
    if (!nodes.isEmpty()) {
      filters.put("nodes", new JsonArray(nodes));
    }
    if (!tags.isEmpty()) {
      JsonObject expressions = new JsonObject();
      tags.forEach(expressions::put);
      filters.put("tags", expressions);
    }
    json.put("filters", filters).put("acknowledge", acknowledge).put("relayFactor", relayFactor);
    if (timeoutMillis > 0) {
      json.put("timeoutMillis", timeoutMillis);
    }
    if (!replyAddress.isEmpty()) {
      json.put("replyAddress", replyAddress);
    }
    return ackAddress.isEmpty() ? json : json.put("ackAddress", ackAddress);
  }
}
