package io.gossip.packaging;

import static io.gossip.packaging.YamlFile.at;
import static io.gossip.packaging.YamlFile.objectsAt;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;

/** Compares each manifest's policy with its pods. {@link KubernetesIT} applies the policies. */
class NetworkPolicyTest {
  private static final String LABEL = "app.kubernetes.io/name";

  @ForEachManifest
  void onlyMembersReachTheClustersPortsAndAnyoneReachesTheRest(String manifest) throws IOException {
    List<JsonObject> objects = YamlFile.documents(Path.of("deploy/kubernetes", manifest));
    List<JsonObject> workloads = ofKind(objects, "Deployment|StatefulSet");
    JsonObject policy = ofKind(objects, "NetworkPolicy").get(0).getJsonObject("spec");
    JsonObject members = selectorOf(workloads);
    assertThat(at(policy, "/podSelector")).isEqualTo(members);
    assertThat(at(policy, "/policyTypes")).isEqualTo(JsonArray.of("Ingress"));
    List<JsonObject> rules = objectsAt(policy, "/ingress");
    assertThat(rules).hasSize(2);
    assertThat(at(rules.get(0), "/from"))
        .isEqualTo(JsonArray.of(JsonObject.of("podSelector", members)));
    assertThat(rules.get(1).fieldNames()).containsExactly("ports");

    List<JsonObject> declared =
        objectsAt(workloads.get(0), "/spec/template/spec/containers/0/ports");
    for (String protocol : List.of("TCP", "UDP")) {
      BitSet internal = new BitSet();
      declared.stream()
          .filter(port -> port.getString("protocol").equals(protocol) && isInternal(port))
          .forEach(port -> internal.set(port.getInteger("containerPort")));
      assertThat(ports(rules.get(0), protocol)).isEqualTo(internal);
      BitSet closed = ports(rules.get(1), protocol);
      closed.flip(1, 65_536);
      assertThat(closed).isEqualTo(internal);
    }
    assertThat(objectsAt(rules.get(1), "/ports").stream().map(port -> port.getInteger("port")))
        .as("the ports of a network plugin that ignores endPort")
        .containsAll(
            declared.stream()
                .filter(port -> !isInternal(port))
                .map(port -> port.getInteger("containerPort"))
                .toList());
  }

  private static boolean isInternal(JsonObject port) {
    return port.getString("name").matches("gossip-.*|eventbus");
  }

  private static JsonObject selectorOf(List<JsonObject> workloads) {
    JsonArray names = new JsonArray();
    for (JsonObject workload : workloads) {
      names.add(((JsonObject) at(workload, "/spec/template/metadata/labels")).getString(LABEL));
    }
    return JsonObject.of(
        "matchExpressions",
        JsonArray.of(JsonObject.of("key", LABEL, "operator", "In", "values", names)));
  }

  private static BitSet ports(JsonObject rule, String protocol) {
    BitSet allowed = new BitSet();
    for (JsonObject range : objectsAt(rule, "/ports")) {
      if (range.getString("protocol").equals(protocol)) {
        int first = range.getInteger("port");
        allowed.set(first, range.getInteger("endPort", first) + 1);
      }
    }
    return allowed;
  }

  private static List<JsonObject> ofKind(List<JsonObject> objects, String pattern) {
    return objects.stream().filter(object -> object.getString("kind").matches(pattern)).toList();
  }
}
