package io.gossip.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gossip.config.input.ConfigReader;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.integration.config.GossipConfigOptions;
import io.gossip.integration.discovery.DiscoveryOptions;
import io.gossip.integration.resolver.ResolverOptions;
import io.gossip.node.GossipOptions;
import io.gossip.storage.StorageOptions;
import io.gossip.web.WebOptions;
import io.vertx.core.json.JsonObject;
import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Options as templates write them, with every value in quotes. */
class QuotedOptionsTest {
  private static final List<Class<?>> OPTIONS =
      List.of(
          GossipOptions.class,
          StorageOptions.class,
          WebOptions.class,
          GossipClusterOptions.class,
          GossipConfigOptions.class,
          DiscoveryOptions.class,
          ResolverOptions.class);

  @Test
  void quotesChangeNeitherTheValueNorTheErrorOfAnyNumberOrBoolean() throws Exception {
    int compared = 0;
    for (Class<?> options : OPTIONS) {
      for (Map.Entry<String, Class<?>> field : ConfigReader.fieldTypes(options).entrySet()) {
        for (Object value : samples(field.getValue())) {
          assertThat(outcome(options, JsonObject.of(field.getKey(), value.toString())))
              .isEqualTo(outcome(options, JsonObject.of(field.getKey(), value)));
          compared++;
        }
      }
    }
    assertThat(compared).isGreaterThan(100);
  }

  @Test
  void textStaysTextAndTheCallersObjectIsUnchanged() {
    String text =
        """
        {"name": "1.10", "label": "TRUE", "tags": {"port": "1e3", "storage": "No"},
         "maxMembers": "1e+06", "port": " 7000\\n", "storage": "False\\n", "transport": "TCP"}
        """;
    JsonObject json = new JsonObject(text);
    GossipOptions expected =
        new GossipOptions()
            .setName("1.10")
            .setLabel("TRUE")
            .setTags(Map.of("port", "1e3", "storage", "No"))
            .setMaxMembers(1_000_000)
            .setPort(7000)
            .setStorage(false)
            .setTransport("tcp");
    assertThat(new GossipOptions(json).toJson()).isEqualTo(expected.toJson());
    assertThat(json).isEqualTo(new JsonObject(text));
  }

  @ParameterizedTest
  @CsvSource({
    "port, '', a whole number",
    "port, 010, a whole number",
    "port, 1.5, a whole number",
    "port, 1 2, a whole number",
    "port, 1e999, a whole number",
    "port, 4294975242, a whole number",
    "port, null, a whole number",
    "port, true, a whole number",
    "storage, 1, true or false",
    "storage, maybe, true or false"
  })
  void otherTextIsRejected(String field, String value, String rule) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new GossipOptions(JsonObject.of(field, value)))
        .withMessageContainingAll(field + " must be " + rule, value);
  }

  private static List<Object> samples(Class<?> type) {
    Class<?> boxed = MethodType.methodType(type).wrap().returnType();
    if (boxed == Boolean.class) {
      return List.of(true, false);
    }
    return Number.class.isAssignableFrom(boxed) ? List.of(3, 100_000) : List.of();
  }

  /** The resulting options as JSON, or the error message. */
  private static Object outcome(Class<?> options, JsonObject json) throws Exception {
    try {
      return options
          .getMethod("toJson")
          .invoke(options.getConstructor(JsonObject.class).newInstance(json));
    } catch (InvocationTargetException e) {
      return e.getCause().getMessage();
    }
  }
}
