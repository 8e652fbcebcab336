package io.gossip.integration.resolver;

import io.gossip.config.input.OptionRule;
import io.vertx.codegen.annotations.DataObject;
import io.vertx.codegen.json.annotations.JsonGen;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Options for service resolution. Setters validate their values. */
@DataObject
@JsonGen(publicConverter = false)
public final class ResolverOptions {
  public static final String DEFAULT_ADDRESS = "gossip";
  public static final String DEFAULT_PREFIX = "service.";
  public static final String DEFAULT_PREFER = "any";
  public static final String DEFAULT_ZONE_TAG = "zone";
  public static final int DEFAULT_RTT_SLACK_MILLIS = 2;
  public static final int DEFAULT_RTT_REFRESH_MILLIS = 5_000;
  public static final int DEFAULT_WAIT_MILLIS = 5_000;
  public static final int DEFAULT_MAX_AVOIDED_PERCENT = 50;

  private String address = DEFAULT_ADDRESS;
  private String prefix = DEFAULT_PREFIX;
  private String prefer = DEFAULT_PREFER;
  private String zoneTag = DEFAULT_ZONE_TAG;
  private int rttSlackMillis = DEFAULT_RTT_SLACK_MILLIS;
  private int rttRefreshMillis = DEFAULT_RTT_REFRESH_MILLIS;
  private int waitMillis = DEFAULT_WAIT_MILLIS;
  private int maxAvoidedPercent = DEFAULT_MAX_AVOIDED_PERCENT;

  /** Creates options with default values. */
  public ResolverOptions() {}

  /** Copy constructor. */
  public ResolverOptions(ResolverOptions other) {
    address = other.address;
    prefix = other.prefix;
    prefer = other.prefer;
    zoneTag = other.zoneTag;
    rttSlackMillis = other.rttSlackMillis;
    rttRefreshMillis = other.rttRefreshMillis;
    waitMillis = other.waitMillis;
    maxAvoidedPercent = other.maxAvoidedPercent;
  }

  /**
   * Creates options from JSON. Omitted options keep their defaults.
   *
   * @throws IllegalArgumentException if an option is unknown, has the wrong type or has an invalid
   *     value
   */
  public ResolverOptions(JsonObject json) {
    ResolverOptionsConverter.fromJson(OptionRule.typed(json, ResolverOptions.class), this);
  }

  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    ResolverOptionsConverter.toJson(this, json);
    return json;
  }

  /** Event bus address prefix of the peer to use. Must match that peer's {@code address} option. */
  public ResolverOptions setAddress(String value) {
    address = OptionRule.text("address", value);
    return this;
  }

  public String getAddress() {
    return address;
  }

  /** Prefix of service names in tags and state keys. */
  public ResolverOptions setPrefix(String value) {
    prefix = OptionRule.text("prefix", value);
    return this;
  }

  public String getPrefix() {
    return prefix;
  }

  /**
   * Endpoint selection: {@code any} (all live members that provide the service), {@code zone}
   * (members in the local peer's zone, if any is alive) or {@code rtt} (members with close to the
   * lowest round-trip time).
   */
  public ResolverOptions setPrefer(String value) {
    prefer = OptionRule.oneOf("prefer", value, List.of("any", "zone", "rtt"));
    return this;
  }

  public String getPrefer() {
    return prefer;
  }

  /** Name of the tag that holds a member's zone. */
  public ResolverOptions setZoneTag(String value) {
    zoneTag = OptionRule.text("zoneTag", value);
    return this;
  }

  public String getZoneTag() {
    return zoneTag;
  }

  /**
   * Amount by which a member's round-trip time may exceed the lowest, 0 to 60,000 ms. Used when
   * {@code prefer} is {@code rtt}.
   */
  public ResolverOptions setRttSlackMillis(int value) {
    rttSlackMillis = OptionRule.range("rttSlackMillis", value, 0, 60_000);
    return this;
  }

  public int getRttSlackMillis() {
    return rttSlackMillis;
  }

  /**
   * Interval between refreshes of the round-trip times, 100 to 3,600,000 ms. Used when {@code
   * prefer} is {@code rtt}.
   */
  public ResolverOptions setRttRefreshMillis(int value) {
    rttRefreshMillis = OptionRule.range("rttRefreshMillis", value, 100, 3_600_000);
    return this;
  }

  public int getRttRefreshMillis() {
    return rttRefreshMillis;
  }

  /** Maximum time that a request waits for the initial member list, 1 to 600,000 ms. */
  public ResolverOptions setWaitMillis(int value) {
    waitMillis = OptionRule.range("waitMillis", value, 1, 600_000);
    return this;
  }

  public int getWaitMillis() {
    return waitMillis;
  }

  /**
   * Largest share of a service's members that requests avoid because they do not respond to pings,
   * 0 to 100 percent. One member always remains. 0 disables these pings.
   */
  public ResolverOptions setMaxAvoidedPercent(int value) {
    maxAvoidedPercent = OptionRule.range("maxAvoidedPercent", value, 0, 100);
    return this;
  }

  public int getMaxAvoidedPercent() {
    return maxAvoidedPercent;
  }
}
