package io.gossip.services.keyed;

import java.util.List;

/**
 * The servers of an exclusive service, as stored in the cluster's shared data.
 *
 * @param token the fencing token of this roster, which is higher than that of every earlier one
 * @param previous the token of the roster that this one replaced
 * @param quorum whether reading it takes a majority, as with Raft. A server that is cut off then
 *     loses its lease by itself
 * @param group identifies the Raft group from which it was read; 0 for another store
 */
public record Roster(long token, long previous, List<Status> servers, boolean quorum, long group) {
  /** The roster of a service that has never had a server. */
  public static final Roster EMPTY = new Roster(0, 0, List.of());

  public Roster {
    servers = List.copyOf(servers);
  }

  /** A roster in a store that is never replaced by another. */
  public Roster(long token, long previous, List<Status> servers, boolean quorum) {
    this(token, previous, servers, quorum, 0);
  }

  /** A roster in a store that both sides of a partition may reach. */
  public Roster(long token, long previous, List<Status> servers) {
    this(token, previous, servers, false);
  }

  /**
   * Whether this roster descends from another one. Every successor has replaced that one or a later
   * one. The converse holds only within a group, because a merge raises the tokens of the group
   * that stays above those of the other.
   */
  boolean succeeds(Roster known) {
    return previous == known.token || (previous > known.token && group == known.group);
  }
}
