package io.gossip.core.serf;

import io.gossip.core.message.serf.KeyResponse;
import io.gossip.member.Bytes;
import io.gossip.member.internal.KeyFingerprint;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * The message with which a member's list of keys says that it cannot save them. Serf accepts such a
 * message, but sends none. It has fingerprints, because Serf logs it.
 */
@NullMarked
final class UnsavedKeys {
  private static final String PREFIX = "no writable keyring; a restart restores ";

  private UnsavedKeys() {}

  /**
   * @param restored the keys after a restart, with the primary key first
   */
  static String message(List<Bytes> restored) {
    return restored.stream().map(KeyFingerprint::of).collect(Collectors.joining(" ", PREFIX, ""));
  }

  static boolean reported(KeyResponse list) {
    return list.message().startsWith(PREFIX);
  }

  static boolean restartLoses(KeyResponse list, Bytes key) {
    return reported(list) && !list.message().contains(KeyFingerprint.of(key));
  }

  static boolean restartActivates(KeyResponse list, Bytes key) {
    return list.message().startsWith(PREFIX + KeyFingerprint.of(key));
  }
}
