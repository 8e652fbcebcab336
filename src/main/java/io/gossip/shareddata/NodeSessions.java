package io.gossip.shareddata;

import io.gossip.assembly.MemberCalls;
import io.gossip.assembly.MemberData;
import io.gossip.bus.NotDeliveredException;
import io.gossip.bus.internal.VertxNode;
import io.gossip.integration.cluster.Agreement;
import io.gossip.member.Bytes;
import io.gossip.shareddata.calls.ObservedCalls;
import io.gossip.shareddata.encoding.ChainedReads;
import io.gossip.shareddata.encoding.EncodedMap.Attempt;
import io.gossip.shareddata.encoding.Values;
import io.gossip.shareddata.nodes.ClusterNodes;
import io.gossip.shareddata.replicated.RaftAgreement;
import io.gossip.shareddata.sessions.PendingSaves;
import io.gossip.shareddata.sessions.SessionHost;
import io.gossip.shareddata.sessions.format.SessionChange;
import io.gossip.shareddata.sessions.format.StoredSession;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Connects the session stores of a node to its backend and to the other nodes. Thread-safe. */
final class NodeSessions implements SessionHost {
  private final MemberData data;
  private final @Nullable Agreement agreement;
  private final ObservedCalls observed;
  private final ClusterNodes nodes;
  private final LongSupplier clock;
  private final PendingSaves saves = new PendingSaves();
  private volatile String self = "";
  private volatile @Nullable MemberCalls calls;

  NodeSessions(
      MemberData data,
      @Nullable Agreement agreement,
      ObservedCalls observed,
      ClusterNodes nodes,
      LongSupplier clock) {
    this.clock = clock;
    this.data = data;
    this.agreement = agreement;
    this.observed = observed;
    this.nodes = nodes;
  }

  /** Answers the other nodes until the peer ends. */
  void joined(String member, MemberCalls peer) {
    self = member;
    calls = peer;
    peer.serve(PendingSaves.ENDPOINT, saves);
  }

  @Override
  public MemberData data() {
    return data;
  }

  @Override
  public PendingSaves saves() {
    return saves;
  }

  @Override
  public int tag() {
    return SessionHost.tagOf(self);
  }

  @Override
  public List<Future<Bytes>> ask(int tag, Bytes request) {
    MemberCalls peer = calls;
    return peer == null
        ? List.of()
        : nodes.ids().stream()
            .map(VertxNode::member)
            .filter(member -> SessionHost.tagOf(member) == tag && !member.equals(self))
            .map(member -> ask(peer, member, request, clock.getAsLong() + PendingSaves.WAIT_MILLIS))
            .toList();
  }

  /** Asks again if a connection breaks, because the member is probably still saving. */
  private Future<Bytes> ask(MemberCalls peer, String member, Bytes request, long deadline) {
    return peer.call(member, PendingSaves.ENDPOINT, request, deadline - clock.getAsLong())
        .recover(
            cause ->
                cause instanceof NotDeliveredException || clock.getAsLong() >= deadline
                    ? Future.failedFuture(cause)
                    : ask(peer, member, request, deadline));
  }

  @Override
  public boolean hasEarlierRelease() {
    return nodes.hasEarlierRelease();
  }

  @Override
  public boolean evicts() {
    return agreement instanceof RaftAgreement;
  }

  @Override
  public int maxValueBytes() {
    return agreement instanceof RaftAgreement raft ? raft.maxValueBytes() : Integer.MAX_VALUE;
  }

  @Override
  public Future<@Nullable Bytes> find(String key) {
    if (agreement == null) {
      return SessionHost.super.find(key);
    }
    return agreement
        .map(StoredSession.MAP)
        .compose(
            map ->
                map instanceof ChainedReads chained
                    ? observed.read(
                        () -> chained.getBytesOr(Values.encode(key), StoredSession.ENDED_MAP))
                    : SessionHost.super.find(key));
  }

  @Override
  public Future<Attempt> merge(String key, Bytes read, SessionChange change) {
    return agreement instanceof RaftAgreement raft
        ? observed.write(() -> raft.mergeSession(Values.encode(key), change))
        : SessionHost.super.merge(key, read, change);
  }
}
