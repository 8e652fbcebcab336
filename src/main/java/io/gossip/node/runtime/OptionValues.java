package io.gossip.node.runtime;

import static java.util.Objects.requireNonNullElse;

import io.gossip.core.peer.PacketRoutes;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.state.StateConfig;
import io.gossip.member.Dialect;
import io.gossip.member.HostAndPort;
import io.gossip.node.GossipOptions;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Converts {@link GossipOptions} to the internal values with which a peer runs. */
@NullMarked
public final class OptionValues {
  private static final int DNS_PORT = 53;
  private static final long VIEW_INTERVAL_MILLIS = 10_000;

  private OptionValues() {}

  /**
   * Returns the profile's configuration with the options applied.
   *
   * @throws IllegalArgumentException if two options conflict
   */
  public static ProtocolConfig protocol(GossipOptions options) {
    return ProtocolConfigs.of(options.getProfile(), options);
  }

  static Dialect dialect(GossipOptions options) {
    return Dialect.ofText(options.getDialect());
  }

  static PacketRoutes.Mode packetMode(GossipOptions options) {
    if (options.getTransport().equals("tcp")) {
      return PacketRoutes.Mode.ALWAYS;
    }
    // A fallback would keep the members that tcpPings: false is meant to evict.
    return protocol(options).probing().tcpPings()
        ? PacketRoutes.Mode.AS_NEEDED
        : PacketRoutes.Mode.NEVER;
  }

  static @Nullable HostAndPort dnsServer(GossipOptions options) {
    String server = options.getDnsServer();
    return server == null ? null : HostAndPort.parse(server, DNS_PORT);
  }

  /** The interval at which the peer updates {@code gossip.view}; 0 for never. */
  public static long viewInterval(GossipOptions options) {
    return state(options).enabled()
        ? requireNonNullElse(options.getStateViewIntervalMillis(), VIEW_INTERVAL_MILLIS)
        : 0;
  }

  public static StateConfig state(GossipOptions options) {
    StateConfig usual = StateConfig.DEFAULT;
    return new StateConfig(
        requireNonNullElse(options.getState(), true),
        requireNonNullElse(options.getStateRepairIntervalMillis(), usual.repairMillis()),
        requireNonNullElse(options.getStateKeepAbsentMillis(), usual.keepAbsentMillis()),
        requireNonNullElse(options.getStateTombstoneMillis(), usual.tombstoneMillis()),
        usual.deltaBytes(),
        requireNonNullElse(options.getStateMaxBytes(), usual.maxBytes()));
  }
}
