package io.gossip.client;

import io.gossip.services.keyed.Settings;

/** Lets a simulation derive its settings from the public options, with their defaults. */
public final class SimulatedOptions {
  private SimulatedOptions() {}

  /** Whether the product takes an error of the application for an answer. */
  public static boolean deliberate(Throwable error) {
    return HandlerCalls.deliberate(error);
  }

  public static Settings settings(KeyedOptions options) {
    return options.toSettings();
  }
}
