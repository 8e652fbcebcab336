package io.gossip.core.message.serf;

import io.gossip.member.Bytes;
import java.util.Optional;

/** Serf's messages and their bytes; pure, so that the core may call it. */
public interface SerfPayloads {
  /** The bytes of a message, type byte included. */
  Bytes encode(SerfMessage message);

  /** The message of these bytes; empty if they are none. */
  Optional<SerfMessage> decode(Bytes bytes);

  /**
   * The payload of an ack that carries this coordinate.
   *
   * @param events one number for the events that we hold, which agents pass over; 0 for none
   */
  Bytes encode(Coordinate coordinate, long events);

  /** The same of a peer that holds no events. */
  default Bytes encode(Coordinate coordinate) {
    return encode(coordinate, 0);
  }

  /** The coordinate in the payload of an ack; empty if there is none or it is not finite. */
  Optional<Coordinate> decodeCoordinate(Bytes payload);

  /** The number for the sender's events in the payload of an ack; 0 if it tells none. */
  long decodeEvents(Bytes payload);
}
