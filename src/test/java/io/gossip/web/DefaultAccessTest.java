package io.gossip.web;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.NeedsPosix;
import io.gossip.Slow;
import io.gossip.cli.Console;
import io.gossip.web.DefaultMember.Entry;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Who can use a dashboard that has no options but its port, through each entry point. */
@Slow
@Timeout(120)
class DefaultAccessTest {
  @TempDir private Path folder;
  private final Vertx vertx = Vertx.vertx();
  private DefaultMember member;
  private Site stranger;

  @BeforeEach
  void open() {
    member = new DefaultMember(folder);
    stranger = new Site(vertx, "", member.port, new HttpClientOptions());
  }

  @AfterEach
  void close() throws Exception {
    member.close();
    vertx.close().await(60, SECONDS);
  }

  @ParameterizedTest
  @EnumSource(names = {"VERTICLE", "START", "MANAGER", "AGENT"})
  void aSeparatePortAdmitsOnlyTheOwnerAndLogsALink(Entry entry) throws Exception {
    member.start(entry);

    String token = assertOnlyTheOwnerIsAdmitted("");
    assertThat(stranger.get("/metrics").body()).contains("gossip_up 1");
    assertThat(stranger.get("/api/v1/members").json().getString("detail"))
        .contains("owner token", "API token", "reading to open");
    assertThat(stranger.postJson("/api/v1/leave", "{}").body()).doesNotContain("reading");
    assertThat(Path.of(URI.create(member.link())))
        .content()
        .contains("http://127.0.0.1:" + member.port + "/#token=" + token);
  }

  @ParameterizedTest
  @EnumSource(names = {"CREATE", "MOUNT"})
  void aMountAdmitsOnlyTheOwner(Entry entry) throws Exception {
    member.environment.putAll(Map.of("KUBERNETES_SERVICE_HOST", "set", "HOSTNAME", "shop-0"));
    member.start(entry);

    assertOnlyTheOwnerIsAdmitted("/gossip");
    assertThat(stranger.get("/gossip/metrics").status()).isEqualTo(401);
    assertThat(stranger.get("/gossip/api/v1/session").json().getString("containerExec"))
        .isEqualTo("kubectl exec POD --");
  }

  @Test
  @NeedsPosix("SIGTERM")
  void aStopDeletesTheFilesAndAStartThoseOfACrash() throws Exception {
    member.start(Entry.START);
    List<Path> crashed = member.files();
    member.close();
    member.start(Entry.START);
    assertThat(member.files()).hasSize(2).doesNotContainAnyElementsOf(crashed);
    member.stop();
    assertThat(member.files()).isEmpty();
  }

  /** Returns the token. */
  private String assertOnlyTheOwnerIsAdmitted(String base) throws Exception {
    for (String path : List.of("members", "events", "state", "health")) {
      assertThat(stranger.get(base + "/api/v1/" + path).status()).as(path).isEqualTo(401);
    }
    for (String path : List.of("event", "state/set", "leave")) {
      assertThat(stranger.postJson(base + "/api/v1/" + path, "{}").status())
          .as(path)
          .isEqualTo(401);
    }
    assertThat(stranger.get(base + "/health/live").status()).isEqualTo(200);
    String url = "--web=http://127.0.0.1:" + member.port + base;
    for (Console owner :
        List.of(Console.run("services", url), Console.run("event", "deploy", url))) {
      assertThat(owner.exit()).as(owner.err()).isZero();
    }
    Path file = Path.of(stranger.get(base + "/api/v1/session").json().getString("tokenFile"));
    String token = Files.readString(file).strip();
    assertThat(member.log()).contains("user=owner").doesNotContain(token);
    return token;
  }
}
