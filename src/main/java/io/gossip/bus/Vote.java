package io.gossip.bus;

import io.gossip.bus.internal.Fields;
import io.gossip.bus.wording.Story;
import io.gossip.member.internal.SomeNames;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * A member's role as a Raft voter for cluster-wide maps, locks and counters, in the format of
 * {@code schema/why.json}.
 *
 * @param since the time at which it became a voter, in epoch milliseconds
 * @param leader the Raft leader; empty if there is none
 * @param leaderSince the time at which the leader was elected, in epoch milliseconds
 * @param term the Raft term
 * @param voters all voters, including this member
 * @param missing the unavailable voters
 */
public record Vote(
    long since,
    String leader,
    long leaderSince,
    long term,
    List<String> voters,
    List<String> missing) {
  public Vote {
    voters = List.copyOf(voters);
    missing = List.copyOf(missing);
  }

  /**
   * Reads a member's role from the statistics; empty if it is not a voter or they have no voters.
   */
  static Optional<Vote> of(String member, JsonObject stats) {
    if (!stats.containsKey("voting")) {
      return Optional.empty();
    }
    Fields voting = Fields.of(stats.getJsonObject("voting"));
    List<String> voters = names(voting, "voters");
    int at = voters.indexOf(member);
    return at < 0
        ? Optional.empty()
        : Optional.of(
            new Vote(
                voting.array("votersSince").getLong(at),
                voting.text("leader"),
                voting.number("leaderSince"),
                voting.number("term"),
                voters,
                names(voting, "missing")));
  }

  static Vote ofJson(JsonObject json) {
    Fields vote = Fields.of(json);
    return new Vote(
        vote.number("since"),
        vote.text("leader"),
        vote.number("leaderSince"),
        vote.number("term"),
        names(vote, "voters"),
        names(vote, "missing"));
  }

  JsonObject toJson() {
    return new JsonObject()
        .put("since", since)
        .put("leader", leader)
        .put("leaderSince", leaderSince)
        .put("term", term)
        .put("voters", new JsonArray(voters))
        .put("missing", new JsonArray(missing));
  }

  /** Describes the voters, the leader, and since when they have these roles. */
  String sentence(String member) {
    List<String> others = voters.stream().filter(name -> !name.equals(member)).toList();
    return "It has been a Raft voter for maps, locks and counters since "
        + Story.moment(since)
        + " UTC"
        + (others.isEmpty() ? "" : ", with " + SomeNames.all(others))
        + "; "
        + leadership(member)
        + "."
        + absence(member);
  }

  private String leadership(String member) {
    if (leader.isEmpty()) {
      return "there is no leader";
    }
    return (leader.equals(member) ? "it" : leader)
        + " has been the leader since "
        + Story.moment(leaderSince)
        + " UTC, term "
        + term;
  }

  private String absence(String member) {
    if (2 * missing.size() >= voters.size()) {
      return " The quorum is lost: " + SomeNames.all(missing) + " cannot be reached.";
    }
    return missing.contains(member) ? " The other voters have a quorum without it." : "";
  }

  private static List<String> names(Fields fields, String field) {
    return fields.array(field).stream().map(String::valueOf).toList();
  }
}
