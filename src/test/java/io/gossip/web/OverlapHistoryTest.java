package io.gossip.web;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.bus.internal.SingletonMarker;
import io.gossip.client.GossipClient;
import io.gossip.node.Waiting;
import io.gossip.services.singleton.Marker;
import io.gossip.services.singleton.Marker.Phase;
import io.gossip.services.singleton.OverlapEvidence;
import io.gossip.services.singleton.OverlapEvidence.Outlived;
import io.gossip.services.singleton.OverlapEvidence.Overlap;
import io.gossip.testing.FakeGossip;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** How an overlap gets from a candidate into its marker, and from there into the history. */
@Timeout(60)
class OverlapHistoryTest {
  private static final String KEY = "singleton.billing";

  private final Vertx vertx = Vertx.vertx();
  private final FakeGossip gossip = FakeGossip.create(vertx);
  private final GossipClient client = GossipClient.create(vertx);

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  @Test
  void aSupersededCandidatePublishesTheOverlap() throws Exception {
    await(client.singleton("billing", SlowToStop::new));
    awaitOwn(marker -> marker.phase() == Phase.RUNNING);
    gossip.join("api-1");
    publish(Phase.RUNNING, List.of(), List.of());
    long ended = awaitOwn(marker -> marker.evidence().ended().isPresent()).ended().orElseThrow();

    publish(Phase.RUNNING, List.of(new Outlived(FakeGossip.SELF, ended, 600_000)), List.of());

    assertThat(awaitOwn(marker -> !marker.evidence().overlaps().isEmpty()).overlaps())
        .extracting(Overlap::member)
        .containsExactly("api-1");
  }

  @Test
  void aMemberThatIsNoCandidateListsAnOverlapOnce() throws Exception {
    Site site = Site.on(vertx, "gossip").following();
    gossip.join("api-1");
    List<Overlap> overlaps = List.of(new Overlap("cache-1", System.currentTimeMillis(), 13_042));
    publish(Phase.STANDBY, List.of(), overlaps);
    publish(Phase.CLAIMING, List.of(), overlaps);
    await(client.state().list()); // follows the events of these changes

    assertThat(site.get("/api/v1/history").json().getJsonArray("steps"))
        .map(JsonObject.class::cast)
        .filteredOn(step -> step.getString("kind").equals("singleton-overlap"))
        .map(step -> step.getJsonObject("sentence").getString("text"))
        .containsExactly("The singleton billing ran on both api-1 and cache-1 for 13 seconds.");
  }

  private void publish(Phase phase, List<Outlived> outlived, List<Overlap> overlaps) {
    OverlapEvidence evidence = new OverlapEvidence(OptionalLong.empty(), outlived, overlaps);
    gossip.state("api-1", KEY, SingletonMarker.toJson(new Marker(phase, 9, false, evidence, null)));
  }

  private OverlapEvidence awaitOwn(Predicate<Marker> condition) throws Exception {
    return Waiting.until(
            vertx,
            30,
            () -> client.state().get(KEY).map(SingletonMarker::of).otherwise(Optional.empty()),
            marker -> marker.filter(condition).isPresent())
        .orElseThrow()
        .evidence();
  }

  /** An instance that lasts less than a millisecond would have no overlap. */
  private static final class SlowToStop extends VerticleBase {
    @Override
    public Future<?> stop() {
      return vertx.timer(5);
    }
  }
}
