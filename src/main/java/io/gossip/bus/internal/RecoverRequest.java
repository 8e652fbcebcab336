package io.gossip.bus.internal;

import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The body of {@code gossip.recover}. See {@code schema/recover-request.json}.
 *
 * @param keep the ID of the data to keep; empty for a recovery from a lost quorum
 */
public record RecoverRequest(Optional<String> keep) {
  private static final String KEEP = "keep";
  private static final Pattern ID = Pattern.compile("[0-9]{1,19}(-[0-9]{1,19})?");

  /**
   * Reads a body.
   *
   * @throws io.vertx.core.eventbus.ReplyException BAD_REQUEST if a field breaks its rule
   */
  public static RecoverRequest of(Object body) {
    Fields fields = Fields.ofRequest(body, KEEP);
    if (!fields.has(KEEP)) {
      return new RecoverRequest(Optional.empty());
    }
    String keep = fields.text(KEEP);
    if (!ID.matcher(keep).matches()) {
      throw Fields.wrong(KEEP, "a data ID: a number, or two numbers joined by a hyphen", keep);
    }
    return new RecoverRequest(Optional.of(keep));
  }

  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    keep.ifPresent(id -> json.put(KEEP, id));
    return json;
  }
}
