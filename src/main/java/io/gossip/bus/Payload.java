package io.gossip.bus;

import io.gossip.isolation.UserJson;
import io.gossip.member.Bytes;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;

/** A message that carries an application payload. */
public interface Payload {
  /** The payload as it was sent. */
  Bytes payload();

  /** The payload as a Vert.x buffer. */
  default Buffer buffer() {
    return Buffer.buffer(payload().toArray());
  }

  /**
   * The payload as JSON.
   *
   * @throws io.vertx.core.json.DecodeException if it is not a JSON object
   */
  default JsonObject json() {
    return UserJson.object(buffer());
  }
}
