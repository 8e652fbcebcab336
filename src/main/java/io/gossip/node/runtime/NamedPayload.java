package io.gossip.node.runtime;

import io.gossip.member.Bytes;
import org.jspecify.annotations.NullMarked;

/** The body of a request or a message on a link: a short text, then the application's payload. */
@NullMarked
record NamedPayload(String name, Bytes payload) {
  private static final int LENGTH = 2;

  Bytes encode() {
    Bytes text = Bytes.ofText(name);
    byte[] bytes = new byte[LENGTH + text.length() + payload.length()];
    bytes[0] = (byte) (text.length() >> 8);
    bytes[1] = (byte) text.length();
    text.copyTo(bytes, LENGTH);
    payload.copyTo(bytes, LENGTH + text.length());
    return Bytes.wrap(bytes);
  }

  static NamedPayload decode(Bytes body) {
    int start = body.length() < LENGTH ? LENGTH : LENGTH + (body.at(0) << 8 | body.at(1));
    if (start > body.length()) {
      throw new IllegalArgumentException(
          "the body must have at least " + start + " bytes, had " + body.length());
    }
    return new NamedPayload(
        body.slice(LENGTH, start - LENGTH).text(), body.view(start, body.length() - start));
  }
}
