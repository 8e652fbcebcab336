package io.gossip.integration.config;

import io.gossip.config.input.OptionRule;
import io.vertx.codegen.annotations.DataObject;
import io.vertx.codegen.json.annotations.JsonGen;
import io.vertx.core.json.JsonObject;

/** Options for the gossip configuration store. Setters validate their values. */
@DataObject
@JsonGen(publicConverter = false)
public final class GossipConfigOptions {
  public static final String DEFAULT_ADDRESS = "gossip";
  public static final String DEFAULT_PREFIX = "config.";
  public static final String DEFAULT_SOURCES = "";

  private String address = DEFAULT_ADDRESS;
  private String prefix = DEFAULT_PREFIX;
  private String sources = DEFAULT_SOURCES;

  /** Creates options with default values. */
  public GossipConfigOptions() {}

  /** Copy constructor. */
  public GossipConfigOptions(GossipConfigOptions other) {
    address = other.address;
    prefix = other.prefix;
    sources = other.sources;
  }

  /**
   * Creates options from JSON. Omitted options keep their defaults.
   *
   * @throws IllegalArgumentException if an option is unknown, has the wrong type or has an invalid
   *     value
   */
  public GossipConfigOptions(JsonObject json) {
    GossipConfigOptionsConverter.fromJson(OptionRule.typed(json, GossipConfigOptions.class), this);
  }

  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    GossipConfigOptionsConverter.toJson(this, json);
    return json;
  }

  /** Event bus address prefix of the peer to use. Must match that peer's {@code address} option. */
  public GossipConfigOptions setAddress(String value) {
    address = OptionRule.text("address", value);
    return this;
  }

  public String getAddress() {
    return address;
  }

  /**
   * Prefix of the state keys that hold settings. Use a different prefix for each application in a
   * cluster to keep their settings separate.
   */
  public GossipConfigOptions setPrefix(String value) {
    prefix = OptionRule.text("prefix", value);
    return this;
  }

  public String getPrefix() {
    return prefix;
  }

  /**
   * Configuration key under which the owner and version of each setting are reported. Empty to omit
   * them.
   */
  public GossipConfigOptions setSources(String value) {
    if (value == null) {
      throw OptionRule.broken("sources", "be a string", null);
    }
    sources = value;
    return this;
  }

  public String getSources() {
    return sources;
  }
}
