package io.gossip.web;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.member.MemberState;
import io.vertx.core.Vertx;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests that name their member in a header. */
class NamedMemberTest {
  private static final String HEADER = "X-Gossip-Member";
  private static final String ENCODED = "z%C3%BCrich%20a%2B1";

  private final Vertx vertx = Vertx.vertx();
  private final BlockingQueue<String> audit = new LinkedBlockingQueue<>();
  private final FakePeer peer =
      new FakePeer(vertx, "gossip", "r")
          .with(
              FakePeer.member("zürich a+1", 1, MemberState.ALIVE, 9),
              FakePeer.member("b", 2, MemberState.ALIVE, 9));
  private Site site;

  @BeforeEach
  void start() throws Exception {
    site = new Site(vertx, new WebOptions().setPort(0), audit::add).following();
  }

  @AfterEach
  void close() throws Exception {
    vertx.close().await(30, SECONDS);
  }

  @Test
  void anotherMemberNeitherActsNorAudits() throws Exception {
    assertThat(site.get("/api/members", HEADER, "b").status()).isEqualTo(409);
    assertThat(post("leave", "b").status()).isEqualTo(409);
    assertThat(post("rejoin", ENCODED).status()).isEqualTo(200);
    assertThat(peer.commands()).containsExactly("rejoin");
    assertThat(audit.poll(30, SECONDS)).contains("action=rejoin");
  }

  @Test
  void namesArePercentEncoded() throws Exception {
    assertThat(site.get("/api/members").headers().get(HEADER)).isEqualTo(ENCODED);
    assertThat(site.get("/api/members", HEADER, "z%c3%bcrich a+1").status()).isEqualTo(200);
    assertThat(post("leave", "").status()).isEqualTo(400);
    assertThat(post("leave", "100%").json().getString("detail"))
        .isEqualTo(HEADER + " must be a member name in percent-encoded UTF-8, was \"100%\".");
    assertThat(peer.commands()).isEmpty();
  }

  private Site.Answer post(String action, String member) throws Exception {
    return site.asking("/api/v1/" + action, "{}", HEADER, member).await(30, SECONDS);
  }
}
