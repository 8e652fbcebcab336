package io.gossip.faults;

import io.gossip.harness.OnHost;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Processes that use all the CPU time they can get. */
final class BusyLoops implements AutoCloseable {
  private final List<OnHost> loops = new ArrayList<>();

  BusyLoops(int count) throws IOException {
    for (int i = 0; i < count; i++) {
      OnHost loop = new OnHost();
      loop.start(new ProcessBuilder("sh", "-c", "while :; do :; done"));
      loops.add(loop);
    }
  }

  int count() {
    return loops.size();
  }

  @Override
  public void close() {
    loops.forEach(OnHost::end);
  }
}
