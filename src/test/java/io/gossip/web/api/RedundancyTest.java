package io.gossip.web.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedundancyTest {
  @ParameterizedTest
  @CsvSource({
    "available, 1, online online online, true",
    "available, 1, online online online online unreachable, true",
    "available, 0, online, false",
    "available, 0, online online online, false",
    "available, 0, online online unresponsive, false",
    "available, 1, online online catching-up, false",
    "available, 1, online online leaving, false",
    "electing, 1, online online online, false",
    "lost, 0, online unreachable unreachable, false"
  })
  void nodeMayStopOnlyIfAQuorumOfCurrentVotersRemains(
      String state, int tolerated, String voters, boolean mayStop) {
    JsonArray replicas = new JsonArray();
    for (String voter : voters.split(" ", -1)) {
      replicas.add(JsonObject.of("name", "n" + replicas.size(), "voter", true, "state", voter));
    }
    int quorum = replicas.size() / 2 + 1;
    replicas.add(JsonObject.of("name", "learner", "voter", false, "state", "online"));
    JsonObject raft =
        JsonObject.of(
            "state", state, "failuresTolerated", tolerated, "quorum", quorum, "replicas", replicas);

    String problem = Redundancy.problem(JsonObject.of("sharedData", JsonObject.of("raft", raft)));

    assertEquals(mayStop, problem.isEmpty(), problem);
  }

  @Test
  void aMissingStatusForbidsAStopButAClusterWithoutAGroupAllowsIt() {
    assertEquals("no member with shared data has responded", Redundancy.problem(new JsonObject()));
    assertEquals(
        "", Redundancy.problem(JsonObject.of("sharedData", JsonObject.of("backend", "raft"))));
  }
}
