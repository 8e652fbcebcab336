package io.gossip.bus;

import io.gossip.bus.internal.EvidenceJson;
import io.gossip.bus.internal.Fields;
import io.gossip.isolation.JsonFormat;
import io.gossip.member.Bytes;
import io.gossip.member.Evidence;
import io.gossip.member.Member;
import io.gossip.member.MemberState;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * A peer's report about a member.
 *
 * @param state the member's state in that peer's view
 * @param since the time of the last change, in epoch milliseconds on that peer's clock
 * @param reason a human-readable reason for the last change; may be empty
 * @param evidence the evidence for the last change, possibly truncated
 */
public record Testimony(MemberState state, long since, String reason, Evidence evidence) {
  /** Creates a report of a member's state, without a reason. */
  public static Testimony of(Member member) {
    return new Testimony(member.state(), member.since(), "", Evidence.NONE);
  }

  public JsonObject toJson() {
    JsonObject json = new JsonObject().put("state", state.text()).put("since", since);
    if (!reason.isEmpty()) {
      json.put("reason", reason);
    }
    return evidence.equals(Evidence.NONE)
        ? json
        : json.put("evidence", EvidenceJson.encode(evidence));
  }

  /** Decodes the output of {@link #toJson()}. Throws an exception if a field is invalid. */
  public static Testimony ofJson(JsonObject json) {
    Fields fields = Fields.of(json);
    return new Testimony(
        fields.word("state", MemberState::ofText),
        fields.number("since"),
        fields.has("reason") ? fields.text("reason") : "",
        fields.has("evidence") ? EvidenceJson.decode(fields.object("evidence")) : Evidence.NONE);
  }

  /**
   * Encodes this report in at most the given number of bytes, dropping the oldest attempts, then
   * all evidence, and then the reason as needed.
   */
  public Bytes fitting(int bytes) {
    List<Evidence.Attempt> attempts = evidence.attempts();
    for (int gone = 0; gone <= attempts.size(); gone++) {
      Evidence rest =
          new Evidence(
              evidence.by(),
              evidence.via(),
              evidence.accusation(),
              attempts.subList(gone, attempts.size()),
              evidence.rttMillis(),
              evidence.health());
      Bytes text = text(new Testimony(state, since, reason, rest));
      if (text.length() <= bytes) {
        return text;
      }
    }
    Bytes text = text(new Testimony(state, since, reason, Evidence.NONE));
    return text.length() <= bytes ? text : text(new Testimony(state, since, "", Evidence.NONE));
  }

  private static Bytes text(Testimony testimony) {
    return Bytes.ofText(JsonFormat.text(testimony.toJson()));
  }
}
