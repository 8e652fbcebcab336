package io.gossip.services;

import io.gossip.member.Member;
import io.gossip.member.StateEntry;
import java.util.List;

/** The peer's members, and their entries for one state key, at one moment. */
public record KeyListing(List<Member> members, List<StateEntry> entries) {}
