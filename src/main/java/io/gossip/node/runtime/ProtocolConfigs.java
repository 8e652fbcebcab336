package io.gossip.node.runtime;

import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.ProtocolConfig.Gossiping;
import io.gossip.core.protocol.Setting;
import io.gossip.node.GossipOptions;
import io.vertx.core.json.JsonObject;
import java.util.EnumMap;
import java.util.Map;

/** Lays the options that were set over their profile. */
final class ProtocolConfigs {
  /** One in a minute costs a peer of the group about a byte a second. */
  private static final long CANARY_MILLIS = 180_000;

  private ProtocolConfigs() {}

  static ProtocolConfig of(String profile, GossipOptions set) {
    JsonObject given = set.toJson();
    Map<Setting, Long> changed = new EnumMap<>(Setting.class);
    changed.put(Setting.CANARY_INTERVAL, CANARY_MILLIS);
    for (Setting setting : Setting.values()) {
      Object value = given.getValue(setting.option());
      if (value instanceof Boolean on) {
        changed.put(setting, on ? 1L : 0L);
      } else if (value instanceof Number number) {
        changed.put(setting, number.longValue());
      }
    }
    return Setting.change(ProtocolConfig.ofProfile(profile), changed);
  }

  /** The same with less room in each packet. */
  static ProtocolConfig without(int bytes, ProtocolConfig config) {
    Gossiping gossip = config.gossip();
    Gossiping less =
        new Gossiping(
            gossip.nodes(),
            gossip.intervalMillis(),
            gossip.retransmitMult(),
            gossip.toTheDeadMillis(),
            gossip.packetBytes() - bytes);
    return new ProtocolConfig(
        config.probing(),
        config.suspicions(),
        less,
        config.repair(),
        config.memory(),
        config.lifeguard(),
        config.departures(),
        config.detection(),
        config.operations());
  }
}
