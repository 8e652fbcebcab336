package io.gossip.config.member;

import io.gossip.config.input.OptionRule;
import io.gossip.member.internal.Printable;
import io.gossip.node.GossipOptions;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where the options of a member come from.
 *
 * @param name completes the phrase "options from"
 * @param unread a warning for each configuration file that has no effect
 */
public record OptionSource(String name, List<String> unread) {
  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.ConfigFile");

  public void warnOfUnreadFiles() {
    unread.forEach(LOG::warn);
  }

  /** Returns the line that a member logs when it starts. It contains no key. */
  public String summary(GossipOptions options) {
    List<String> seeds = options.getSeeds();
    return Printable.of(
        "Options from %s; %s; gossip is %s"
            .formatted(
                name,
                seeds.isEmpty()
                    ? "no seeds"
                    : "seeds " + OptionRule.shown(String.join(", ", seeds)),
                encryption(options)));
  }

  private static String encryption(GossipOptions options) {
    if (!options.hasKey()) {
      return "not encrypted";
    }
    if (!options.isVerifyOutgoing()) {
      return "sent unencrypted (verifyOutgoing is false)";
    }
    return options.isVerifyIncoming()
        ? "encrypted"
        : "encrypted, but also accepted unencrypted (verifyIncoming is false)";
  }
}
