package io.gossip.shareddata.replicated;

import io.gossip.member.Member;
import io.gossip.member.internal.Newest;
import io.gossip.shareddata.raft.model.Place;
import java.util.Map;

/** The latest known zone and host of each present or former member. */
final class MemberPlaces {
  private static final String ZONE_TAG = "zone";

  /** Containers on one machine have different addresses, so they can name it in this tag. */
  private static final String HOST_TAG = "host";

  private static final int MAX_REMEMBERED = 10_000;

  private final Map<String, Place> places = Newest.added(MAX_REMEMBERED);

  void update(Member member) {
    String host = member.tags().getOrDefault(HOST_TAG, "");
    // Inserting it again keeps a running member ahead of those that have gone.
    places.remove(member.name());
    places.put(
        member.name(),
        new Place(
            member.tags().getOrDefault(ZONE_TAG, ""),
            host.isEmpty() ? member.address().host() : host));
  }

  Place of(String member) {
    return places.getOrDefault(member, Place.UNKNOWN);
  }
}
