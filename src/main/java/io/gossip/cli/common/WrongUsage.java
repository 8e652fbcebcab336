package io.gossip.cli.common;

import io.gossip.config.input.OptionRule;

/**
 * An option breaks its rule. The message names the option, where it was set, and the rule, never a
 * key.
 */
public final class WrongUsage extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public WrongUsage(String message) {
    super(OptionRule.shown(message));
  }
}
