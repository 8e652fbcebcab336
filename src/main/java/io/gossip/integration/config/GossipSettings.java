package io.gossip.integration.config;

import io.gossip.client.GossipClient;
import io.gossip.client.Register;
import io.gossip.client.SharedRegister;
import io.gossip.client.StateClient;
import io.gossip.integration.config.internal.GossipConfigStoreFactory;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Cluster-wide settings. Any peer can write a setting, and the last write wins. {@link
 * GossipConfigStoreFactory} makes the settings available to a {@code ConfigRetriever}. Each setting
 * is a {@link SharedRegister}, and outlives the peer that wrote it.
 *
 * <p>This class is thread-safe; use one instance per peer. Operations fail with the same codes as
 * {@link GossipClient}.
 */
public final class GossipSettings {
  private final StateClient state;
  private final String prefix;

  /** One for each name: writes of this peer must come one after the other. */
  private final Map<String, SharedRegister> registers = new ConcurrentHashMap<>();

  private GossipSettings(StateClient state, String prefix) {
    this.state = state;
    this.prefix = prefix;
  }

  /** Creates an instance for the peer with the default address. */
  public static GossipSettings create(Vertx vertx) {
    return create(vertx, new GossipConfigOptions());
  }

  /** Creates an instance for the peer and key prefix given in the options. */
  public static GossipSettings create(Vertx vertx, GossipConfigOptions options) {
    return new GossipSettings(
        GossipClient.create(vertx, options.getAddress()).state(), options.getPrefix());
  }

  /**
   * Writes a setting, superseding all writes that this peer has seen. Fails with TOO_LARGE if this
   * peer's state would exceed its size limit.
   *
   * @param value any JSON value; {@code null} removes the setting
   */
  public Future<Void> set(String name, Object value) {
    if (name == null || name.isBlank()) {
      return Future.failedFuture(
          new IllegalArgumentException("name must not be empty, was " + name));
    }
    return registers.computeIfAbsent(name, any -> state.register(prefix + name)).set(value);
  }

  /** Removes a setting on all peers. */
  public Future<Void> remove(String name) {
    return set(name, null);
  }

  /** Returns all settings known to this peer, by name. */
  public Future<Map<String, Setting>> list() {
    return state.registers(prefix).map(this::settings);
  }

  private Map<String, Setting> settings(Map<String, Register> registers) {
    Map<String, Setting> settings = new TreeMap<>();
    registers.forEach(
        (name, register) ->
            register
                .winner()
                .filter(winner -> winner.value() != null)
                .ifPresent(
                    winner ->
                        settings.put(
                            name.substring(prefix.length()), Setting.of(winner, register))));
    return settings;
  }
}
