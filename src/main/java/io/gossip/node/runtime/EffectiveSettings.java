package io.gossip.node.runtime;

import io.gossip.bus.internal.VertxNode;
import io.gossip.core.protocol.Hash64;
import io.gossip.isolation.JsonFormat;
import io.gossip.member.Bytes;
import io.gossip.monitoring.BuildInfo;
import io.gossip.node.GossipOptions;
import io.vertx.core.json.JsonObject;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * What a peer tells its group of how it is set: the version of its software, a hash over all
 * settings that the members of a group should share, and those that are not as its profile has
 * them. Options that are a peer's own affair, such as its name, addresses and keys, have no part in
 * it.
 */
public final class EffectiveSettings {
  /** Of the whole value: it has to fit a packet, and everybody keeps it of everybody. */
  public static final int MAX_BYTES = 900;

  private static final Set<String> OWN_AFFAIRS =
      Set.of(
          "name",
          "address",
          "host",
          "port",
          "advertiseHost",
          "advertisePort",
          "seeds",
          "tags",
          "encrypt",
          "keyring",
          "signingKey",
          "memberKeys",
          "storage",
          "dnsServer",
          "transport",
          "replayEvents");

  /** Never changed, so that all threads may read it. */
  private static final JsonObject DEFAULTS = new GossipOptions().toJson();

  private EffectiveSettings() {}

  /**
   * {@code {"version":TEXT,"hash":HEX,"set":{OPTION:VALUE,…},"more":true?}}; {@code more} says that
   * there was no room for all.
   */
  public static Bytes value(GossipOptions configured) {
    GossipOptions options = withoutClusterDefault(configured);
    String all = all(options);
    JsonObject set = new JsonObject();
    JsonObject value =
        new JsonObject()
            .put("version", BuildInfo.version())
            .put("hash", HexFormat.of().toHexDigits(new Hash64().add(all).value()))
            .put("set", set)
            .put("more", true); // The flag also counts towards the limit.
    boolean complete = true;
    JsonObject given = options.toJson();
    for (Map.Entry<String, Object> option : given) {
      if (!OWN_AFFAIRS.contains(option.getKey()) && matters(given, option.getKey(), all)) {
        set.put(option.getKey(), option.getValue());
        if (bytes(value).length() > MAX_BYTES) {
          set.remove(option.getKey());
          complete = false;
        }
      }
    }
    if (complete) {
      value.remove("more");
    }
    return bytes(value);
  }

  /** Agents and clustered nodes have different defaults for one option, which is not drift. */
  private static GossipOptions withoutClusterDefault(GossipOptions options) {
    if (!Objects.equals(options.getRejoinMinMillis(), VertxNode.REJOIN_MIN_MILLIS)) {
      return options;
    }
    GossipOptions unset = new GossipOptions(options).setRejoinMinMillis(null);
    try {
      OptionValues.protocol(unset);
      return unset;
    } catch (IllegalArgumentException e) {
      return options; // rejoinMaxMillis is below an agent's default minimum
    }
  }

  /** Whether the option says anything that would not be so without it. */
  private static boolean matters(JsonObject given, String option, String all) {
    if (Objects.equals(given.getValue(option), DEFAULTS.getValue(option))) {
      return false; // most are, and to build options without each takes a tenth of a cold join
    }
    JsonObject without = given.copy();
    without.remove(option);
    try {
      return !all(new GossipOptions(without)).equals(all);
    } catch (IllegalArgumentException e) {
      return true; // another option holds only together with this one
    }
  }

  /** The text that is hashed. Append a new option only if it differs from its default. */
  private static String all(GossipOptions options) {
    GossipOptions defaults = new GossipOptions().setProfile(options.getProfile());
    return String.join(
        " ",
        SettingsText.of(OptionValues.protocol(options), OptionValues.protocol(defaults)),
        SettingsText.of(OptionValues.state(options), OptionValues.state(defaults)),
        OptionValues.dialect(options).text(),
        options.getLabel(),
        "" + OptionValues.viewInterval(options),
        "" + options.isCompression(),
        "" + options.isVerifyIncoming(),
        "" + options.isVerifyOutgoing(),
        "" + options.getTcpTimeoutMillis());
  }

  private static Bytes bytes(JsonObject value) {
    return JsonFormat.bytes(value);
  }
}
