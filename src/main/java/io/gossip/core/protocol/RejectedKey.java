package io.gossip.core.protocol;

import io.gossip.member.MemberAddress;

/**
 * A failed member's name was claimed from another address with another signing key. The member may
 * have lost its key, or the claim may be forged.
 *
 * @param name the member
 * @param address where the claim places it
 * @param pinned whether the expected key is listed in {@code memberKeys}
 * @param at epoch milliseconds of the latest such claim
 */
public record RejectedKey(String name, MemberAddress address, boolean pinned, long at) {}
