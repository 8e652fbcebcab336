package io.gossip.shareddata.raft.model;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * When the leader and each voter took their roles. The leader announces this with the {@link
 * GroupView}, so that all nodes report the same times.
 *
 * @param leader the leader's node
 * @param leads when it was elected, in epoch milliseconds
 * @param votes when each node became a voter, in epoch milliseconds
 */
public record RoleTimes(String leader, long leads, Map<String, Long> votes) {
  public static final RoleTimes NONE = new RoleTimes("", 0, Map.of());

  /** Assigns the given time to the roles that are new in the view. */
  public RoleTimes with(GroupView view, boolean newTerm, long time) {
    Map<String, Long> all = new LinkedHashMap<>();
    view.voterNodes().forEach(node -> all.put(node, votes.getOrDefault(node, time)));
    return new RoleTimes(
        view.leader(), (view.leader().equals(leader) && !newTerm) ? leads : time, all);
  }

  public void write(ByteWriter out) {
    out.text(leader).number(leads);
    out.all(votes.entrySet(), (bytes, vote) -> bytes.text(vote.getKey()).number(vote.getValue()));
  }

  public static RoleTimes read(ByteReader in) {
    String leader = in.text();
    long leads = in.number();
    Map<String, Long> votes = new LinkedHashMap<>();
    for (int left = in.small(); left > 0; left--) {
      votes.put(in.text(), in.number());
    }
    return new RoleTimes(leader, leads, votes);
  }
}
