package io.gossip.cli.doctor;

import io.gossip.cli.common.GroupFlags;
import io.gossip.cli.doctor.DoctorCommand.OwnPlace;
import io.gossip.member.HostAndPort;
import io.gossip.member.MemberAddress;
import io.gossip.remote.RemoteGossipClient;
import io.gossip.remote.RemoteMembers;
import io.gossip.remote.RemoteOptions;
import io.gossip.remote.internal.Echo;
import io.gossip.remote.internal.PeerProbe;
import io.gossip.remote.internal.RemoteNode;
import io.gossip.remote.internal.Trouble;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Locale;

/** Examines one peer, check by check; what a check needs and does not have makes it unknown. */
final class Doctor {
  /** memberlist's packets, and sizes that fit through ever narrower tunnels. */
  private static final int[] SIZES = {1_400, 1_300, 1_200, 1_000, 500};

  private static final String UDP = "udp";
  private static final String SIZE = "packet-size";
  private static final String MIRROR = "mirror";
  private static final String BACK = "udp-back";

  private final Vertx vertx;
  private final RemoteOptions options;
  private final GroupFlags group;
  private final OwnPlace own;
  private final Findings findings = new Findings();
  private MemberAddress peer;
  private PeerProbe probe;

  Doctor(Vertx vertx, RemoteOptions options, GroupFlags group, OwnPlace own) {
    this.vertx = vertx;
    this.options = options;
    this.group = group;
    this.own = own;
    this.probe = PeerProbe.create(vertx, options);
  }

  Findings examine(HostAndPort asked, boolean estimateHealth) {
    if (!found(asked)) {
      return findings;
    }
    boolean tcp = connects();
    GroupCheck check = new GroupCheck(vertx, peer, options, group, findings);
    List<RemoteNode> nodes = tcp ? check.nodes() : null;
    probe = PeerProbe.create(vertx, check.options());
    boolean understood = nodes != null;
    boolean fallsBack = false;
    if (understood) {
      Tried<Echo> ping = Tried.of(probe.pingOverTcp(peer, ""));
      report("tcp-ping", ping);
      fallsBack = ping.done() && ping.value().announced();
    }
    Tried<Echo> udp = pings(tcp, understood, fallsBack);
    if (udp.done()) {
      sizes();
      mirror(udp.value());
      reachedBack();
    }
    if (understood) {
      new CallBackCheck(probe, findings).run(peer, own.port());
      new TableCheck(findings, peer, own.name()).run(nodes, new Identity(probe, peer).of(nodes));
    }
    announced(udp);
    if (estimateHealth && udp.done() && udp.value().announced()) {
      estimateHealth(check.options());
    }
    return findings;
  }

  /** Only the list over UDP includes members that failed some time ago. */
  private void estimateHealth(RemoteOptions accepted) {
    HostAndPort address = new HostAndPort(peer.host(), peer.port());
    Tried<RemoteMembers> list =
        Tried.of(RemoteGossipClient.create(vertx, accepted).listOverUdp(address));
    if (list.done()) {
      new HealthCheck(findings).estimate(list.value().members());
    } else {
      new HealthCheck(findings).unchecked();
    }
  }

  private boolean found(HostAndPort asked) {
    Tried<List<MemberAddress>> addresses = Tried.of(probe.lookUp(asked));
    if (!addresses.done()) {
      findings.failed(
          "address",
          "cannot resolve " + asked.host(),
          "Check the spelling and the DNS configuration, or use an IP address.");
      return false;
    }
    peer = addresses.value().get(0);
    int more = addresses.value().size() - 1;
    if (more == 0) {
      findings.ok("address", asked + " resolves to " + peer);
    } else {
      findings.warning(
          "address",
          asked + " has " + (more + 1) + " addresses; testing " + peer,
          "Run the command again with each of the other IP addresses.");
    }
    return true;
  }

  private boolean connects() {
    Tried<Double> connected = Tried.of(probe.connect(peer));
    if (connected.done()) {
      findings.ok("tcp", "connected in " + millis(connected.value()));
    } else {
      findings.failed(
          "tcp",
          "cannot connect over TCP: " + connected.problem(),
          "Check that the peer is running and bound to this address, and that firewalls allow TCP port "
              + peer.port()
              + ". Joining requires TCP.");
    }
    return connected.done();
  }

  private Tried<Echo> pings(boolean tcp, boolean understood, boolean fallsBack) {
    if (tcp && !understood) {
      // The peer would only log more of what it cannot read.
      findings.unknown(UDP, "skipped because the group check failed");
      return new Tried<>(null, null, "not tried");
    }
    Tried<Echo> udp = Tried.of(probe.pingOverUdp(peer, 0));
    if (udp.done() || !tcp) {
      report(UDP, udp);
    } else if (fallsBack) {
      findings.warning(
          UDP,
          "TCP works, but UDP pings get no response: " + udp.problem(),
          "Open UDP port "
              + peer.port()
              + " in both directions if you can. Members of vertx-gossip use TCP instead,"
              + " but Serf needs UDP.");
    } else {
      findings.failed(
          UDP,
          "TCP works, but UDP pings get no response: " + udp.problem(),
          "Open UDP port "
              + peer.port()
              + " in both directions. A member that is reachable only over TCP is suspected repeatedly.");
    }
    return udp;
  }

  private void report(String check, Tried<Echo> ping) {
    if (ping.done()) {
      findings.ok(check, "ping acknowledged in " + millis(ping.value().millis()));
    } else {
      findings.failed(
          check,
          "no response to a ping: " + ping.problem(),
          "Check that the peer is running and that port " + peer.port() + " is open to this host.");
    }
  }

  private void sizes() {
    for (int size : SIZES) {
      if (Tried.of(probe.pingOverUdp(peer, size)).done()) {
        if (size == SIZES[0]) {
          findings.ok(SIZE, "packets of " + size + " bytes are delivered");
        } else {
          findings.failed(
              SIZE,
              "packets of "
                  + size
                  + " bytes are delivered, but packets of "
                  + SIZES[0]
                  + " bytes are lost",
              "The path has a small MTU, as with a tunnel or VPN, and drops fragments. Raise the MTU or"
                  + " allow IP fragments. Members send packets of up to "
                  + SIZES[0]
                  + " bytes.");
        }
        return;
      }
    }
    findings.failed(
        SIZE,
        "packets of " + SIZES[SIZES.length - 1] + " bytes or more are lost",
        "Check the MTU of each link and tunnel on the path.");
  }

  private void mirror(Echo echo) {
    String own = probe.ownAddress(peer).await();
    if (echo.seenAt() == null) {
      findings.unknown(MIRROR, "Serf and memberlist members do not report the source address");
    } else if (echo.seenAt().host().equals(own)) {
      findings.ok(MIRROR, "the peer sees this host at " + "its local address " + own);
    } else {
      findings.warning(
          MIRROR,
          "the local address is "
              + own
              + ", but the peer sees this host at "
              + echo.seenAt().host(),
          "The path uses NAT. Start your peer with --advertise and its externally reachable address.");
    }
  }

  private void reachedBack() {
    String host = own.advertise() == null ? probe.ownAddress(peer).await() : own.advertise();
    Tried<Boolean> back = Tried.of(probe.pingBack(peer, host, own.port()));
    String place = host + (own.port() == 0 ? "" : ", port " + own.port());
    if (!back.done()) {
      findings.failed(
          BACK,
          "cannot listen on this host: " + back.problem(),
          "Choose a free port with --bind, or stop the process that uses this one.");
    } else if (back.value()) {
      findings.ok(BACK, "the peer reaches this host over UDP at " + place);
    } else {
      findings.failed(
          BACK,
          "the peer cannot reach this host over UDP at " + place,
          "Allow inbound UDP to the gossip port, and test that port with --bind. Behind NAT,"
              + " pass the external address with --advertise.");
    }
  }

  private void announced(Tried<Echo> udp) {
    if (!udp.done()) {
      findings.unknown("announced", "cannot identify the implementation without a UDP response");
    } else if (udp.value().announced()) {
      findings.ok(
          "announced", "the member is a vertx-gossip peer and supports the protocol extensions");
    } else {
      findings.ok(
          "announced", "the member runs Serf or memberlist; protocol extensions are not used");
    }
  }

  static String millis(double millis) {
    return String.format(Locale.ROOT, "%.1f ms", millis);
  }

  /** Whether a failure says that the peer was reached and did not like what it read. */
  static boolean misunderstood(Trouble trouble) {
    return switch (trouble) {
      case CLOSED, REFUSED, NO_KEY, WRONG_KEY, NOT_ENCRYPTED, UNREADABLE -> true;
      case UNREACHABLE, SILENT -> false;
    };
  }
}
