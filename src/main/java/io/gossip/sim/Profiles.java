package io.gossip.sim;

import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.Setting;
import java.util.EnumMap;
import java.util.Map;

/**
 * Settings of the protocol by their names, so that a scenario can be written down. The names are
 * those of {@code GossipOptions}; switches are 0 or 1.
 */
public final class Profiles {
  private Profiles() {}

  /**
   * The settings of a profile.
   *
   * @param name {@code lan}, {@code wan} or {@code local}
   */
  public static ProtocolConfig of(String name) {
    return ProtocolConfig.ofProfile(name);
  }

  /**
   * The settings of a profile with some of them changed.
   *
   * @param name {@code lan}, {@code wan} or {@code local}
   * @param changed settings by name; times are in milliseconds
   * @throws IllegalArgumentException naming the setting that there is not, or that breaks its rule
   */
  public static ProtocolConfig of(String name, Map<String, Long> changed) {
    Map<Setting, Long> settings = new EnumMap<>(Setting.class);
    changed.forEach(
        (option, value) ->
            settings.put(
                Setting.of(option)
                    .orElseThrow(
                        () ->
                            new IllegalArgumentException(
                                "\"" + option + "\" is not a protocol setting")),
                value));
    return Setting.change(of(name), settings);
  }
}
