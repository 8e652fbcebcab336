package io.gossip.node;

import io.gossip.bus.internal.ProblemJson;
import io.gossip.bus.internal.ProblemLog;
import io.gossip.isolation.JsonFormat;
import io.gossip.member.Bytes;
import io.gossip.member.Problem;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the start and end of this member's problems, and tells the other members about them. */
@NullMarked
final class OwnProblems {
  private static final Logger LOG = LoggerFactory.getLogger(GossipNode.class);

  /** Each change goes to all members, so a new wording of the same problems waits this long. */
  private static final long WORDING_MILLIS = 10_000;

  /** Other members see the worst problems that fit. */
  static final int MAX_PUBLISHED_BYTES = 8_000;

  private final Function<Bytes, Future<?>> publisher;
  private final ProblemLog log = new ProblemLog(LOG);
  private Map<String, Problem> current = Map.of();
  private List<Problem> published = List.of();
  private long publishedAt;

  /** The publisher sets the state key, or deletes it if the value is empty. */
  OwnProblems(Function<Bytes, Future<?>> publisher) {
    this.publisher = publisher;
  }

  List<Problem> current() {
    return List.copyOf(current.values());
  }

  /** Takes the result of a check at a time in epoch milliseconds. */
  void update(List<Problem> found, long now) {
    Map<String, Problem> next = new LinkedHashMap<>();
    for (Problem problem : found) {
      Problem old = current.get(problem.id());
      long since = old != null ? old.since() : problem.since() > 0 ? problem.since() : now;
      next.merge(problem.id(), problem.withSince(since), ProblemReports::merge);
    }
    current = next;
    log.update(current());
    publish(now);
  }

  private void publish(long now) {
    List<Problem> report = worstThatFit();
    boolean reworded = !report.equals(published) && Math.abs(now - publishedAt) >= WORDING_MILLIS;
    if (reworded || !outline(report).equals(outline(published))) {
      JsonObject json = ProblemJson.addTo(new JsonObject(), report);
      publisher
          .apply(report.isEmpty() ? Bytes.EMPTY : Bytes.ofText(JsonFormat.text(json)))
          .onSuccess(
              done -> {
                published = report;
                publishedAt = now;
              })
          .onFailure(cause -> LOG.debug("Cannot publish the problems: {}", cause.getMessage()));
    }
  }

  private List<Problem> worstThatFit() {
    List<Problem> ordered = new ArrayList<>(current.values());
    ordered.sort(Comparator.comparing(problem -> !problem.critical()));
    List<Problem> report = new ArrayList<>();
    int room = MAX_PUBLISHED_BYTES;
    for (Problem problem : ordered) {
      int size = JsonFormat.buffer(ProblemJson.encode(problem)).length() + 1;
      if (size <= room) {
        room -= size;
        report.add(problem);
      }
    }
    return report;
  }

  private static List<List<Object>> outline(List<Problem> problems) {
    return problems.stream()
        .map(each -> List.<Object>of(each.id(), each.critical(), each.members()))
        .toList();
  }
}
