package io.gossip.cli.agent;

import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.ForeignTraffic;
import io.gossip.bus.internal.LocalBus;
import io.gossip.member.internal.Printable;
import io.vertx.core.Vertx;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What an agent logs besides the peer itself, which tells who comes and goes. Texts of the network
 * are made printable first.
 */
final class AgentLog {
  private static final Logger LOG = LoggerFactory.getLogger("gossip");

  private AgentLog() {}

  static void follow(Vertx vertx, String address) {
    new LocalBus(vertx)
        .listen(new Addresses(address).foreign(), json -> foreign(ForeignTraffic.ofJson(json)));
  }

  private static void foreign(ForeignTraffic traffic) {
    String reason = Printable.of(traffic.reason());
    LOG.warn(
        "rejected traffic from a different cluster at {}: {} ({} so far)",
        traffic.source(),
        reason,
        traffic.count());
  }
}
