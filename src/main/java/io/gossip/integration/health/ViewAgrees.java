package io.gossip.integration.health;

import io.gossip.bus.internal.Addresses;
import io.gossip.client.GossipClient;
import io.gossip.client.MemberList;
import io.gossip.member.Member;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.healthchecks.Status;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A {@code HealthChecks} procedure that succeeds if the peer responds, is a ready member of the
 * cluster, and has the same view as the other vertx-gossip peers. Because views differ briefly
 * after each change, the check fails only if a difference persists over several consecutive checks.
 *
 * <p>The result data contains the reason for a failure or the members whose views differ. It also
 * lists {@code problems}, such as a lost Raft quorum. These do not fail the check, because
 * restarting the node could destroy the last copy of the data.
 *
 * <p>This class is thread-safe. Use one instance per {@code HealthChecks}.
 */
public final class ViewAgrees implements Handler<Promise<Status>> {
  /** The name under which to register the procedure. */
  public static final String NAME = "gossip-view-agrees";

  /** The default number of consecutive checks for which views may differ. */
  public static final int DEFAULT_PATIENCE = 3;

  private final GossipClient client;
  private final int patience;
  private final AtomicInteger differences = new AtomicInteger();

  /** Creates a check for the peer with the default address. */
  public ViewAgrees(Vertx vertx) {
    this(vertx, Addresses.DEFAULT_PREFIX, DEFAULT_PATIENCE);
  }

  /**
   * Creates a check for the peer with the given address.
   *
   * @param address the peer's {@code address} option
   * @param patience the number of consecutive checks for which views may differ, at least 0
   */
  public ViewAgrees(Vertx vertx, String address, int patience) {
    if (patience < 0) {
      throw new IllegalArgumentException("patience must not be negative, was " + patience);
    }
    this.client = GossipClient.create(vertx, address);
    this.patience = patience;
  }

  @Override
  public void handle(Promise<Status> check) {
    client
        .members()
        .compose(list -> client.stats().map(stats -> withProblems(status(list, stats), stats)))
        .otherwise(why -> Status.KO(reason(String.valueOf(why.getMessage()))))
        .onComplete(check);
  }

  private Status status(MemberList list, JsonObject stats) {
    if (list.members().stream().noneMatch(each -> each.self() && each.state().present())) {
      return Status.KO(reason("this peer has left the cluster"));
    }
    String notReady = stats.getString("notReady", "");
    if (!notReady.isEmpty()) {
      return Status.KO(reason(notReady));
    }
    JsonArray differing =
        stats
            .getJsonObject("agreement", new JsonObject())
            .getJsonArray("differing", new JsonArray());
    int inARow = differing.isEmpty() ? 0 : differences.get() + 1;
    differences.set(inARow);
    JsonObject data =
        new JsonObject()
            .put(
                "members",
                list.members().stream().map(Member::state).filter(s -> s.present()).count())
            .put("differing", differing);
    return inARow > patience ? Status.KO(data) : Status.OK(data);
  }

  private static Status withProblems(Status status, JsonObject stats) {
    if (stats.containsKey("problems")) {
      status.getData().put("problems", stats.getJsonArray("problems"));
    }
    return status;
  }

  private static JsonObject reason(String text) {
    return new JsonObject().put("reason", text);
  }
}
