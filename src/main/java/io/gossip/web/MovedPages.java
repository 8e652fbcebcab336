package io.gossip.web;

import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The current location of each manual page that a release served under another name. */
@NullMarked
final class MovedPages {
  /** If a location has no fragment, a browser keeps that of the original link. */
  private static final Map<String, String> LOCATIONS =
      Map.ofEntries(
          Map.entry("comparison.html", "choosing.html#comparison"),
          Map.entry("detection.html", "internals/detection.html"),
          Map.entry("diagnostics.html", "operate.html"),
          Map.entry("measuring.html", "internals/measuring.html"),
          Map.entry("memberlist.html", "internals/memberlist.html"),
          Map.entry("memory.html", "storage.html"),
          Map.entry("raft.html", "internals/raft.html"),
          Map.entry("rumours.html", "internals/architecture.html#dissemination"),
          Map.entry("security-tests.html", "internals/security-tests.html"),
          Map.entry("serf.html", "internals/serf.html"),
          Map.entry("signed.html", "security.html#signatures"),
          Map.entry("simulator.html", "testing.html#simulator"),
          Map.entry("speed.html", "bench.html"),
          Map.entry("troubleshooting.html", "operate.html"),
          Map.entry("tuning.html", "operate.html#tuning"),
          Map.entry("wire.html", "internals/wire.html"),
          Map.entry("working.html", "internals/working.html"));

  private MovedPages() {}

  /** Returns a relative location, which also works below a mount point or a proxy's prefix. */
  static @Nullable String location(String page) {
    return LOCATIONS.get(page);
  }
}
