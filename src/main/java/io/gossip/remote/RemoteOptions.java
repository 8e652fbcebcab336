package io.gossip.remote;

import io.gossip.remote.internal.RemoteWire;
import java.util.List;

/**
 * Timeout and wire settings for querying a remote peer.
 *
 * @param timeoutMillis timeout of a TCP response, and of each page over UDP, 1 to 600,000 ms
 * @param attempts number of times a page is requested within the timeout, 1 to 100; more attempts
 *     tolerate more packet loss
 * @param label see {@link #withLabel}
 * @param keys see {@link #withKeys}
 */
public record RemoteOptions(long timeoutMillis, int attempts, String label, List<String> keys) {
  public RemoteOptions {
    if (timeoutMillis < 1 || timeoutMillis > 600_000) {
      throw new IllegalArgumentException(
          "timeoutMillis must be between 1 and 600000, was " + timeoutMillis);
    }
    if (attempts < 1 || attempts > 100) {
      throw new IllegalArgumentException("attempts must be between 1 and 100, was " + attempts);
    }
    keys = List.copyOf(keys);
    RemoteWire.of(label, keys); // Checks both.
  }

  /** Creates options for a cluster without encryption or a label, with up to four attempts. */
  public static RemoteOptions plain(long timeoutMillis) {
    return new RemoteOptions(timeoutMillis, 4, "", List.of());
  }

  /**
   * Returns a copy with the given cluster label.
   *
   * @param label at most 255 bytes of UTF-8; empty for no label
   */
  public RemoteOptions withLabel(String label) {
    return new RemoteOptions(timeoutMillis, attempts, label, keys);
  }

  /**
   * Returns a copy with the given encryption keys.
   *
   * @param keys base64-encoded keys of 16, 24 or 32 bytes, primary key first; empty for no
   *     encryption
   * @throws IllegalArgumentException if a key is invalid; the message does not include the key
   */
  public RemoteOptions withKeys(List<String> keys) {
    return new RemoteOptions(timeoutMillis, attempts, label, keys);
  }

  /** Omits the keys. */
  @Override
  public String toString() {
    return "RemoteOptions[timeoutMillis=%d, attempts=%d, label=%s]"
        .formatted(timeoutMillis, attempts, label);
  }
}
