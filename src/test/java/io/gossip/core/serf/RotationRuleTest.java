package io.gossip.core.serf;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.message.serf.KeyResponse;
import io.gossip.member.Bytes;
import io.gossip.member.Member;
import io.gossip.member.MemberState;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The cases that real peers of this release do not produce on demand. */
class RotationRuleTest {
  private static final String OLD = "AAECAwQFBgcICQoLDA0ODw==";
  private static final String NEW = "DwECAwQFBgcICQoLDA0ODw==";

  /** Serf 0.8 sends neither a message nor the primary key. */
  private static final KeyResponse BOTH = new KeyResponse(true, "", List.of(OLD, NEW), "");

  private static List<String> risksOfUse(MemberState stateOfB, Map<String, KeyResponse> listing) {
    return rule(stateOfB, listing).risks(KeyOperation.USE, key(NEW));
  }

  private static RotationRule rule(MemberState stateOfB, Map<String, KeyResponse> listing) {
    return new RotationRule(
        List.of(member("a", MemberState.ALIVE), member("b", stateOfB)), List.of(), listing);
  }

  private static Bytes key(String text) {
    return Bytes.wrap(Base64.getDecoder().decode(text));
  }

  private static Member member(String name, MemberState state) {
    return new Member(name, null, state, 1, Map.of(), 0, false, null, null);
  }

  @Test
  void aMemberThatSaysNothingAboutItsKeyringIsNoRisk() {
    assertThat(risksOfUse(MemberState.ALIVE, Map.of("a", BOTH, "b", BOTH))).isEmpty();
  }

  @Test
  void aMemberThatMissedThePreviousStepIsARisk() {
    KeyResponse onlyOld = new KeyResponse(true, "", List.of(OLD), OLD);
    assertThat(risksOfUse(MemberState.ALIVE, Map.of("a", BOTH, "b", onlyOld)))
        .containsExactly("The key is not installed on b: repeat the install step.");
    KeyResponse activated = new KeyResponse(true, "", List.of(NEW, OLD), NEW);
    assertThat(
            rule(MemberState.ALIVE, Map.of("a", activated, "b", BOTH))
                .risks(KeyOperation.REMOVE, key(OLD)))
        .containsExactly("The key is still active on b: activate the new key first.");
  }

  @Test
  void aSilentMemberIsARiskUnlessItLeaves() {
    for (MemberState state : List.of(MemberState.ALIVE, MemberState.SUSPECT)) {
      assertThat(risksOfUse(state, Map.of("a", BOTH)))
          .containsExactly("No response from b: try again.");
    }
    for (MemberState state : List.of(MemberState.LEAVING, MemberState.LEFT)) {
      assertThat(risksOfUse(state, Map.of("a", BOTH))).isEmpty();
    }
  }

  @Test
  void aMemberThatRejectsTheListingIsARisk() {
    KeyResponse error = new KeyResponse(false, "not signed", List.of(), "");
    assertThat(risksOfUse(MemberState.ALIVE, Map.of("a", BOTH, "b", error)))
        .containsExactly("Cannot list the keys of b: see the errors of keys list.");
  }

  @Test
  void aTruncatedListDoesNotProveThatTheKeyIsMissing() {
    KeyResponse part = new KeyResponse(true, "truncated key list response", List.of(OLD), OLD);
    assertThat(risksOfUse(MemberState.ALIVE, Map.of("a", BOTH, "b", part))).isEmpty();
  }
}
