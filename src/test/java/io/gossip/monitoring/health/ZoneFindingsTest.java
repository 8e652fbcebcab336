package io.gossip.monitoring.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.SampleMembers;
import io.gossip.bus.internal.ConditionJson;
import io.gossip.member.Member;
import io.gossip.member.MemberState;
import io.gossip.member.internal.Condition;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A lost zone is named once, in whatever order its members are suspected and declared failed. */
class ZoneFindingsTest {
  private static Member member(String name, MemberState state) {
    Member plain = SampleMembers.plain(name, state, 1);
    return new Member(
        name,
        plain.address(),
        state,
        1,
        Map.of("zone", name.substring(0, 1)),
        plain.since(),
        name.equals("b0"),
        plain.dialect(),
        plain.details());
  }

  /** Each member of zone a is alive, suspect, failed, or failed and part of a partition. */
  @ParameterizedTest
  @CsvSource({
    "sssss, suspect 5",
    "ffssa, failed 2",
    "fssss, outage 5",
    "fffff, outage 5",
    "ppfss, partition 5",
    "pppps, partition 5",
    "ppffa, partition 2"
  })
  void oneFindingNamesTheZone(String states, String expected) {
    List<Member> members = new ArrayList<>();
    List<String> partition = new ArrayList<>();
    for (int i = 0; i < states.length(); i++) {
      char state = states.charAt(i);
      MemberState down = state == 's' ? MemberState.SUSPECT : MemberState.DEAD;
      members.add(member("a" + i, state == 'a' ? MemberState.ALIVE : down));
      members.add(member("b" + i, MemberState.ALIVE));
      members.add(member("c" + i, MemberState.ALIVE));
      if (state == 'p') {
        partition.add("a" + i);
      }
    }
    JsonObject stats = new JsonObject();
    if (!partition.isEmpty()) {
      ConditionJson.addTo(stats, List.of(new Condition(Condition.PARTITION, "", partition, 0)));
    }
    List<Finding> findings =
        Health.of(Observation.of(members.get(0).since(), members, stats)).findings();
    assertEquals(
        List.of(expected),
        findings.stream()
            .filter(each -> each.tags().equals(Map.of("zone", "a")))
            .map(each -> each.code() + " " + each.members().size())
            .toList());
    assertTrue(states.contains("a") || findings.size() == 1, findings::toString);
  }
}
