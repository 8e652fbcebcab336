package io.gossip.bus.internal;

import io.gossip.member.Bytes;

/**
 * Internal messages between cluster managers. They use the transport of application messages, but
 * applications can neither send nor receive them.
 */
public final class ClusterMessage {
  /** No text or JSON payload starts with these bytes. */
  private static final byte[] MARK = {0, (byte) 0xff, 'v', 'e', 'r', 't', 'x', 1};

  private ClusterMessage() {}

  /** Wraps content in the payload of a cluster message. */
  public static Bytes payload(Bytes content) {
    byte[] all = new byte[MARK.length + content.length()];
    System.arraycopy(MARK, 0, all, 0, MARK.length);
    content.copyTo(all, MARK.length);
    return Bytes.wrap(all);
  }

  /** Returns whether the payload is a cluster message. */
  public static boolean is(Bytes payload) {
    if (payload.length() < MARK.length) {
      return false;
    }
    for (int i = 0; i < MARK.length; i++) {
      if (payload.at(i) != (MARK[i] & 0xff)) {
        return false;
      }
    }
    return true;
  }

  /** Returns the content that {@link #payload} wrapped. */
  public static Bytes content(Bytes payload) {
    return payload.slice(MARK.length, payload.length() - MARK.length);
  }
}
