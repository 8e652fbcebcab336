package io.gossip.web.api;

import io.vertx.core.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** What one member runs and holds ({@code schema/member-services.json}). */
@NullMarked
final class MemberServices {
  private MemberServices() {}

  /** Whether the reply of {@code gossip.consumers} lists the member as a clustered node. */
  private static boolean isNode(String member, JsonObject consumers) {
    return ServiceList.objects(consumers.getJsonArray("nodes")).stream()
        .anyMatch(node -> node.getString("name").equals(member));
  }

  /** Combines the list with the replies of {@code gossip.consumers} and {@code gossip.cluster}. */
  static JsonObject of(String member, ServiceList list, JsonObject consumers, JsonObject cluster) {
    JsonObject json = list.ofMember(member);
    JsonObject data = cluster.getJsonObject("sharedData", new JsonObject()).getJsonObject("data");
    if (data != null) {
      JsonObject locks = locks(member, data.getJsonObject("locks"));
      // A member with the option sharedData holds locks without being an event bus node.
      if (isNode(member, consumers) || !locks.getJsonArray("items").isEmpty()) {
        json.put("locks", locks);
      }
    }
    if (isNode(member, consumers)) {
      List<JsonObject> addresses =
          ServiceList.objects(consumers.getJsonArray("addresses")).stream()
              .filter(each -> each.getJsonObject("nodes").containsKey(member))
              .toList();
      json.put(
          "addresses",
          ServiceList.limited(
              addresses,
              each ->
                  new JsonObject()
                      .put("address", each.getString("address"))
                      .put("handlers", each.getJsonObject("nodes").getInteger(member))));
    }
    return json;
  }

  private static JsonObject locks(String member, JsonObject all) {
    List<JsonObject> listed = ServiceList.objects(all.getJsonArray("items"));
    return ServiceList.limited(
            listed.stream().filter(lock -> lock.getString("member").equals(member)).toList(),
            lock ->
                new JsonObject()
                    .put("name", lock.getString("name"))
                    .put("fence", lock.getLong("fence"))
                    .put("since", lock.getLong("since"))
                    .put("waiting", lock.getLong("waiting")))
        .put("complete", listed.size() == all.getInteger("total"));
  }
}
