package io.gossip.integration.discovery;

import io.gossip.config.input.OptionRule;
import io.vertx.codegen.annotations.DataObject;
import io.vertx.codegen.json.annotations.JsonGen;
import io.vertx.core.json.JsonObject;

/** Options shared by the service importer and exporter. Setters validate their values. */
@DataObject
@JsonGen(publicConverter = false)
public final class DiscoveryOptions {
  public static final String DEFAULT_ADDRESS = "gossip";
  public static final String DEFAULT_PREFIX = "service.";
  public static final String DEFAULT_RECORD_PREFIX = "record.";

  private String address = DEFAULT_ADDRESS;
  private String prefix = DEFAULT_PREFIX;
  private String recordPrefix = DEFAULT_RECORD_PREFIX;

  /** Creates options with default values. */
  public DiscoveryOptions() {}

  /** Copy constructor. */
  public DiscoveryOptions(DiscoveryOptions other) {
    address = other.address;
    prefix = other.prefix;
    recordPrefix = other.recordPrefix;
  }

  /**
   * Creates options from JSON. Omitted options keep their defaults.
   *
   * @throws IllegalArgumentException if an option is unknown, has the wrong type or has an invalid
   *     value
   */
  public DiscoveryOptions(JsonObject json) {
    DiscoveryOptionsConverter.fromJson(OptionRule.typed(json, DiscoveryOptions.class), this);
  }

  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    DiscoveryOptionsConverter.toJson(this, json);
    return json;
  }

  /** Event bus address prefix of the peer to use. Must match that peer's {@code address} option. */
  public DiscoveryOptions setAddress(String value) {
    address = OptionRule.text("address", value);
    return this;
  }

  public String getAddress() {
    return address;
  }

  /** Prefix of service names in tags and state keys whose value is a port. */
  public DiscoveryOptions setPrefix(String value) {
    prefix = OptionRule.text("prefix", value);
    return this;
  }

  public String getPrefix() {
    return prefix;
  }

  /** Prefix of registration IDs in state keys whose value is a complete service record. */
  public DiscoveryOptions setRecordPrefix(String value) {
    recordPrefix = OptionRule.text("recordPrefix", value);
    return this;
  }

  public String getRecordPrefix() {
    return recordPrefix;
  }
}
