package io.gossip.cli;

import io.gossip.cli.common.MemberTable;
import io.gossip.cli.common.Payload;
import io.gossip.isolation.JsonFormat;
import io.gossip.member.internal.Printable;
import io.vertx.core.json.JsonObject;
import java.time.Instant;

/** One event of the live stream as one line. */
final class EventLine {
  private EventLine() {}

  static String of(JsonObject event) {
    Long at = event.getLong("at");
    Instant time = at == null ? Instant.now() : Instant.ofEpochMilli(at);
    String type = event.getString("type");
    return Printable.of(time + " " + type + " " + about(type, event));
  }

  private static String about(String type, JsonObject event) {
    JsonObject member = event.getJsonObject("member");
    if (member != null) {
      return member(event, member);
    }
    if (type.equals("user-event")) {
      String payload = Payload.decode(event.getString("payload", ""));
      String name = event.getString("name") + " (" + event.getLong("lamport") + ")";
      return payload.isEmpty() ? name : name + ": " + payload;
    }
    if (type.equals("recovery")) {
      return event.getString("message");
    }
    return JsonFormat.text(event);
  }

  private static String member(JsonObject event, JsonObject member) {
    String reason = event.getString("reason", "");
    String said = member.getString("name") + " " + MemberTable.address(member);
    return reason.isEmpty() ? said : said + ": " + reason;
  }
}
