package io.gossip.bus.internal;

import static io.gossip.bus.internal.HttpRoute.adminAction;
import static io.gossip.bus.internal.HttpRoute.operatorAction;
import static io.gossip.bus.internal.HttpRoute.read;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The requests that clients can send to a peer and its store. Each row has an event bus address
 * and, if HTTP requests are forwarded unchanged, a route. {@code Addresses} documents each
 * operation.
 */
@SuppressWarnings("ImmutableEnumChecker") // HttpRoute holds only an unmodifiable list.
public enum Operation {
  // Membership
  LIST("members.list"),
  JOIN("join", operatorAction("join").auditing("addresses")),
  LEAVE("leave", operatorAction("leave")),
  REJOIN("rejoin", operatorAction("rejoin")),
  AWAY("away", operatorAction("away").auditing("durationMillis")),
  TAGS("tags", operatorAction("tags")),
  TAGS_UPDATE("tags.update", operatorAction("tags/update")),
  EVERYWHERE("everywhere", operatorAction("everywhere").withLongTimeout()),
  FORCE_LEAVE("force-leave", adminAction("force-leave").auditing("name")),
  ROUTING("routing"),
  KEYS("keys", adminAction("keys/:op").withLongTimeout()),

  // Diagnostics
  STATS("stats"),
  AGREEMENT("agreement"),
  DRIFT("drift", read("drift")),
  RTT("rtt", read("rtt", "a", "b")),
  WATCHES("watches", read("members/:name/watches")),
  WHY_OTHERS("why.others", read("members/:name/why/others").coalescing()),

  // Messaging
  EVENTS_SEND("events.send", operatorAction("event").auditing("name")),
  QUERY("query", operatorAction("query").auditing("name").withLongTimeout()),
  REQUEST("request"),
  MESSAGES_SEND("messages.send"),

  // tag::example[]
  // Shared state
  STATE_SET("state.set", operatorAction("state/set").auditing("key").withLargeBody()),
  STATE_SET_ALL("state.set-all"),
  STATE_DELETE("state.delete", operatorAction("state/delete").auditing("key")),
  STATE_GET("state.get"),
  STATE_LIST("state.list"),

  // Clustered Vert.x
  CONSUMERS("consumers", read("consumers", "address")),
  CLUSTER("cluster", read("cluster", "filter").coalescing()),
  RECOVER("recover", adminAction("recover").withQuery("keep").auditing("keep")),
  SNAPSHOT("snapshot", adminAction("snapshot").withQuery("local")),
  DECOMMISSION(
      "decommission",
      adminAction("decommission").withQuery("name").auditing("name").withLongTimeout()),
  // end::example[]

  // Handled by the store
  STORAGE_STATS("storage.stats"),
  HISTORY("history"),
  HISTORY_NOTE("history.note"),
  FILM("film"),
  AUDIT("audit"),
  AUDIT_LIST("audit.list"),
  WHY("why");

  private final String suffix;
  private final @Nullable HttpRoute route;

  Operation(String suffix) {
    this(suffix, null);
  }

  Operation(String suffix, @Nullable HttpRoute route) {
    this.suffix = suffix;
    this.route = route;
  }

  /** Finds the operation for an action's HTTP path, such as {@code join} or {@code keys/use}. */
  public static Optional<Operation> ofAction(String path) {
    for (Operation operation : values()) {
      if (operation.route != null && operation.route.isActionAt(path)) {
        return Optional.of(operation);
      }
    }
    return Optional.empty();
  }

  /** The event bus address at the peer with the given address prefix. */
  public String address(String prefix) {
    return prefix + "." + suffix;
  }

  public boolean hasRoute() {
    return route != null;
  }

  /**
   * The HTTP route.
   *
   * @throws IllegalStateException if there is none
   */
  public HttpRoute route() {
    if (route == null) {
      throw new IllegalStateException(this + " has no HTTP route");
    }
    return route;
  }
}
