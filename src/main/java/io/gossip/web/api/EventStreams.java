package io.gossip.web.api;

import io.gossip.isolation.AlignedTimers;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All live streams, and what all of them are told from time to time. */
public final class EventStreams {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.web.EventStreams");
  private static final long TICK_MILLIS = 5000;
  private static final String PARTITION = "partition";

  private final Vertx vertx;
  private final EventLog log;
  private final Notices notices = new Notices();
  private final int max;
  private final Map<EventStream, String> streams = new LinkedHashMap<>();
  private boolean stopped;
  private JsonObject partition;
  private String partitionRun = "";

  public EventStreams(Vertx vertx, EventLog log, int max) {
    this.vertx = vertx;
    this.log = log;
    this.max = max;
  }

  /** Ends with the verticle, as all its timers do. */
  public void start(PeerWatch watch) {
    AlignedTimers.setPeriodic(vertx, TICK_MILLIS, tick -> tick(watch));
  }

  /**
   * Whether another stream can be served. If all are taken, the source that has most of them loses
   * its last one to a source that has clearly fewer: one reader never shuts out the others.
   */
  public boolean roomFor(String source) {
    if (stopped) {
      return false;
    }
    streams.keySet().removeIf(EventStream::finished);
    if (streams.size() < max) {
      return true;
    }
    Map<String, Integer> taken = new HashMap<>();
    streams.values().forEach(each -> taken.merge(each, 1, Integer::sum));
    int mine = taken.getOrDefault(source, 0);
    Optional<Map.Entry<String, Integer>> most =
        taken.entrySet().stream().max(Map.Entry.comparingByValue());
    if (most.isEmpty() || most.get().getValue() <= mine + 1) {
      return false;
    }
    EventStream last = null;
    for (Map.Entry<EventStream, String> each : streams.entrySet()) {
      last = each.getValue().equals(most.get().getKey()) ? each.getKey() : last;
    }
    streams.remove(last);
    last.end();
    return true;
  }

  /**
   * Serves a stream from its place on until the client goes.
   *
   * @param still whether the reader may still look; asked now and then, and the stream ends if not
   */
  public void add(
      String source,
      HttpServerResponse response,
      EventStream.Place place,
      PeerWatch watch,
      Supplier<Future<Boolean>> still) {
    if (response.closed() || response.ended()) {
      return; // left while we found out who asks: nothing would ever take this stream away
    }
    EventStream stream = new EventStream(response, log, place, still);
    streams.put(stream, source);
    // When mounted, the response calls its handlers on the application's context.
    Context context = vertx.getOrCreateContext();
    response.closeHandler(closed -> context.runOnContext(turn -> streams.remove(stream)));
    response.exceptionHandler(broken -> context.runOnContext(turn -> streams.remove(stream)));
    stream.open(context, watch.problem());
    if (partition != null && partitionRun.equals(log.run())) {
      stream.pass(PARTITION, partition);
    }
  }

  /** Ends all streams and accepts no more. */
  public void close() {
    stopped = true;
    each(EventStream::end);
  }

  /** Events were added: each stream that keeps up gets them. */
  public void pump() {
    each(EventStream::pump);
  }

  /** To all, and to whoever comes while it lasts: nothing else would tell them. */
  public void parted(JsonObject news) {
    partition = news.getString("type").equals("healed") ? null : news;
    partitionRun = log.run();
    pass(PARTITION, news);
  }

  /** To all clients that keep up, and kept for those who come later. */
  public void note(String event, JsonObject body) {
    notices.add(event, body);
    pass(event, body);
  }

  /** What {@link #note} has kept. */
  public Notices notices() {
    return notices;
  }

  /** To all clients that keep up. */
  public void pass(String event, JsonObject body) {
    each(stream -> stream.pass(event, body));
  }

  private void tick(PeerWatch watch) {
    streams.keySet().removeIf(EventStream::finished);
    if (!streams.isEmpty()) {
      each(EventStream::askWhetherStill);
      tell(watch.problem());
      String told = watch.problem();
      watch.check().onComplete(checked -> tellNews(told, watch.problem()));
    }
  }

  /** The answer can take long: the sign of life does not wait for it. */
  private void tellNews(String told, String problem) {
    if (!problem.equals(told)) {
      tell(problem);
    }
  }

  private void tell(String problem) {
    each(stream -> stream.tick(problem));
  }

  /** A stream that throws is dropped, and the others are still served. */
  private void each(Consumer<EventStream> step) {
    for (EventStream stream : new ArrayList<>(streams.keySet())) {
      try {
        step.accept(stream);
      } catch (RuntimeException e) {
        streams.remove(stream);
        LOG.warn("Closing an event stream that failed", e);
        stream.abort();
      }
    }
  }
}
