package io.gossip.bus.internal;

import io.vertx.core.json.JsonObject;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The body of {@code gossip.decommission}. See {@code schema/decommission-request.json}.
 *
 * @param name the member name of a stopped voter; empty for the node that receives the request
 */
@NullMarked
public record DecommissionRequest(Optional<String> name) {
  private static final String NAME = "name";

  /**
   * Reads a body.
   *
   * @throws io.vertx.core.eventbus.ReplyException BAD_REQUEST if a field breaks its rule
   */
  public static DecommissionRequest of(Object body) {
    Fields fields = Fields.ofRequest(body, NAME);
    return new DecommissionRequest(
        fields.has(NAME) ? Optional.of(Requests.name(NAME, fields.text(NAME))) : Optional.empty());
  }

  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    name.ifPresent(member -> json.put(NAME, member));
    return json;
  }
}
