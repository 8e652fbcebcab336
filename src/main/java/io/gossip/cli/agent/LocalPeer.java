package io.gossip.cli.agent;

import io.gossip.cli.common.Tty;
import io.gossip.member.HostAndPort;
import io.gossip.member.MemberAddress;
import io.gossip.node.GossipVerticle;
import io.gossip.storage.StorageVerticle;
import io.gossip.web.WebOptions;
import io.gossip.web.WebVerticle;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.stream.Stream;

/** The verticles of one peer, started and stopped in an order that loses nothing. */
public final class LocalPeer {
  private static final Future<String> NOTHING = Future.succeededFuture("");

  private final Vertx vertx;
  private final AgentSettings settings;
  private final GossipVerticle gossip;
  private final Optional<WebVerticle> web;
  private final Deque<String> deployed = new ArrayDeque<>();
  private QueryScripts scripts;
  private volatile Future<Void> started = Future.succeededFuture();

  public LocalPeer(Vertx vertx, AgentSettings settings) {
    this.vertx = vertx;
    this.settings = settings;
    this.gossip = new GossipVerticle(settings.gossip());
    this.web = settings.web().map(at -> new WebVerticle(webOptions(at)));
  }

  /**
   * Store and dashboard at once, then the peer, as it asks the store for its name. What started
   * before a failure is stopped.
   */
  public Future<Void> start() {
    Future<String> stored = settings.db().isPresent() ? deploy(storage()) : NOTHING;
    Future<String> shown = web.isPresent() ? deploy(web.get()) : NOTHING;
    started = started(stored, shown);
    return started;
  }

  private Future<Void> started(Future<String> stored, Future<String> shown) {
    return Future.join(stored, shown)
        .onComplete(
            done ->
                Stream.of(stored, shown)
                    .filter(one -> one.succeeded() && !one.result().isEmpty())
                    .forEach(one -> deployed.add(one.result())))
        .compose(done -> deploy(gossip))
        .onSuccess(deployed::add)
        .onSuccess(done -> answerQueries())
        .<Void>mapEmpty()
        .recover(problem -> undeploy().transform(stopped -> Future.failedFuture(problem)));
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
    String last = deployed.pollLast();
    return last == null
        ? Future.succeededFuture()
        : vertx.undeploy(last).transform(undeployed -> undeploy());
  }

  public String name() {
    return gossip.name();
  }

  /** Where other members reach it. */
  public MemberAddress address() {
    return gossip.node().address();
  }

  /**
   * Where a browser finds its dashboard. Who sits at the terminal gets the link that lets him act;
   * a journal has other readers.
   */
  public Optional<String> dashboard() {
    return web.map(page -> Tty.interactive() ? page.ownerUrl() : page.url());
  }

  private void answerQueries() {
    if (!settings.onQuery().isEmpty()) {
      String address = settings.gossip().getAddress();
      scripts =
          QueryScripts.serve(
              vertx, address, this::name, settings.onQuery(), settings.gossip().getEncrypt());
    }
  }

  private Future<String> deploy(Deployable verticle) {
    return vertx.deployVerticle(verticle);
  }

  private StorageVerticle storage() {
    return new StorageVerticle(settings.storage());
  }

  private WebOptions webOptions(HostAndPort at) {
    return new WebOptions(settings.access())
        .setHost(at.host())
        .setPort(at.port())
        .setAddress(settings.gossip().getAddress());
  }
}
