package io.gossip.node.runtime;

import io.gossip.core.serf.Keys;
import io.gossip.core.wire.Keyring;
import io.gossip.core.wire.WireOptions;
import io.gossip.isolation.Workers;
import io.gossip.member.Bytes;
import io.gossip.member.Member;
import io.gossip.member.internal.PeerProblems;
import io.gossip.member.internal.Problem;
import io.gossip.node.GossipOptions;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;

/** The keys of a running node: in use by its sockets, and kept in a file if there is one. */
final class NodeKeys implements Keys {
  private final Keyring keyring;
  private final KeyringFile file;
  private final List<Bytes> configured;
  private boolean confirmed;

  /** The keys that a restart would load. */
  private List<Bytes> saved;

  /**
   * @param file {@code null} if the keys are not kept
   * @param configured the key of the option {@code encrypt}, if it is set
   */
  NodeKeys(Keyring keyring, KeyringFile file, List<Bytes> configured) {
    this.keyring = keyring;
    this.file = file;
    this.configured = configured;
    this.saved = keyring.keys();
  }

  /** What the group of these options has agreed on. */
  WireOptions wire(GossipOptions options) {
    return WireOptions.PLAIN
        .withLabel(options.getLabel())
        .withKeyring(keyring)
        .withVerification(options.isVerifyIncoming(), options.isVerifyOutgoing())
        .withCompression(options.isCompression());
  }

  /** Asks for an update of the configuration once a rotation has removed its key. */
  Optional<Problem> notice() {
    if (configured.isEmpty() || keyring.keys().containsAll(configured)) {
      return Optional.empty();
    }
    String text =
        "a rotation has removed the key in the option encrypt. "
            + (file == null
                ? "This peer has no keyring, so it cannot rejoin with that key after a restart"
                : "This peer uses its keyring, but a new member cannot join with that key");
    return Optional.of(PeerProblems.of(PeerProblems.RETIRED_KEY, text));
  }

  /** Protects the keyring once this peer has met a member with its keys. */
  void changed(Vertx vertx, Member member) {
    if (file != null && !confirmed && !member.self() && member.state().present()) {
      confirmed = true;
      Workers.FILES.run(
          vertx,
          () -> {
            file.confirm();
            return null;
          });
    }
  }

  @Override
  public boolean encrypted() {
    return !keyring.isEmpty();
  }

  @Override
  public List<Bytes> all() {
    return keyring.keys();
  }

  @Override
  public List<Bytes> restoredIfUnsaved() {
    return file == null || !saved.equals(keyring.keys()) ? saved : List.of();
  }

  @Override
  public void install(Bytes key) {
    keyring.add(key);
    keep();
  }

  @Override
  public void use(Bytes key) {
    keyring.use(key);
    keep();
  }

  @Override
  public void remove(Bytes key) {
    boolean installed = keyring.keys().contains(key);
    keyring.remove(key);
    // First, so that a crash cannot leave a keyring that lacks the key without a record of why.
    if (installed && file != null) {
      file.retire(key);
    }
    keep();
  }

  /**
   * As in Serf, a key that could not be kept holds until the restart: to give it back would cut
   * this member off from a rotation that the others go on with.
   */
  private void keep() {
    if (file != null) {
      file.confirm();
      file.write(keyring.toBase64());
      saved = keyring.keys();
    }
  }
}
