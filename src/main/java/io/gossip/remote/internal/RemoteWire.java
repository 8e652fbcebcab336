package io.gossip.remote.internal;

import io.gossip.core.wire.Keyring;
import io.gossip.core.wire.WireOptions;
import io.gossip.remote.RemoteOptions;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Converts {@link RemoteOptions} to the settings of the codecs. */
@NullMarked
public final class RemoteWire {
  private RemoteWire() {}

  static WireOptions of(RemoteOptions options) {
    return of(options.label(), options.keys());
  }

  public static WireOptions of(String label, List<String> keys) {
    Keyring keyring = keys.isEmpty() ? Keyring.off() : Keyring.ofBase64(keys);
    return WireOptions.PLAIN.withLabel(label).withKeyring(keyring);
  }
}
