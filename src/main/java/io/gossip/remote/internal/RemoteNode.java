package io.gossip.remote.internal;

import io.gossip.member.Member;

/**
 * A member in the list of a remote peer.
 *
 * @param spoken the protocol versions that the member announces
 * @param announced whether the remote peer recognizes it as a vertx-gossip peer
 */
public record RemoteNode(Member member, Spoken spoken, boolean announced) {}
