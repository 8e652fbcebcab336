package io.gossip.node.runtime;

import io.gossip.core.peer.PacketRoutes;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.wire.PacketCodec;
import io.gossip.core.wire.StreamCodec;
import io.gossip.core.wire.WireOptions;
import io.gossip.node.GossipOptions;
import io.gossip.node.UserState;
import io.gossip.node.stats.Counters;
import io.gossip.node.stats.Faults;
import io.gossip.node.stats.ForeignSources;
import io.gossip.node.stats.MemberReport;
import io.gossip.node.stats.MonotonicClock;
import io.gossip.node.stats.Timings;
import io.gossip.node.tracking.AddressMirror;
import io.gossip.node.tracking.Asked;
import io.gossip.node.tracking.AwaitedConfirmations;
import io.gossip.node.tracking.EvidenceCache;
import io.gossip.node.tracking.Joins;
import io.gossip.node.tracking.Leave;
import io.gossip.node.tracking.MembershipLog;
import io.gossip.node.transport.AddressReach;
import io.gossip.node.transport.AdvertisedAddress;
import io.gossip.node.transport.DatagramsFirst;
import io.gossip.node.transport.InboundStreams;
import io.gossip.node.transport.NodeResources;
import io.gossip.node.transport.OutboundStreams;
import io.gossip.node.transport.PacketDoor;
import io.gossip.node.transport.PacketFallback;
import io.gossip.node.transport.PeerInputs;
import io.gossip.node.transport.ProtocolPeriod;
import io.gossip.node.transport.SeedNames;
import io.gossip.node.transport.WakeupQueue;
import io.gossip.node.transport.WatchStreams;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a running node consists of beside its peer. */
record NodeParts(
    String label,
    MonotonicClock clock,
    Counters counters,
    Faults faults,
    PeerInputs inputs,
    PacketDoor packets,
    PacketFallback fallback,
    InboundStreams inbound,
    OutboundStreams outbound,
    WatchStreams watches,
    WakeupQueue wakeups,
    SeedNames seeds,
    Joins joins,
    AwaitedConfirmations confirmations,
    Asked asked,
    Leave leave,
    ForeignSources foreign,
    NodeKeys keys,
    NodeListener listener,
    CarriedState carried,
    Timings timings,
    AdvertisedAddress advertised,
    AddressReach reach,
    AddressMirror mirror,
    MembershipLog log,
    EvidenceCache testimonies,
    MemberReport report) {

  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.node.GossipNode");

  static NodeParts of(
      Vertx vertx,
      Context context,
      MonotonicClock clock,
      NodeResources resources,
      GossipOptions options,
      ProtocolConfig protocol,
      NodeKeys keys,
      Function<NodeListener, MemberReport> reports,
      List<NodeListener> listeners,
      UserState userState) {
    Counters counters = new Counters();
    Faults faults = new Faults(counters);
    NodeListener listener = new Listeners(listeners, faults);
    MemberReport report = reports.apply(listener);
    PeerInputs inputs = new PeerInputs(clock, faults, counters);
    WireOptions wire = keys.wire(options);
    ForeignSources foreign =
        new ForeignSources(clock, counters, options.getLabel(), listener::foreign);
    Timings timings = new Timings(counters);
    StreamCodec streams = new StreamCodec(wire);
    long timeout = options.getTcpTimeoutMillis();
    int seedPort = options.getPort() == 0 ? GossipOptions.DEFAULT_PORT : options.getPort();
    PacketDoor packets = new PacketDoor(inputs, new PacketCodec(wire), counters, foreign);
    InboundStreams inbound =
        new InboundStreams(
            vertx, timeout, inputs, streams, counters, foreign, report.quorum()::status);
    AdvertisedAddress advertised =
        new AdvertisedAddress(
            context,
            clock,
            Objects.requireNonNullElse(options.getAdvertiseHost(), options.getHost()));
    PacketFallback fallback =
        new PacketFallback(
            context,
            OptionValues.packetMode(options),
            protocol,
            wire,
            counters,
            packets,
            inbound,
            advertised::current,
            inputs::peerAt);
    OutboundStreams outbound =
        new OutboundStreams(vertx, timeout, inputs, streams, counters, foreign);
    outbound.doubtRefusals(fallback::sidecarMayRefuse);
    return new NodeParts(
        options.getLabel(),
        clock,
        counters,
        faults,
        inputs,
        packets,
        fallback,
        inbound,
        outbound,
        new WatchStreams(vertx, timeout, inputs, streams, counters),
        new WakeupQueue(
            vertx,
            clock,
            new ProtocolPeriod(resources, clock, protocol.probing().intervalMillis()),
            DatagramsFirst.briefly(packets::datagrams),
            inputs::woken,
            inputs::lagged,
            timings::late),
        new SeedNames(vertx, context, seedPort, OptionValues.dnsServer(options)),
        new Joins(),
        new AwaitedConfirmations(),
        new Asked(),
        new Leave(vertx, protocol.memory().leaveMillis()),
        foreign,
        keys,
        listener,
        new CarriedState(userState, faults),
        timings,
        advertised,
        new AddressReach(
            context,
            clock,
            advertised,
            packets,
            streams,
            protocol.probing().intervalMillis(),
            OptionValues.packetMode(options) != PacketRoutes.Mode.ALWAYS),
        new AddressMirror(),
        new MembershipLog(vertx, LOG::info),
        new EvidenceCache(),
        report);
  }

  HostTimes hostTimes() {
    return new HostTimes(clock);
  }

  /** Nothing comes in and nothing goes out any more; the ports stay to be closed. */
  void close() {
    inputs.detach();
    advertised.close();
    reach.close();
    wakeups.close();
    fallback.close();
    inbound.close();
    outbound.close();
    watches.close();
    seeds.close();
    joins.close("the peer has stopped");
    confirmations.close("the peer has stopped");
    asked.close();
    leave.ended();
    log.close();
  }
}
