package io.gossip.shareddata.replicated;

import io.gossip.isolation.JsonFormat;
import io.gossip.member.Bytes;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * The option {@code voters} of each member, from its description. Only the leader's value applies,
 * and the values differ while a rollout changes it. Used on the peer's event loop only.
 */
final class VoterOptions {
  private static final String FIELD = "voters";

  private final Map<String, Integer> byMember = new HashMap<>();

  static Bytes addTo(Bytes description, int voters) {
    return Bytes.ofText(JsonFormat.text(JsonFormat.object(description.text()).put(FIELD, voters)));
  }

  /** Notes the description of a member; {@code null} if it has been removed. */
  void described(String member, @Nullable Bytes description) {
    byMember.remove(member);
    if (description != null
        && JsonFormat.object(description.text()).getValue(FIELD) instanceof Integer voters
        && voters > 0) {
      byMember.put(member, voters);
    }
  }

  OptionalInt of(String member) {
    Integer voters = byMember.get(member);
    return voters == null ? OptionalInt.empty() : OptionalInt.of(voters);
  }
}
