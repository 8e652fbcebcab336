package io.gossip.cli.agent;

import io.gossip.composition.Composition;
import io.gossip.member.HostAndPort;
import io.gossip.member.MemberAddress;
import io.gossip.node.GossipVerticle;
import io.gossip.node.runtime.ExtendedPeer;
import io.gossip.web.WebOptions;
import io.gossip.web.WebVerticle;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;

/** The verticles of one peer, started and stopped in an order that loses nothing. */
public final class LocalPeer {

  private final Vertx vertx;
  private final AgentSettings settings;
  private final ExtendedPeer gossip;
  private final Composition parts;
  private QueryScripts scripts;
  private volatile Future<Void> started = Future.succeededFuture();

  public LocalPeer(Vertx vertx, AgentSettings settings) {
    this.vertx = vertx;
    this.settings = settings;
    this.gossip = new ExtendedPeer(new GossipVerticle(settings.gossip()), List.of());
    this.parts =
        new Composition(vertx, settings.gossip().getAddress())
            .store(settings.db().isPresent() ? settings.storage() : null)
            .peer(gossip)
            .dashboard(settings.web().map(this::webOptions).orElse(null))
            .dashboardFirst();
  }

  /** If a part fails to start, the others are stopped. */
  public Future<Void> start() {
    started = parts.start().onSuccess(done -> answerQueries());
    return started;
  }

  /**
   * The peer leaves its group first, while the store still listens. One that is starting does so
   * before. Stopping twice is fine.
   */
  public Future<Void> stop() {
    return started.transform(done -> undeploy());
  }

  private Future<Void> undeploy() {
    if (scripts != null) {
      scripts.close();
    }
    return parts.stop();
  }

  public String name() {
    return gossip.node().name();
  }

  /** Where other members reach it. */
  public MemberAddress address() {
    return gossip.node().address();
  }

  /** Where a browser finds its dashboard. */
  public Optional<String> dashboard() {
    return parts.webVerticle().map(WebVerticle::url);
  }

  /** The same with the owner token, which must not be logged. */
  Optional<String> ownerLink() {
    return parts.webVerticle().map(WebVerticle::ownerUrl);
  }

  private void answerQueries() {
    if (!settings.onQuery().isEmpty()) {
      String address = settings.gossip().getAddress();
      String key = settings.gossip().hasKey() ? settings.gossip().getEncrypt() : null;
      scripts = QueryScripts.serve(vertx, address, this::name, settings.onQuery(), key);
    }
  }

  private WebOptions webOptions(HostAndPort at) {
    return new WebOptions(settings.access()).setHost(at.host()).setPort(at.port());
  }
}
