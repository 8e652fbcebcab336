package io.gossip.client;

import io.gossip.bus.StateJson;
import io.gossip.member.Member;
import io.gossip.member.StateEntry;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One state key, as all members have written it. Keeps this member's value in place across restarts
 * and rejoins of the peer. Used on one context.
 */
@NullMarked
final class LiveKey implements GroupFollower {
  private static final Logger LOG = LoggerFactory.getLogger(GossipClient.class);
  private static final long RETRY_MILLIS = 1_000;
  private static final long LINGER_MILLIS = 1_000;

  private final Context context;
  private final GossipClient client;
  private final String key;
  private final Runnable changed;
  private final Map<String, Member> members = new HashMap<>();
  private final Map<String, StateEntry> entries = new HashMap<>();
  private Registration feed = Future::succeededFuture;
  private boolean filled;
  private String self = "";
  private @Nullable JsonObject wanted;
  private Future<?> write = Future.succeededFuture();
  private boolean busy;
  private boolean closed;
  private int failures;

  /**
   * Creates a key that is followed after {@link #start}.
   *
   * @param changed called after a member or a value has changed
   */
  LiveKey(Context context, GossipClient client, String key, Runnable changed) {
    this.context = context;
    this.client = client;
    this.key = key;
    this.changed = changed;
  }

  void start() {
    GroupFeed started = new GroupFeed(context, client, this);
    feed = started;
    started
        .filled()
        .onComplete(
            done -> {
              filled = true;
              update();
            });
  }

  /** Returns this member's name, which is empty until the peer has responded. */
  String self() {
    return self;
  }

  /** Whether a member is alive or suspect. */
  boolean live(String name) {
    Member member = members.get(name);
    return member != null && LiveGroup.aliveOrSuspect(member);
  }

  /** Whether a member is known to be leaving, to have left or to have failed. */
  boolean departed(String name) {
    return members.containsKey(name) && !live(name);
  }

  /** Returns the entries of all members, live or not. */
  Collection<StateEntry> entries() {
    return entries.values();
  }

  /** Sets this member's value, now or as soon as the peer accepts it. */
  void put(JsonObject value) {
    wanted = value;
    write();
  }

  /** Whether the peer has the value of the last {@link #put}. */
  boolean written() {
    StateEntry own = entries.get(self);
    return own != null && wanted != null && own.value().equals(StateJson.bytes(wanted));
  }

  /** Stops following and writing the key. Completes when no write is in flight, and never fails. */
  Future<Void> close() {
    wanted = null;
    closed = true;
    // Vert.x warns of each event that is in flight to a removed consumer, and a withdrawal causes
    // many.
    context.owner().setTimer(LINGER_MILLIS, due -> feed.close());
    return write.transform(ended -> Future.succeededFuture());
  }

  /**
   * Deletes this member's value after {@link #close}. Never fails: a peer that has left or stopped
   * deletes transient keys itself.
   */
  Future<Void> delete() {
    return client.state().delete(key).otherwiseEmpty();
  }

  private void write() {
    if (wanted == null || busy || !filled || !live(self) || written()) {
      return;
    }
    busy = true;
    write = client.state().set(key, wanted).onComplete(entry -> succeeded(), this::failed);
  }

  private void succeeded() {
    failures = 0;
    resume();
  }

  private void failed(Throwable cause) {
    // The first failure may only be a race with the peer's leave.
    if (++failures == 2) {
      LOG.warn("Cannot write the state key {}; retrying: {}", key, cause.getMessage());
    }
    context.owner().setTimer(RETRY_MILLIS, due -> resume());
  }

  private void resume() {
    busy = false;
    write();
  }

  private void update() {
    if (filled && !closed) {
      changed.run();
      write();
    }
  }

  @Override
  public void members(Collection<Member> all) {
    members.clear();
    for (Member member : all) {
      members.put(member.name(), member);
      self = member.self() ? member.name() : self;
    }
    update();
  }

  @Override
  public void member(Member member) {
    members.put(member.name(), member);
    update();
  }

  @Override
  public void forget(String name) {
    members.remove(name);
    update();
  }

  @Override
  public void state(List<StateEntry> all) {
    entries.clear();
    all.forEach(this::apply);
    update();
  }

  @Override
  public void state(StateEntry entry) {
    if (apply(entry)) {
      update();
    }
  }

  @Override
  public void lost(Throwable why) {
    members(List.of());
  }

  private boolean apply(StateEntry entry) {
    if (!entry.key().equals(key)) {
      return false;
    }
    if (entry.gone()) {
      entries.remove(entry.peer());
    } else {
      entries.put(entry.peer(), entry);
    }
    return true;
  }
}
