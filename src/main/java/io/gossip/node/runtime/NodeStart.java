package io.gossip.node.runtime;

import io.gossip.config.input.OptionRule;
import io.gossip.core.message.Signer;
import io.gossip.core.peer.PeerConfig;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.isolation.Workers;
import io.gossip.member.MemberAddress;
import io.gossip.node.GossipOptions;
import io.gossip.node.transport.NodeResources;
import io.gossip.node.transport.PacketDoor;
import io.gossip.node.transport.PortPair;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The steps before a peer can run: bind, choose the address to advertise, and only then ask what is
 * remembered, as each answer uses up incarnations.
 */
final class NodeStart {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.node.GossipNode");

  private final Vertx vertx;
  private final Context context;
  private final GossipOptions options;
  private final NodeParts parts;
  private final NodeResources resources;
  private Future<PortPair> binding;
  private boolean closed;

  NodeStart(
      Vertx vertx,
      Context context,
      GossipOptions options,
      NodeParts parts,
      NodeResources resources) {
    this.vertx = vertx;
    this.context = context;
    this.options = options;
    this.parts = parts;
    this.resources = resources;
  }

  /** What the steps led to. */
  record Started(
      PortPair ports,
      MemberAddress address,
      String name,
      Remembered remembered,
      Optional<Signer> signer) {}

  /** If a step fails, {@link #close} frees the ports. */
  Future<Started> steps(SavedStateLoader memory, int port) {
    // Awaited before the store is asked, so that a missing algorithm is not blamed on the store.
    Future<?> algorithm =
        options.isSigned()
            ? Workers.COMPUTE.run(context, SigningKey::load)
            : Future.succeededFuture();
    return parts
        .seeds()
        .lookUp(options.getHost())
        .map(NodeStart::preferred)
        .compose(
            host ->
                bind(host, port)
                    .compose(ports -> algorithm.compose(loaded -> describe(ports, host, memory))));
  }

  private Future<PortPair> bind(InetAddress host, int port) {
    needOpen();
    binding = PortPair.bind(vertx, resources, host, port, this::accept, parts.packets()::received);
    return binding;
  }

  private void accept(NetSocket socket) {
    if (parts.advertised().mayAnswer(PacketDoor.address(socket.remoteAddress()))) {
      parts.reach().accepted();
      parts.inbound().accept(socket);
    } else {
      socket.close();
    }
  }

  /** Ends the steps, wherever they are; the ports are free after it. */
  Future<Void> close() {
    closed = true;
    return binding == null
        ? Future.succeededFuture()
        : binding.transform(
            (ports, failed) -> failed == null ? ports.close(context) : Future.succeededFuture());
  }

  private void needOpen() {
    if (closed) {
      throw new IllegalStateException("the peer was closed during startup");
    }
  }

  PeerConfig config(Started started, ProtocolConfig protocol, PeerSetup setup) {
    Remembered remembered = started.remembered();
    return new PeerConfig(
        started.name(),
        started.address(),
        remembered.incarnation(),
        setup.tags(),
        OptionValues.dialect(options),
        protocol,
        options.getSeeds(),
        remembered.peers(),
        OptionValues.state(options),
        remembered.state(),
        options.isReplayEvents());
  }

  private Future<Started> describe(PortPair ports, InetAddress bound, SavedStateLoader memory) {
    return advertised(ports, bound)
        .compose(
            address ->
                remember(memory, Optional.ofNullable(options.getName()), ports.port())
                    .compose(
                        found ->
                            signer(found)
                                .map(
                                    signer ->
                                        new Started(ports, address, found.name(), found, signer))));
  }

  /** What this peer signs with; nothing if it does not. */
  private Future<Optional<Signer>> signer(Remembered found) {
    return options.isSigned()
        ? Workers.FILES.run(context, () -> Optional.of(SigningKey.signer(signingKey(found))))
        : Future.succeededFuture(Optional.empty());
  }

  /** A failed store must not stop the peer, and an unsigned peer would accept forged updates. */
  private String signingKey(Remembered found) {
    if (options.getSigningKey() != null) {
      return SigningKey.ofFile(options.getSigningKey());
    }
    if (!found.signingKey().isEmpty()) {
      return found.signingKey();
    }
    LOG.warn(
        "Signing with a temporary key, because the store cannot persist one; repair the store, or"
            + " set signingKey to keep the key in a file");
    return SigningKey.generate();
  }

  private Future<MemberAddress> advertised(PortPair ports, InetAddress bound) {
    int port = options.getAdvertisePort() == null ? ports.port() : options.getAdvertisePort();
    Future<List<InetAddress>> configured =
        options.getAdvertiseHost() == null
            ? Future.succeededFuture(List.of())
            : parts.seeds().lookUp(options.getAdvertiseHost());
    return configured.compose(hosts -> parts.advertised().select(bound, ports, hosts, port));
  }

  /** What is remembered, with the name that this peer has from now on. */
  private Future<Remembered> remember(SavedStateLoader memory, Optional<String> name, int port) {
    needOpen();
    return memory
        .open(name)
        .compose(
            found -> {
              Remembered known = found.orElse(Remembered.NOTHING);
              NetworkRule.checkStored(options, known.peers());
              if (options.isSigned()
                  && options.getSigningKey() == null
                  && found.equals(Optional.of(Remembered.NOTHING))) {
                throw OptionRule.broken(
                    "signed",
                    "be used with a store that can persist the key, or with a signingKey file",
                    "true");
              }
              if (name.isPresent()) {
                return Future.succeededFuture(known.called(name.get()));
              }
              if (!known.name().isEmpty()) {
                return Future.succeededFuture(known);
              }
              Future<String> own = Workers.DNS.run(context, () -> DefaultName.of(port));
              return found.isPresent()
                  ? own.map(known::called)
                  : own.compose(chosen -> remember(memory, Optional.of(chosen), port));
            });
  }

  /** The first IPv4 address of a name, since most groups speak that, or else its first. */
  private static InetAddress preferred(List<InetAddress> addresses) {
    return addresses.stream()
        .filter(Inet4Address.class::isInstance)
        .findFirst()
        .orElse(addresses.get(0));
  }
}
