package io.gossip.integration.discovery;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.testing.FakeGossip;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.servicediscovery.Record;
import io.vertx.servicediscovery.ServiceDiscovery;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class SecondRegistrationTest {
  private final Vertx vertx = Vertx.vertx();

  @BeforeEach
  void start() {
    FakeGossip.create(vertx).join("b", Map.of("service.api", "8080"));
  }

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  private Future<?> register(String kind, JsonObject options) {
    ServiceDiscovery discovery = ServiceDiscovery.create(vertx);
    return kind.equals("Importer")
        ? discovery.registerServiceImporter(new GossipServiceImporter(), options)
        : discovery.registerServiceExporter(new GossipServiceExporter(), options);
  }

  private String deploy(String kind, int instances) throws Exception {
    // The lambda captures its arguments, so each call of the supplier creates a new verticle.
    Supplier<Deployable> verticle = () -> _ -> register(kind, JsonObject.of());
    return await(vertx.deployVerticle(verticle, new DeploymentOptions().setInstances(instances)));
  }

  private List<Record> records() throws Exception {
    return await(ServiceDiscovery.create(vertx).getRecords(_ -> true));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Importer", "Exporter"})
  void fourInstancesFailTheDeploymentAndNameTheRemedy(String kind) {
    assertThatThrownBy(() -> deploy(kind, 4))
        .hasMessageContaining("A GossipService" + kind + " is already registered")
        .hasMessageContaining("a verticle with one instance");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Importer", "Exporter"})
  void anUndeploymentAdmitsTheNext(String kind) throws Exception {
    await(vertx.undeploy(deploy(kind, 1)));

    assertThat(deploy(kind, 1)).isIn(vertx.deploymentIDs());
  }

  @ParameterizedTest
  @ValueSource(strings = {"Importer", "Exporter"})
  void anotherRecordPrefixIsAdmitted(String kind) throws Exception {
    deploy(kind, 1);

    var options = JsonObject.of("prefix", "other.", "recordPrefix", "other-record.");
    assertThatNoException().isThrownBy(() -> await(register(kind, options)));
  }

  @Test
  void aRedeployedImporterLeavesOneCopyOfEachRecord() throws Exception {
    await(vertx.undeploy(deploy("Importer", 1)));
    deploy("Importer", 1);

    assertThat(records()).extracting(Record::getName).containsExactly("api");
  }
}
