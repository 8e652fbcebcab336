package io.gossip.shareddata.replicated;

import io.gossip.shareddata.raft.data.DataKind;
import io.gossip.shareddata.raft.data.Inventory;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** How much of its limit a part of the data uses, with the words of the finding about it. */
record DataUsage(String subject, long bytes, long limit, String limitName, String advice) {
  /** The data as a whole, or a kind that is closer to its own share. */
  static DataUsage fullest(Inventory copy, long maxDataBytes) {
    return Collections.max(
        List.of(
            new DataUsage(
                "Maps, counters and locks",
                copy.bytes(),
                maxDataBytes,
                "maxDataBytes",
                "Remove entries, set unused counters to 0, or raise maxDataBytes on all nodes. The Shared data page lists the largest maps."),
            share("Sessions", DataKind.SESSIONS, "their timeout", copy, maxDataBytes),
            share("Rate limits", DataKind.WINDOWS, "their windows", copy, maxDataBytes)),
        Comparator.comparingDouble(DataUsage::fraction));
  }

  private static DataUsage share(
      String subject, DataKind kind, String lifetime, Inventory copy, long maxDataBytes) {
    return new DataUsage(
        subject,
        copy.bytes(kind),
        kind.share(maxDataBytes),
        "their share of maxDataBytes",
        "Shorten " + lifetime + ", or raise maxDataBytes on all nodes.");
  }

  double fraction() {
    return (double) bytes / limit;
  }
}
