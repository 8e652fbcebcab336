package examples;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.Slow;
import io.gossip.client.GossipClient;
import io.gossip.harness.Poll;
import io.gossip.node.LoopbackPeers;
import io.gossip.testing.FakeGossip;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(90)
class RateLimiterTest {
  private final LoopbackPeers peers = new LoopbackPeers();
  private final HttpClient http = peers.vertx().createHttpClient();

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  @Test
  @Slow
  void aUserIsAllowedAgainInTheNextWindow() throws Exception {
    FakeGossip.create(peers.vertx());
    RateLimiter limiter =
        new RateLimiter(GossipClient.create(peers.vertx()), 0, 1, Duration.ofSeconds(1));
    peers.vertx().deployVerticle(limiter).await(20, SECONDS);
    Poll poll = new Poll(Duration.ofSeconds(30), 20);

    poll.untilEqual("a refusal", 429, () -> get(limiter, "alice"));
    poll.untilEqual("the next window", 200, () -> get(limiter, "alice"));
  }

  @Test
  void runsAgainstAFakeCluster() throws Exception {
    FakeGossip fake = FakeGossip.create(peers.vertx());
    fake.join("other");
    fake.answer("other", "rate-limit", request -> JsonObject.of("allowed", false).toBuffer());
    GossipClient client = GossipClient.create(peers.vertx());
    RateLimiter limiter = start(client);
    var group = client.group();
    group.ready().await(20, SECONDS);
    var ownership = group.ownership();
    for (int i = 0; i < 10; i++) {
      String user = "user-" + i;
      assertEquals(ownership.isSelfOwner(user) ? 200 : 429, get(limiter, user), user);
    }
  }

  private RateLimiter start(GossipClient client) throws Exception {
    RateLimiter limiter = new RateLimiter(client, 0, 2, Duration.ofHours(1));
    peers.vertx().deployVerticle(limiter).await(20, SECONDS);
    return limiter;
  }

  private int get(RateLimiter limiter, String user) throws Exception {
    return http.request(HttpMethod.GET, limiter.actualPort(), "127.0.0.1", "/?user=" + user)
        .compose(HttpClientRequest::send)
        .map(HttpClientResponse::statusCode)
        .await(20, SECONDS);
  }
}
