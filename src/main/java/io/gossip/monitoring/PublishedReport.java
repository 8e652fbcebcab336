package io.gossip.monitoring;

import io.gossip.isolation.JsonFormat;
import io.gossip.member.Bytes;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A state key that exists while this member observes a problem. Confined to one thread. */
public final class PublishedReport {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.node.GossipNode");

  private final Function<Bytes, Future<?>> writer;
  private final long wordingMillis;
  private @Nullable JsonObject published;
  private Object outline = List.of();
  private long publishedAt;
  private boolean observedBefore;

  /** The writer sets the key, or deletes it if the value is empty. */
  public PublishedReport(Function<Bytes, Future<?>> writer, long wordingMillis) {
    this.writer = writer;
    this.wordingMillis = wordingMillis;
  }

  /**
   * Like {@link #publish}, but ignores a single observation, because Raft lags behind membership.
   */
  public void observe(@Nullable JsonObject current, Object currentOutline, long now) {
    publish(observedBefore ? current : null, currentOutline, now);
    observedBefore = current != null;
  }

  /**
   * Takes the result of a periodic check; {@code null} if nothing is wrong. Each change goes to all
   * members, so one that leaves the outline as it is waits for {@code wordingMillis}.
   */
  public void publish(@Nullable JsonObject report, Object currentOutline, long now) {
    boolean reworded = report != null && published != null && currentOutline.equals(outline);
    if (!Objects.equals(report, published) && (!reworded || now - publishedAt >= wordingMillis)) {
      writer
          .apply(report == null ? Bytes.EMPTY : Bytes.ofText(JsonFormat.text(report)))
          .onSuccess(
              done -> {
                published = report;
                outline = currentOutline;
                publishedAt = now;
              })
          .onFailure(cause -> LOG.debug("Cannot publish a report: {}", cause.getMessage()));
    }
  }
}
