package io.gossip.protocol;

import io.gossip.member.MemberAddress;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * What a peer stores about its cluster, so that a later run can recognize a move to another.
 *
 * @param seeds the seeds of the cluster to which the stored members belong
 * @param ignored the addresses of the members from which the peer has moved away
 */
@NullMarked
public record StoredSeeds(List<String> seeds, List<MemberAddress> ignored) {}
