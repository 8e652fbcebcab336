package io.gossip.node.runtime;

import io.gossip.config.input.Loopback;
import io.gossip.config.input.OptionRule;
import io.gossip.member.HostAndPort;
import io.gossip.member.Member;
import io.gossip.member.internal.Printable;
import io.gossip.node.GossipOptions;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps a peer on loopback unless it has a key, or its user has chosen to run without one.
 * Otherwise any host that can reach the peer could join. Host names are never looked up, so the
 * result does not depend on DNS.
 */
@NullMarked
final class NetworkRule {
  private static final String REMEDIES =
      "Set encrypt to a key from \"gossip keygen\", the same on all members. For a cluster that"
          + " runs without a key, set it to none, which lets any host join.";

  private NetworkRule() {}

  /** Throws an {@link IllegalArgumentException} if the options break the rule. */
  static void checkOptions(GossipOptions options) {
    if (GossipOptions.NO_ENCRYPTION.equals(options.getEncrypt()) && options.getKeyring() != null) {
      throw new IllegalArgumentException(
          "encrypt must not be none if keyring is set. Remove encrypt to use the keys in the"
              + " keyring, or remove keyring to run without a key.");
    }
    require(options, "The host", options.getHost());
    if (options.getAdvertiseHost() != null) {
      require(options, "The advertised host", options.getAdvertiseHost());
    }
    for (String seed : options.getSeeds()) {
      require(options, "The seed", HostAndPort.parseMember(seed, 0).host());
    }
  }

  /**
   * Throws an {@link IllegalArgumentException} if a stored member breaks the rule. Those that have
   * left count too: after a full stop, they are the only sign that this peer has a cluster.
   */
  static void checkStored(GossipOptions options, List<Member> stored) {
    for (Member member : stored) {
      Optional<String> refusal = refusal(options, "The stored member at", member.address().host());
      if (refusal.isPresent()) {
        throw new IllegalArgumentException(
            refusal.get() + " To stay on loopback, use a new store.");
      }
    }
  }

  /** Returns why the peer must not join through this host; empty if it may. */
  static Optional<String> joinRefusal(GossipOptions options, HostAndPort host) {
    return refusal(options, "The address", host.host());
  }

  /** Returns the log line of a peer that listens on loopback only because of this rule. */
  static Optional<String> notice(GossipOptions options) {
    return options.toJson().containsKey("host") || mayUseNetwork(options)
        ? Optional.empty()
        : Optional.of(
            "Only members on this host can join, because the option encrypt is not set. "
                + REMEDIES);
  }

  private static boolean mayUseNetwork(GossipOptions options) {
    return options.getEncrypt() != null || options.getKeyring() != null;
  }

  private static void require(GossipOptions options, String subject, String host) {
    Optional<String> refusal = refusal(options, subject, host);
    if (refusal.isPresent()) {
      throw new IllegalArgumentException(refusal.get());
    }
  }

  private static Optional<String> refusal(GossipOptions options, String subject, String host) {
    return mayUseNetwork(options) || Loopback.is(host)
        ? Optional.empty()
        : Optional.of(
            "%s %s is not a loopback address, and the option encrypt is not set. %s"
                .formatted(subject, Printable.of(OptionRule.shown(host)), REMEDIES));
  }
}
