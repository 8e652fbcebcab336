package io.gossip.client.internal;

import io.gossip.bus.StateList;
import io.gossip.client.GossipClient;
import io.gossip.client.MemberFollower;
import io.gossip.client.MemberView;
import io.gossip.client.Registration;
import io.gossip.isolation.Contexts;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.StateEntry;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;

/** Feeds a peer's members and shared state to a follower. All calls run on one context. */
public final class GroupFeed implements Registration, MemberFollower {
  private final Context context;
  private final GossipClient client;
  private final GroupFollower follower;
  private final Promise<Void> filled = Promise.promise();
  private List<Registration> registrations = List.of();

  /** Changes since the keys were last asked for: a long list is overtaken by them. */
  private final List<StateEntry> since = new ArrayList<>();

  private int listings;
  private boolean listing;
  private boolean closed;

  /** Starts the feed immediately. The follower is called on the given context. */
  public GroupFeed(Context context, GossipClient client, GroupFollower follower) {
    this.context = context;
    this.client = client;
    this.follower = follower;
    context.runOnContext(started -> start());
  }

  /**
   * Returns a future that succeeds once the follower has received the initial members and state.
   */
  public Future<Void> filled() {
    return filled.future();
  }

  @Override
  public Future<Void> close() {
    Promise<Void> done = Promise.promise();
    context.runOnContext(
        stopped -> {
          closed = true;
          Future.join(registrations.stream().map(Registration::close).toList())
              .<Void>mapEmpty()
              .onComplete(done);
        });
    return done.future();
  }

  private void start() {
    if (!closed && !Contexts.ended(context)) {
      registrations = List.of(client.state().onChange(this::stated), client.follow(this));
    }
  }

  private void stated(StateEntry entry) {
    if (!closed) {
      if (listing) {
        since.add(entry);
      }
      follower.state(entry);
    }
  }

  @Override
  public void listed(MemberView view) {
    SafeHandlers.on(view.members(), follower::members);
    int number = ++listings;
    listing = true;
    since.clear();
    client.state().list().onComplete(list -> listed(number, list));
  }

  /** A peer that shares no state has members all the same. */
  private void listed(int number, AsyncResult<StateList> list) {
    if (closed || number != listings) {
      return;
    }
    listing = false;
    if (list.succeeded()) {
      SafeHandlers.on(list.result().entries(), follower::state);
      since.forEach(entry -> SafeHandlers.on(entry, follower::state));
    }
    since.clear();
    filled.tryComplete();
  }

  @Override
  public void changed(MemberEvent event, MemberView view) {
    if (event.type() == MemberEventType.REAP) {
      follower.forget(event.member().name());
    } else {
      follower.member(event.member());
    }
  }

  @Override
  public void lost(Throwable why) {
    follower.lost(why);
  }
}
