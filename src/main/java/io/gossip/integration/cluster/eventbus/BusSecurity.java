package io.gossip.integration.cluster.eventbus;

import io.gossip.config.input.Loopback;
import io.gossip.config.input.OptionRule;
import io.gossip.integration.cluster.ClusteredBusOptions;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.node.GossipOptions;
import io.gossip.web.tls.TlsFile;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the clustered event bus on loopback, unless it has mutual TLS or the user has chosen a
 * plain bus. Vert.x creates the bus before the manager can fail a start, so {@link #secure} only
 * sets options, and {@link #check} later judges those that Vert.x has used.
 */
public final class BusSecurity {
  private BusSecurity() {}

  /**
   * Returns the options with which Vert.x must start. The application may use its own again, so
   * they are not modified.
   */
  public static VertxOptions secure(VertxOptions given, @Nullable ClusteredBusOptions section) {
    EventBusOptions bus = new EventBusOptions(given.getEventBusOptions());
    if (section != null && !bus.isSsl() && files(section) == 3) {
      bus.setSsl(true)
          .setClientAuth(ClientAuth.REQUIRED)
          .setKeyCertOptions(
              new PemKeyCertOptions()
                  .setCertPath(section.getTlsCertificate())
                  .setKeyPath(section.getTlsKey()))
          .setTrustOptions(new PemTrustOptions().addCertPath(section.getTlsAuthorities()));
    } else if (flaw(bus.setTrustAll(false)).isPresent()) {
      return given;
    }
    // By default, Vert.x sends to a server with any certificate. It never verifies host names.
    bus.setTrustAll(false);
    // The copy constructor would lose the subclass of the metrics options.
    return new VertxOptions(given)
        .setMetricsOptions(given.getMetricsOptions())
        .setTracingOptions(given.getTracingOptions())
        .setFileSystemOptions(given.getFileSystemOptions())
        .setAddressResolverOptions(given.getAddressResolverOptions())
        .setEventBusOptions(bus);
  }

  /**
   * Checks that the event bus may start. Blocks.
   *
   * @param bus the options that Vert.x uses; {@code null} if the manager has not seen them
   * @throws IllegalArgumentException with the remedies
   */
  public static void check(
      Vertx vertx, GossipClusterOptions options, @Nullable EventBusOptions bus) {
    ClusteredBusOptions section =
        Objects.requireNonNullElseGet(options.getEventBus(), ClusteredBusOptions::new);
    GossipOptions gossip = options.getGossip();
    if (files(section) > 0) {
      checkFiles(vertx, section);
      checkApplied(section, visible(bus));
    } else if (section.isPlain() || GossipOptions.NO_ENCRYPTION.equals(gossip.getEncrypt())) {
      return;
    }
    Optional<String> flaw = flaw(visible(bus));
    Optional<String> host = hosts(visible(bus), gossip).filter(h -> !Loopback.is(h)).findFirst();
    if (flaw.isPresent() && host.isPresent()) {
      throw new IllegalArgumentException(
          """
          The event bus host %s is not a loopback address, and %s.
          Set tlsCertificate, tlsKey and tlsAuthorities in the section eventBus, for mutual TLS on all nodes.
          Or set plain: true there, which lets any host send messages. Nodes with and without TLS cannot
          exchange messages, so a rolling update of a cluster without TLS needs eventBus.plain.\
          """
              .formatted(OptionRule.shown(host.get()), flaw.get()));
    }
  }

  private static EventBusOptions visible(@Nullable EventBusOptions bus) {
    if (bus == null) {
      throw new IllegalArgumentException(
          """
          Cannot secure the event bus, because Vert.x has not passed its options to this cluster manager.
          Merge the META-INF/services files of a shaded jar, and do not wrap the manager in another one.
          Or set only plain: true in the section eventBus, and secure the bus yourself in EventBusOptions.\
          """);
    }
    return bus;
  }

  /** Returns why these options do not verify both sides; empty if they do. */
  private static Optional<String> flaw(EventBusOptions given) {
    // Vert.x converts the options in the same way, which drops stores other than PEM, JKS and PFX.
    EventBusOptions bus = new EventBusOptions(given.toJson());
    if (!bus.isSsl()) {
      return Optional.of("the bus has no TLS. The cluster key does not protect it");
    } else if (bus.getClientAuth() != ClientAuth.REQUIRED) {
      return Optional.of("clientAuth is not REQUIRED in EventBusOptions");
    } else if (bus.getTrustOptions() == null) {
      // The JVM's default authorities sign certificates for anyone.
      return Optional.of("EventBusOptions has no PEM, JKS or PFX trust options");
    }
    return bus.isTrustAll() ? Optional.of("trustAll is true in EventBusOptions") : Optional.empty();
  }

  /**
   * The hosts on which Vert.x listens and that it advertises. Those of a peer without a key are
   * left to the peer, whose refusal names the remedy for both.
   */
  private static Stream<String> hosts(EventBusOptions bus, GossipOptions gossip) {
    Stream<@Nullable String> own = Stream.of(bus.getHost(), bus.getClusterPublicHost());
    Stream<@Nullable String> ofPeer =
        bus.getHost() != null || !gossip.hasKey()
            ? Stream.empty()
            : Stream.of(
                gossip.getHost(),
                bus.getClusterPublicHost() == null ? gossip.getAdvertiseHost() : null);
    return Stream.concat(own, ofPeer).flatMap(Stream::ofNullable);
  }

  private static long files(ClusteredBusOptions section) {
    return Stream.of(section.getTlsCertificate(), section.getTlsKey(), section.getTlsAuthorities())
        .filter(Objects::nonNull)
        .count();
  }

  /** With a key that does not match, the bus would start and then fail every handshake. */
  private static void checkFiles(Vertx vertx, ClusteredBusOptions section) {
    if (section.isPlain()) {
      throw OptionRule.broken("eventBus.plain", "be false if the section names TLS files", true);
    }
    file("tlsCertificate", section.getTlsCertificate())
        .identity(vertx, file("tlsKey", section.getTlsKey()));
    file("tlsAuthorities", section.getTlsAuthorities()).authorities(vertx);
  }

  private static TlsFile file(String field, @Nullable String file) {
    String option = "eventBus." + field;
    if (file == null) {
      throw OptionRule.broken(option, "be set together with the other TLS files", "unset");
    }
    return new TlsFile(option, file);
  }

  private static void checkApplied(ClusteredBusOptions section, EventBusOptions bus) {
    if (!bus.isSsl()) {
      throw new IllegalArgumentException(
          "Cannot apply the section eventBus, which Vert.x needs before it starts. Keep the"
              + " configuration in a regular file, or set the TLS options in EventBusOptions.");
    }
    EventBusOptions wanted = secure(new VertxOptions(), section).getEventBusOptions();
    boolean same =
        Stream.of("clientAuth", "pemKeyCertOptions", "pemTrustOptions")
            .allMatch(name -> wanted.toJson().getValue(name).equals(bus.toJson().getValue(name)));
    if (!same) {
      throw new IllegalArgumentException(
          "Both the section eventBus and the application's EventBusOptions set up TLS. Remove the"
              + " section, or the TLS settings in EventBusOptions.");
    }
  }
}
