package io.gossip.bus.internal;

/**
 * The event bus addresses of a peer. Each peer in a Vert.x instance has its own prefix.
 *
 * @param prefix the non-empty prefix of all addresses
 */
public record Addresses(String prefix) {
  public static final String DEFAULT_PREFIX = "gossip";

  /** The addresses with the default prefix. */
  public static final Addresses DEFAULT = new Addresses(DEFAULT_PREFIX);

  public Addresses {
    if (prefix == null || prefix.isBlank()) {
      throw new IllegalArgumentException("address must not be empty, was \"" + prefix + "\"");
    }
  }

  /** Published: membership changes. */
  public String members() {
    return prefix + ".members";
  }

  /** Request: list all members. */
  public String list() {
    return Operation.LIST.address(prefix);
  }

  /** Request: join a cluster through the given addresses. */
  public String join() {
    return Operation.JOIN.address(prefix);
  }

  /** Request: leave the cluster. */
  public String leave() {
    return Operation.LEAVE.address(prefix);
  }

  /** Request: start or end a maintenance window for this peer. */
  public String away() {
    return Operation.AWAY.address(prefix);
  }

  /** Request: rejoin the cluster after leaving. */
  public String rejoin() {
    return Operation.REJOIN.address(prefix);
  }

  /** Request: replace this peer's tags. */
  public String tags() {
    return Operation.TAGS.address(prefix);
  }

  /** Request: set or remove some of this peer's tags, and keep the others. */
  public String tagsUpdate() {
    return Operation.TAGS_UPDATE.address(prefix);
  }

  /** Request: get counters, gauges and histograms. */
  public String stats() {
    return Operation.STATS.address(prefix);
  }

  /** Request: list configuration differences and the software versions in use. */
  public String drift() {
    return Operation.DRIFT.address(prefix);
  }

  /** Request: check whether all members have the same view. This check is inexpensive. */
  public String agreement() {
    return Operation.AGREEMENT.address(prefix);
  }

  /** Request: list the monitoring connections to and from a member. */
  public String watches() {
    return Operation.WATCHES.address(prefix);
  }

  /** Request: list the consumers on the clustered event bus. */
  public String consumers() {
    return Operation.CONSUMERS.address(prefix);
  }

  /** Request: the Raft group, the shared data and the addresses of the clustered event bus. */
  public String cluster() {
    return Operation.CLUSTER.address(prefix);
  }

  /** Request, handled by the cluster manager: acquire leadership of a task. */
  public String lead() {
    return prefix + ".lead";
  }

  /** Request, handled by storage: load the name, incarnation and known peers. */
  public String storageOpen() {
    return prefix + ".storage.open";
  }

  /** Request, handled by storage: persist a shared state entry and reply once it is stored. */
  public String storageState() {
    return prefix + ".storage.state";
  }

  /** Request, handled by storage: get write statistics and current problems. */
  public String storageStats() {
    return Operation.STORAGE_STATS.address(prefix);
  }

  /** Request, handled by storage: get the member list at a past time. */
  public String history() {
    return Operation.HISTORY.address(prefix);
  }

  /** Request, handled by storage: get a recording of a member list and the subsequent events. */
  public String film() {
    return Operation.FILM.address(prefix);
  }

  /** Request, handled by storage: add the start or end of a health finding to the history. */
  public String historyNote() {
    return Operation.HISTORY_NOTE.address(prefix);
  }

  /** Request, handled by storage: add an audit log entry. */
  public String audit() {
    return Operation.AUDIT.address(prefix);
  }

  /** Request, handled by storage: list the audit log entries of a time range. */
  public String auditList() {
    return Operation.AUDIT_LIST.address(prefix);
  }

  /** Request, handled by storage: explain a member's state. */
  public String why() {
    return Operation.WHY.address(prefix);
  }

  /** Request: query other members for their view of a member. */
  public String whyOthers() {
    return Operation.WHY_OTHERS.address(prefix);
  }

  /** Published: name conflicts. */
  public String conflict() {
    return prefix + ".conflict";
  }

  /** Published: suspected and healed network partitions. */
  public String partition() {
    return prefix + ".partition";
  }

  /** Published: traffic with a different label, key or dialect. */
  public String foreign() {
    return prefix + ".foreign";
  }

  /** Published: user events. */
  public String events() {
    return prefix + ".events";
  }

  /** Request: send a user event. */
  public String eventsSend() {
    return Operation.EVENTS_SEND.address(prefix);
  }

  /** Request: send a query to the cluster. */
  public String query() {
    return Operation.QUERY.address(prefix);
  }

  /** Request, handled by the application: an incoming query with the given name. */
  public String queries(String name) {
    return prefix + ".queries." + name;
  }

  /** Request: send a request to one member and wait for its response. */
  public String request() {
    return Operation.REQUEST.address(prefix);
  }

  /** Published: incoming opaque messages. */
  public String messages() {
    return prefix + ".messages";
  }

  /** Request: send an opaque message. */
  public String messagesSend() {
    return Operation.MESSAGES_SEND.address(prefix);
  }

  /** Request: wait until all members have received this peer's state and tags. */
  public String everywhere() {
    return Operation.EVERYWHERE.address(prefix);
  }

  /** Published: shared state entries that were set or removed. */
  public String state() {
    return prefix + ".state";
  }

  /** Request: set a key in this peer's state. */
  public String stateSet() {
    return Operation.STATE_SET.address(prefix);
  }

  /** Request: set several keys in this peer's state as one change. */
  public String stateSetAll() {
    return Operation.STATE_SET_ALL.address(prefix);
  }

  /** Request: delete a key from this peer's state. */
  public String stateDelete() {
    return Operation.STATE_DELETE.address(prefix);
  }

  /** Request: get a shared state entry of any member. */
  public String stateGet() {
    return Operation.STATE_GET.address(prefix);
  }

  /** Request: list the shared state of all members. */
  public String stateList() {
    return Operation.STATE_LIST.address(prefix);
  }

  /** Request: manage the cluster's encryption keys. */
  public String keys() {
    return Operation.KEYS.address(prefix);
  }

  /** Request: check which of the members in use have stopped responding. */
  public String routing() {
    return Operation.ROUTING.address(prefix);
  }

  /** Request: mark a failed member as left. */
  public String forceLeave() {
    return Operation.FORCE_LEAVE.address(prefix);
  }

  /** Request: recover maps, locks and counters after a quorum loss or a data conflict. */
  public String recover() {
    return Operation.RECOVER.address(prefix);
  }

  /** Published: conflicting maps, locks and counters were found, or some were discarded. */
  public String sharedData() {
    return prefix + ".shared-data";
  }

  /** Published: a manual or automatic recovery from a lost Raft quorum. */
  public String recovery() {
    return prefix + ".recovery";
  }

  /** Request: estimate the round-trip time between two members. */
  public String rtt() {
    return Operation.RTT.address(prefix);
  }
}
