package io.gossip.assembly;

import io.vertx.core.json.JsonObject;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** The keyed services, singletons and jobs of one member in {@code gossip.stats}. */
@NullMarked
public final class ServiceStats {
  private ServiceStats() {}

  /**
   * Adds the fields {@code keyed}, {@code singletons} and {@code jobs}, unless they would be empty.
   */
  public static JsonObject addTo(JsonObject stats, LocalMember member) {
    for (KeyedStats service : KeyedStats.of(member)) {
      field(stats, "keyed").put(service.service(), encode(service));
    }
    for (RunningServices services : member.running()) {
      new TreeMap<>(services.candidacies)
          .forEach(
              (name, each) ->
                  field(stats, "singletons")
                      .put(name, each.candidate().runningSince().isPresent()));
    }
    JsonObject jobs = LocalJobs.toJson(member);
    return jobs.isEmpty() ? stats : stats.put("jobs", jobs);
  }

  private static JsonObject field(JsonObject stats, String name) {
    if (!stats.containsKey(name)) {
      stats.put(name, new JsonObject());
    }
    return stats.getJsonObject(name);
  }

  private static JsonObject encode(KeyedStats service) {
    JsonObject counters = new JsonObject();
    service.counters().forEach((name, count) -> counters.put(name.replace('_', '.'), count));
    JsonObject gauges =
        new JsonObject()
            .put("serving", service.state().equals("serving") ? 1 : 0)
            .put("members", service.members().size())
            .put("cut.off", service.conditions().cutOff() ? 1 : 0)
            .put("saves.held", service.conditions().savesHeld() ? 1 : 0)
            .put("timer.delay.seconds", service.conditions().timerDelayMillis() / 1_000)
            .put("disagreeing.members", service.conditions().disagreeing().size())
            .put("active.keys", service.activeKeys())
            .put("max.active.keys", service.maxActiveKeys())
            .put("waiting.requests", service.waitingRequests())
            .put("pending.requests", service.pendingRequests());
    return new JsonObject().put("counters", counters).put("gauges", gauges);
  }
}
