package io.gossip.web;

import static io.gossip.WrittenPage.code;
import static io.gossip.WrittenPage.row;
import static io.gossip.WrittenPage.table;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes the page of the HTTP API, from the OpenAPI document that a peer serves. */
final class RestPage {
  private static final String COMPONENTS = "#/components/schemas/";
  private static final String BASE64 = "^[A-Za-z0-9+/]*={0,2}$";
  private static final String PROPERTIES = "properties";
  private static final String ITEMS = "items";
  private static final String FURTHER = "additionalProperties";
  private static final Pattern EPOCH = Pattern.compile("[,;]? in epoch milliseconds");
  private static final Pattern MILLIS = Pattern.compile(",? in milliseconds");
  private static final String EMPTY = "<<empty,`empty`>>";

  /** A response description, such as "The member list", that only repeats the summary. */
  private static final Pattern BARE_NOUN = Pattern.compile("The(?: [\\w'-]+){1,2}");

  /** The fields of an excerpt, which the page describes once, at the top. */
  private static final Set<String> EXCERPT_FIELDS =
      Set.of(
          "Number of items, including those not listed",
          "The number of items without the filter.",
          "The number of items that match the filter.",
          "The first 100 items, by name",
          "The first 100 matching items.",
          "The first 100 names");

  /** Published section anchors, by OpenAPI tag. */
  private static final Map<String, String> ANCHORS =
      Map.of(
          "view", "_what_the_peer_knows",
          "action", "_what_changes_something",
          "operation", "_for_those_who_run_it");

  private static final String TOP =
      """
      = HTTP API
      // Generated from openapi.json and the schemas. To update, run RestPageTest with -Drest.write=true.

      To enable the HTTP API, start an agent with `--web HOST:PORT` or deploy a `WebVerticle`. The API is described
      in OpenAPI 3.1 format at `GET /api/v1/openapi.json`. Every path under `/api/v1/` is also available under `/api/`.

      ----
      $ TOKEN=$(cat "$(curl -s http://127.0.0.1:8080/api/v1/session | grep -o '"tokenFile":"[^"]*' | cut -d'"' -f4)")
      $ curl -s -H "Authorization: Bearer $TOKEN" http://127.0.0.1:8080/api/v1/members
      $ curl -s -H "Authorization: Bearer $TOKEN" -H 'content-type: application/json' -d '{"addresses":["10.0.0.7"]}' http://127.0.0.1:8080/api/v1/join
      ----

      Errors:: Error responses have the content type `application/problem+json` (RFC 9457) and a <<problem,`problem`>> body.
      The API uses the codes of the
      xref:contract.adoc[event bus API], and also 401 (authentication required), 403 (permission denied), 405 (method
      not allowed), 415 (the body is not `application/json`), 421 (the Host header is not allowed) and 429 (too many
      failed logins or concurrent history reads; `retry-after` gives the delay). There are two exceptions: `/health` and
      the checks below it return their own body with 503, and an HTTP/2 request with oversized headers is rejected without a body.

      Access control:: xref:security.adoc#who[Security] describes who can read and act. `GET /api/v1/session` needs no login.
      To authenticate, obtain a session cookie from `POST /api/v1/login`, or send HTTP Basic credentials or a bearer token
      in each request, such as the xref:security.adoc#owner[owner token] for `$TOKEN` above. Bodies have a xref:limits.adoc[size limit], which is 8 KiB for a login.
      A token can also be sent as `X-Gossip-Token: TOKEN`, which takes precedence over `Authorization`.

      [[member-header]]Naming a member:: Behind a load balancer, send `X-Gossip-Member: NAME`, in percent-encoded UTF-8. Any other member responds with 409, and neither
      acts nor audits the request, so you can repeat it. That response lacks the header. Other responses name their member in it, if the request did or the client may read.
      `X-Gossip-Server` is a random ID that tells servers apart until they restart.

      Operations:: Parameters belong in the query unless noted. In a path, `+{name}+` is a member name. For a name that a path
      cannot hold, such as `..`, write `-` and pass the name in the query: `+members/-/why?name=..+`. Bodies are
      `application/json` unless another type is given. Where a `POST` lists no body or no response, it takes or returns
      <<empty,an empty object>>, with status 200.

      Types:: Unless it is marked optional, a field is required in requests and always present in responses.
      Types omit a lower bound of 0 if there is no upper bound. A _timestamp_ is an integer in epoch milliseconds, and
      fields that end in `Millis` are in milliseconds. An _identifier_ is a string of 1 to 255 characters, and a _map_ is an
      object with arbitrary field names, shown as `NAME`.
      An _excerpt_ is an object with the first 100 `items` of a list, by name unless noted, and their `total` number, including those
      not listed. A _filtered excerpt_ lists only items that match the filter, and also has their number in `matching`.

      [#_the_live_stream]
      == Event streams

      With `Accept: text/event-stream`, `GET /api/v1/events` returns a stream of server-sent events. Without this header,
      it returns a page of recent events.

      [cols="2,7",options="header"]
      |===
      |`event:` |`data:`

      |none
      |A member event (body `event`). Its `id:` is `RUN:SEQ`.

      |`relist`
      |`{"run","seq"}`. Events before this ID were missed. Fetch the member list again.

      |`now`
      |`{"run","seq","at","problem"?}`. A heartbeat, sent every five seconds, with the stream position, the current time
      and, if the peer is unavailable, the reason.

      |`partition`
      |The message published on `gossip.partition`. It is also sent to clients that connect during a partition.

      |`user-event`, `conflict`, `foreign`, `recovery`
      |The corresponding event bus message. These events have no ID and are not replayed after a reconnect.
      |===

      To resume after a disconnect, send the last ID in the `Last-Event-ID` header, as browsers do automatically. Without
      this header, the stream starts after the position given by `run` and `since`, or with the next event.

      A client that stops reading for 30 seconds is disconnected. When `maxStreams` streams are open, a new request fails
      with 503, unless another client address has more open streams. In that case, the last stream of that address is closed.
      With xref:dashboard.adoc#mount[the application's login], the server ends each stream regularly, and the client must resume it.

      ----
      $ curl -sN -H "Authorization: Bearer $TOKEN" -H 'accept: text/event-stream' http://127.0.0.1:8080/api/v1/events
      ----

      With the same `Accept` header, `POST /api/v1/query` streams results as they arrive: an `ack` event (body `query-ack`)
      for each acknowledgement and a `response` event (body `query-response`) for each response. The stream ends with
      `done`, which contains all results (body `query-answer`), or with `problem`.
      """;

  private final StringBuilder page = new StringBuilder(TOP);
  private final JsonObject document;

  private RestPage(JsonObject document) {
    this.document = document;
  }

  static String of(JsonObject document) {
    RestPage rest = new RestPage(document);
    rest.operations();
    rest.bodies();
    return rest.page.toString().replace("\n\n\n", "\n\n");
  }

  private void operations() {
    for (Object each : document.getJsonArray("tags")) {
      JsonObject tag = (JsonObject) each;
      String title = tag.getString("description");
      page.append("\n[#").append(ANCHORS.get(tag.getString("name"))).append("]\n== ");
      page.append(title).append('\n');
      for (Map.Entry<String, Object> path : document.getJsonObject("paths")) {
        for (Map.Entry<String, Object> method : (JsonObject) path.getValue()) {
          JsonObject operation = (JsonObject) method.getValue();
          if (operation.getJsonArray("tags").contains(tag.getString("name"))) {
            operation(method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey(), operation);
          }
        }
      }
    }
  }

  private void operation(String title, JsonObject operation) {
    page.append("\n=== ").append(code(title)).append("\n\n");
    page.append(operation.getString("summary")).append(".\n");
    Optional.ofNullable(operation.getString("description"))
        .ifPresent(more -> page.append(more).append("\n"));
    List<JsonObject> parameters =
        operation.getJsonArray("parameters", new JsonArray()).stream()
            .map(JsonObject.class::cast)
            .filter(parameter -> !isMemberInPath(parameter))
            .toList();
    if (!parameters.isEmpty()) {
      page.append(table("2,2,5", "|Parameter |Type |Description"));
      for (JsonObject parameter : parameters) {
        Cells cells =
            Cells.of(parameter.getJsonObject("schema"), parameter.getString("description"));
        String place = parameter.getString("in");
        page.append(
            row(
                code(parameter.getString("name"))
                    + (place.equals("query") ? "" : " (" + place + ")"),
                cells.type(),
                (parameter.getBoolean("required") ? "Required. " : "") + cells.description()));
      }
      page.append("|===\n");
    }
    page.append('\n');
    content(operation.getJsonObject("requestBody"), "Body");
    for (Map.Entry<String, Object> answer : operation.getJsonObject("responses")) {
      if (!answer.getKey().equals("default")) { // that is the problem, told at the top
        content((JsonObject) answer.getValue(), answer.getKey());
      }
    }
  }

  private static boolean isMemberInPath(JsonObject parameter) {
    return parameter.getString("in").equals("path")
        && parameter.getString("description").startsWith("Member name");
  }

  private void content(JsonObject said, String term) {
    if (said == null) {
      return;
    }
    List<String> types = new ArrayList<>();
    List<String> fields = new ArrayList<>();
    for (Map.Entry<String, Object> content : said.getJsonObject("content")) {
      JsonObject schema = ((JsonObject) content.getValue()).getJsonObject("schema");
      boolean json = content.getKey().equals("application/json");
      types.add((json ? "" : "`" + content.getKey() + "`, ") + type(schema));
      fields(fields, "", schema);
    }
    if (types.equals(List.of(EMPTY))) {
      return;
    }
    String meaning = said.getString("description");
    boolean implied = meaning == null || BARE_NOUN.matcher(meaning).matches();
    page.append(term).append(":: ").append(implied ? "" : meaning + ": ");
    page.append(String.join("; or ", types)).append("\n");
    if (!fields.isEmpty()) {
      page.append("+\n--").append(rows(fields)).append("--\n");
    }
  }

  private void bodies() {
    page.append("\n== Bodies\n");
    JsonObject schemas = document.getJsonObject("components").getJsonObject("schemas");
    for (String name : new TreeSet<>(schemas.fieldNames())) {
      JsonObject schema = schemas.getJsonObject(name);
      page.append("\n[#").append(name).append("]\n=== `").append(name).append("`\n\n");
      Optional.ofNullable(schema.getString("title"))
          .ifPresent(title -> page.append(title).append(".\n"));
      Optional.ofNullable(schema.getString("description"))
          .ifPresent(more -> page.append(more).append("\n"));
      List<String> fields = new ArrayList<>();
      fields(fields, "", schema);
      page.append(fields.isEmpty() ? "\n" + type(schema) + ".\n" : rows(fields));
    }
  }

  private static String rows(List<String> fields) {
    return table("3,3,5", "|Field |Type |Description") + String.join("", fields) + "|===\n";
  }

  /** The fields of an object and of the objects in it, by their paths. */
  private static void fields(List<String> rows, String prefix, JsonObject schema) {
    JsonArray required = schema.getJsonArray("required", new JsonArray());
    for (Map.Entry<String, Object> each : schema.getJsonObject(PROPERTIES, new JsonObject())) {
      JsonObject field = (JsonObject) each.getValue();
      String path = prefix + each.getKey();
      String mark = required.contains(each.getKey()) ? "" : " (optional)";
      String description = field.getString("description", "");
      if (path.endsWith("Millis")) {
        description = MILLIS.matcher(description).replaceAll("");
      }
      Cells cells = Cells.of(field, description);
      if (!isExcerpt(schema) || !EXCERPT_FIELDS.contains(cells.description())) {
        rows.add(row(code(path) + mark, cells.type(), cells.description()));
      }
      fields(rows, path + ".", field);
    }
    if (schema.getValue(ITEMS) instanceof JsonObject items) {
      fields(rows, prefix.isEmpty() ? "[]." : prefix.replaceFirst("\\.$", "[]."), items);
    }
    if (schema.getValue(FURTHER) instanceof JsonObject values) {
      fields(rows, prefix + "NAME.", values);
    }
  }

  private static boolean isExcerpt(JsonObject schema) {
    JsonObject fields = schema.getJsonObject(PROPERTIES, new JsonObject());
    return fields.containsKey("total") && fields.containsKey(ITEMS);
  }

  /** The type and description of a value. The type of a timestamp implies its unit. */
  private record Cells(String type, String description) {
    static Cells of(JsonObject schema, String description) {
      String type = RestPage.type(schema);
      return type.contains("integer") && EPOCH.matcher(description).find()
          ? new Cells(
              type.replace("integer", "timestamp"), EPOCH.matcher(description).replaceAll(""))
          : new Cells(type, description);
    }
  }

  private static String type(JsonObject schema) {
    if (schema.containsKey("$ref")) {
      String name = schema.getString("$ref").substring(COMPONENTS.length());
      return "<<" + name + ",`" + name + "`>>";
    }
    for (String choice : List.of("anyOf", "oneOf")) {
      if (schema.containsKey(choice) && !schema.containsKey("type")) {
        return schema.getJsonArray(choice).stream()
            .map(each -> type((JsonObject) each))
            .collect(Collectors.joining(" or "));
      }
    }
    if (schema.containsKey("const")) {
      return code(schema.getValue("const").toString());
    }
    if (schema.containsKey("enum")) {
      return schema.getJsonArray("enum").stream()
          .map(each -> code(each.toString()))
          .collect(Collectors.joining(", "));
    }
    String type = named(schema) + limits(schema);
    return type.equals("string, not empty, at most 255") ? "identifier" : type;
  }

  private static String named(JsonObject schema) {
    if (isExcerpt(schema)) {
      JsonObject fields = schema.getJsonObject(PROPERTIES);
      return (fields.containsKey("matching") ? "filtered excerpt of " : "excerpt of ")
          + type(fields.getJsonObject(ITEMS).getJsonObject(ITEMS));
    }
    if (schema.getValue(ITEMS) instanceof JsonObject items) {
      Object most = schema.getValue("maxItems");
      return "list" + (most == null ? "" : " (at most " + most + ")") + " of " + type(items);
    }
    if (schema.getValue(FURTHER) instanceof JsonObject values) {
      return "map of " + type(values);
    }
    if (schema.getValue(FURTHER) == Boolean.FALSE && !schema.containsKey(PROPERTIES)) {
      return code("{}");
    }
    Object type = schema.getValue("type");
    return type instanceof JsonArray several
        ? several.stream().map(Object::toString).collect(Collectors.joining(" or "))
        : type == null ? "any" : type.toString();
  }

  private static String limits(JsonObject schema) {
    StringBuilder limits = new StringBuilder();
    Object min = schema.getValue("minimum");
    Object max = schema.getValue("maximum");
    if (max != null || (min != null && !min.equals(0))) {
      limits.append(", ").append(min == null ? "up to " + max : min);
      limits.append(min == null ? "" : max == null ? " or more" : " to " + max);
    }
    if (Integer.valueOf(1).equals(schema.getValue("minLength"))) {
      limits.append(", not empty");
    }
    if (schema.containsKey("maxLength")) {
      limits.append(", at most ").append(schema.getValue("maxLength"));
    }
    String pattern = schema.getString("pattern", "");
    boolean base64 = pattern.equals(BASE64);
    limits.append(base64 ? ", base64" : pattern.isEmpty() ? "" : ", matching " + code(pattern));
    return limits.toString();
  }
}
