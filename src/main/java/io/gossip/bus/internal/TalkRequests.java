package io.gossip.bus.internal;

import io.gossip.bus.FailureCode;
import io.gossip.bus.QueryRequest;
import io.gossip.member.Bytes;
import io.gossip.member.internal.GoExpression;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.PatternSyntaxException;

/**
 * Reads what applications ask a peer to say to its group; as {@link Requests}, each method returns
 * what the request says or throws a {@link FailureCode#BAD_REQUEST} that names field, value and
 * rule. Sizes of payloads are for the peer to judge (TOO_LARGE).
 */
public final class TalkRequests {
  /** Queries of this prefix are Serf's own. */
  private static final String RESERVED = "_serf_";

  private static final int MAX_NODES = 1_000;
  private static final int MAX_TEXT_BYTES = 255;
  private static final int MAX_EXPRESSION = 1_024;

  private TalkRequests() {}

  /** {@code {"name","payload"?,"coalesce"?}}. */
  public static EventRequest event(Object body) {
    Fields fields = Fields.ofRequest(body, "name", "payload", "coalesce");
    return new EventRequest(
        text(fields, "name"), fields.payload("payload"), fields.flag("coalesce", false));
  }

  /**
   * {@code {"name","payload"?,"filters"?:{"nodes"?,"tags"?},"acknowledge"?,"relayFactor"?,
   * "timeoutMillis"?,"replyAddress"?,"ackAddress"?}}.
   */
  public static QueryRequest query(Object body) {
    Fields fields =
        Fields.ofRequest(
            body,
            "name",
            "payload",
            "filters",
            "acknowledge",
            "relayFactor",
            "timeoutMillis",
            "replyAddress",
            "ackAddress");
    String name = text(fields, "name");
    if (name.startsWith(RESERVED)) {
      throw Fields.wrong("name", "a name that does not start with " + RESERVED, name);
    }
    Fields filters =
        Fields.ofRequest(
            fields.has("filters") ? fields.object("filters") : new JsonObject(), "nodes", "tags");
    return new QueryRequest(
        name,
        fields.payload("payload"),
        filters.has("nodes") ? nodes(filters.array("nodes")) : List.of(),
        filters.has("tags") ? expressions(filters.texts("tags")) : Map.of(),
        fields.flag("acknowledge", true),
        (int) fields.number("relayFactor", 0, 0, QueryRequest.MAX_RELAYS),
        fields.number("timeoutMillis", 0, 1, QueryRequest.MAX_TIMEOUT_MILLIS),
        fields.has("replyAddress") ? text(fields, "replyAddress") : "",
        fields.has("ackAddress") ? text(fields, "ackAddress") : "");
  }

  /** {@code {"op":"install|use|remove|list","key"?,"force"?}}; only a listing needs no key. */
  public static KeysRequest keys(Object body) {
    Fields fields = Fields.ofRequest(body, "op", "key", "force");
    boolean force = fields.flag("force", false);
    String op = fields.text("op");
    if (!List.of("install", "use", "remove", "list").contains(op)) {
      throw Fields.wrong("op", "one of install, use, remove, list", op);
    }
    KeysRequest.Operation operation = KeysRequest.Operation.valueOf(op.toUpperCase(Locale.ROOT));
    if (operation == KeysRequest.Operation.LIST) {
      if (fields.has("key")) {
        throw Fields.bad("key must be omitted when op is list");
      }
      return new KeysRequest(operation, Bytes.EMPTY, force);
    }
    // Never shown: a message may end up in a log.
    String rule = "key must be 16, 24 or 32 bytes in base64";
    Bytes key;
    try {
      key = fields.base64("key");
    } catch (RuntimeException e) {
      throw Fields.bad(rule);
    }
    if (key.length() != 16 && key.length() != 24 && key.length() != 32) {
      throw Fields.bad(rule + ", was " + key.length() + " bytes");
    }
    return new KeysRequest(operation, key, force);
  }

  /** {@code {"name","prune"?}}. */
  public static ForceLeaveRequest forceLeave(Object body) {
    Fields fields = Fields.ofRequest(body, "name", "prune");
    return new ForceLeaveRequest(
        Requests.name("name", fields.text("name")), fields.flag("prune", false));
  }

  /** {@code {"a","b"?}}: names of members; {@code b} is this peer if it is left out. */
  public static RttRequest rtt(Object body) {
    Fields fields = Fields.ofRequest(body, "a", "b");
    return new RttRequest(
        Requests.name("a", fields.text("a")),
        fields.has("b") ? Requests.name("b", fields.text("b")) : "");
  }

  /** {@code {"payload","to"?,"channel"?}}: to one member, to those of a channel, or to all. */
  public static MessageRequest message(Object body) {
    Fields fields = Fields.ofRequest(body, "payload", "to", "channel");
    if (fields.has("to") && fields.has("channel")) {
      throw Fields.bad("channel must be omitted when to is set");
    }
    Bytes payload = fields.base64("payload");
    if (ClusterMessage.is(payload)) {
      throw Fields.bad(
          "payload must not start with the prefix reserved for cluster manager messages");
    }
    return new MessageRequest(
        payload,
        fields.has("to") ? Requests.name("to", fields.text("to")) : "",
        fields.has("channel") ? text(fields, "channel") : "");
  }

  /** Whoever gets an expression that is none says nothing, not even that. */
  private static Map<String, String> expressions(Map<String, String> byTag) {
    byTag.forEach(
        (tag, expression) -> {
          try {
            // A longer one does not fit the query, as will be said.
            if (expression.length() <= MAX_EXPRESSION) {
              new GoExpression(expression).pattern();
            }
          } catch (PatternSyntaxException e) {
            throw Fields.wrong(
                "tags." + tag, "a valid Go regular expression: " + e.getDescription(), expression);
          }
        });
    return byTag;
  }

  private static List<String> nodes(JsonArray names) {
    if (names.isEmpty() || names.size() > MAX_NODES) {
      throw Fields.bad(
          "nodes must contain 1 to " + MAX_NODES + " member names, had " + names.size());
    }
    List<String> nodes = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      String field = "nodes[" + i + "]";
      if (!(names.getValue(i) instanceof String name)) {
        throw Fields.wrong(field, "a string", names.getValue(i));
      }
      nodes.add(Requests.name(field, name));
    }
    return nodes;
  }

  private static String text(Fields fields, String field) {
    String text = fields.text(field);
    int bytes = text.getBytes(StandardCharsets.UTF_8).length;
    if (bytes == 0 || bytes > MAX_TEXT_BYTES) {
      throw Fields.wrong(field, "1 to " + MAX_TEXT_BYTES + " bytes long", text);
    }
    return text;
  }
}
