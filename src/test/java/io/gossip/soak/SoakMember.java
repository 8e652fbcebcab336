package io.gossip.soak;

import io.gossip.app.Gossip;
import io.gossip.harness.Application;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.LoggerFactory;

/**
 * The application under test without the cluster manager. Its instances share one member, and take
 * turns to run the commands of {@link NodeProcess}.
 */
public final class SoakMember extends VerticleBase {
  private static final int INSTANCES = 4;

  private final List<SoakMember> started;
  private Gossip gossip;
  private DataCommands data;

  private SoakMember(List<SoakMember> started) {
    this.started = started;
  }

  public static void main(String[] args) {
    Vertx vertx = Vertx.vertx();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> vertx.close().await()));
    List<SoakMember> instances = new CopyOnWriteArrayList<>();
    AtomicInteger turn = new AtomicInteger();
    DeploymentOptions options =
        new DeploymentOptions().setInstances(INSTANCES).setConfig(new JsonObject(args[0]));
    try {
      vertx.deployVerticle(() -> new SoakMember(instances), options).await();
      Application.serve(
          vertx.getOrCreateContext(),
          (command, arguments) ->
              instances.get(turn.getAndIncrement() % INSTANCES).submit(command, arguments));
    } catch (Exception e) {
      LoggerFactory.getLogger(SoakMember.class).error("The member failed", e);
    }
    Runtime.getRuntime().halt(1);
  }

  @Override
  public Future<?> start() {
    return Gossip.start(vertx, config())
        .onSuccess(
            member -> {
              gossip = member;
              data = new DataCommands(member.sharedData());
              started.add(this);
            });
  }

  private Future<?> submit(String command, JsonArray args) {
    return Future.<Void>future(due -> context.runOnContext(due::complete))
        .compose(onOwnContext -> run(command, args));
  }

  private Future<?> run(String command, JsonArray args) {
    return switch (command) {
      case "ready" -> data.readable();
      case "nodes" ->
          gossip
              .client()
              .members()
              .map(
                  list ->
                      list.members().stream().filter(member -> member.state().present()).count());
      case "voting" ->
          gossip.client().stats().map(stats -> stats.getJsonObject("voting", new JsonObject()));
      default -> data.run(command, args);
    };
  }
}
