package io.gossip.bus;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * A member's part in deciding about the maps, locks and counters of a clustered Vert.x, as {@code
 * schema/why.json} describes it.
 *
 * @param since epoch milliseconds from which on it is a voter
 * @param leader member that leads the voters; empty if there is no leader
 * @param leaderSince epoch milliseconds from which on that one leads
 * @param term rises with each new leader
 * @param voters all of them, this one too
 * @param missing those that are away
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

  /** What statistics tell of a member; empty if it is no voter, or there are none. */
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

  /** Who votes, who leads, and since when. */
  String sentence(String member) {
    List<String> others = voters.stream().filter(name -> !name.equals(member)).toList();
    return "It has been a Raft voter for maps, locks and counters since "
        + Story.moment(since)
        + " UTC"
        + (others.isEmpty() ? "" : ", with " + AttemptWords.names(others))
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
      return " The quorum is lost: " + AttemptWords.names(missing) + " cannot be reached.";
    }
    return missing.contains(member) ? " The other voters have a quorum without it." : "";
  }

  private static List<String> names(Fields fields, String field) {
    return fields.array(field).stream().map(String::valueOf).toList();
  }
}
