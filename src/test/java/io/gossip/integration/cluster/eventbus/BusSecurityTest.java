package io.gossip.integration.cluster.eventbus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gossip.Slow;
import io.gossip.integration.cluster.ClusteredBusOptions;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.metrics.MetricsOptions;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which options may start an event bus. No socket is opened. */
class BusSecurityTest {
  private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";
  private static final String MUTUAL = "'ssl':true, 'clientAuth':'REQUIRED', 'pemTrustOptions':{}";
  private static final Vertx VERTX = Vertx.vertx();

  @AfterAll
  static void close() throws Exception {
    VERTX.close().await(20, TimeUnit.SECONDS);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          # gossip | eventBus | EventBusOptions | refusal
          | | |
          KEY, 'host':'127.0.0.1' | | |
          KEY | | 'host':'localhost' |
          KEY | | | 0.0.0.0 is not a loopback address, and the bus has no TLS
          'keyring':'keys' | | | 0.0.0.0 is not
          KEY, 'host':'::1', 'advertiseHost':'192.0.2.1' | | | 192.0.2.1 is not
          KEY, 'host':'::1', 'advertiseHost':'192.0.2.1' | | 'clusterPublicHost':'::1' |
          KEY | | 'clusterPublicHost':'127.0.0.1' | 0.0.0.0 is not
          | | 'host':'0.0.0.0' | 0.0.0.0 is not
          | | 'host':'127.0.0.1', 'clusterPublicHost':'node-1' | node-1 is not
          'encrypt':'none' | | |
          KEY | 'plain':true | |
          KEY | 'plain':false | | has no TLS
          KEY | | MUTUAL |
          KEY | | 'ssl':true, 'clientAuth':'REQUEST', 'pemTrustOptions':{} | clientAuth is not REQUIRED
          KEY | | 'ssl':true, 'clientAuth':'REQUIRED' | no PEM, JKS or PFX trust options
          KEY | 'plain':true | 'ssl':true |
          KEY | 'plain':true, 'tlsKey':'k' | | eventBus.plain must be false
          'encrypt':'none' | 'tlsKey':'k' | | eventBus.tlsCertificate must be set
          | 'tlsCertificate':'missing.crt' | | eventBus.tlsCertificate: missing.crt cannot be read
          """)
  void theBusStaysOnLoopbackUnlessItIsSafeOrPlainByChoice(
      @Nullable String gossip,
      @Nullable String section,
      @Nullable String bus,
      @Nullable String refusal) {
    GossipClusterOptions options =
        new GossipClusterOptions(JsonObject.of("gossip", json(gossip), "eventBus", json(section)));
    Runnable start = () -> start(options, new EventBusOptions(json(bus)));
    if (refusal == null) {
      start.run();
    } else {
      assertThatIllegalArgumentException()
          .isThrownBy(start::run)
          .withMessageContaining(refusal)
          .satisfies(e -> assertThat(e.getMessage().lines()).hasSizeLessThanOrEqualTo(4));
    }
  }

  @Test
  void onlyMutualTlsLosesTrustAllAndTheOtherOptionsStay() {
    VertxOptions given = new VertxOptions().setMetricsOptions(new MetricsOptions() {});
    given.setEventBusOptions(new EventBusOptions(json(MUTUAL)).setPort(15_701));
    VertxOptions secured = BusSecurity.secure(given, null);
    assertThat(secured.getEventBusOptions().toJson())
        .isEqualTo(given.getEventBusOptions().toJson().put("trustAll", false));
    assertThat(secured.getMetricsOptions()).isSameAs(given.getMetricsOptions());

    given.setEventBusOptions(new EventBusOptions().setSsl(true));
    assertThat(BusSecurity.secure(given, null).getEventBusOptions().isTrustAll()).isTrue();
  }

  @Test
  @Slow
  void theFilesMustMatchAndBeTheOnlyTlsSettings(@TempDir Path folder) throws Exception {
    BusCertificates certificates = new BusCertificates(folder).add("a", 100).add("b", 100);
    ClusteredBusOptions section = certificates.section("a");
    GossipClusterOptions options = new GossipClusterOptions().setEventBus(section);
    start(options, new EventBusOptions().setHost("0.0.0.0"));

    EventBusOptions inCode = certificates.install("b", "b");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> start(options, inCode))
        .withMessageContaining("Both the section eventBus and");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> BusSecurity.check(VERTX, options, new EventBusOptions()))
        .withMessageContaining("Cannot apply the section eventBus");
    options.setEventBus(section.setTlsKey(certificates.section("b").getTlsKey()));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> start(options, new EventBusOptions()))
        .withMessageContaining("does not match the private key");
  }

  private static void start(GossipClusterOptions options, EventBusOptions bus) {
    VertxOptions given = new VertxOptions().setEventBusOptions(bus);
    BusSecurity.check(
        VERTX, options, BusSecurity.secure(given, options.getEventBus()).getEventBusOptions());
  }

  private static JsonObject json(@Nullable String fields) {
    String text = fields == null ? "" : fields;
    text = text.replace("MUTUAL", MUTUAL).replace("KEY", "'encrypt':'" + KEY + "'");
    return new JsonObject("{" + text.replace('\'', '"') + "}");
  }
}
