package io.gossip.services.keyed;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The places where instances run, with their common settings. */
final class Workers {
  private final List<Integer> available = new ArrayList<>();
  private final Map<Integer, Integer> instancesByWorker = new HashMap<>();
  private Settings settings = new Settings(false, 1, 1, 1);
  private int next;
  private int instances;

  Settings settings() {
    return settings;
  }

  int instances() {
    return instances;
  }

  boolean any() {
    return !available.isEmpty();
  }

  boolean hasInstances(int worker) {
    return instancesByWorker.containsKey(worker);
  }

  void add(int worker, Settings given) {
    settings = given;
    available.add(worker);
  }

  void remove(int worker) {
    available.remove(Integer.valueOf(worker));
  }

  /** Returns the worker of a new instance. */
  int assign() {
    next = (next + 1) % available.size();
    instancesByWorker.merge(available.get(next), 1, Integer::sum);
    instances++;
    return available.get(next);
  }

  void instanceEnded(int worker) {
    instancesByWorker.computeIfPresent(worker, (any, count) -> count == 1 ? null : count - 1);
    instances--;
  }
}
