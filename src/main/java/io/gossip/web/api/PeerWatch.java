package io.gossip.web.api;

import io.gossip.client.GossipClient;
import io.gossip.client.MemberFollower;
import io.gossip.client.MemberView;
import io.gossip.client.Registration;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.web.http.Problem;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Follows the peer into the log, and knows whether it is there at all. */
public final class PeerWatch implements MemberFollower {
  private final GossipClient client;
  private final EventLog log;
  private final Runnable changed;
  private Registration following;
  private String problem = "The peer has not responded yet.";
  private final Set<String> refusing = new HashSet<>();
  private MemberView view = new MemberView();

  /** Built from the view when it is first needed after a change. */
  private Optional<List<Member>> notLeft = Optional.empty();

  private long changedAt;
  private boolean gone;
  private String name = "";
  private String nameLost = "";

  public PeerWatch(GossipClient client, EventLog log, Runnable changed) {
    this.client = client;
    this.log = log;
    this.changed = changed;
  }

  public void start() {
    following = client.follow(this);
  }

  public Future<Void> close() {
    return following.close();
  }

  /** The peer's name; empty until it has responded. */
  public String name() {
    return name;
  }

  /** Why the peer cannot be seen; empty while it can. */
  public String problem() {
    return problem;
  }

  /** Why the peer must not be used although it answers; empty if it may. */
  String nameLost() {
    return nameLost;
  }

  /** The failed members whose hosts refused connections. */
  Set<String> refusing() {
    return Set.copyOf(refusing);
  }

  /**
   * This peer and the members that have not left, as folded from the events. Empty unless the last
   * event has the given sequence number.
   */
  Optional<List<Member>> notLeft(long seq) {
    if (!problem.isEmpty() || view.seq() != seq) {
      return Optional.empty();
    }
    if (notLeft.isEmpty()) {
      notLeft =
          Optional.of(
              view.members().stream()
                  .filter(member -> member.self() || member.state() != MemberState.LEFT)
                  .toList());
    }
    return notLeft;
  }

  Collection<Member> members() {
    return view.members();
  }

  /** The time of the last member event; 0 if there was none. */
  long changedAt() {
    return changedAt;
  }

  /** Another node has our name: the peer goes, until it is told to come back. */
  public void conflicted(JsonObject conflict) {
    if (conflict.getBoolean("lost", false)) {
      nameLost =
          "The name " + conflict.getString("name") + " belongs to " + conflict.getString("rival");
    }
  }

  /** A list was read elsewhere: a run that the log does not know means that the peer is new. */
  void seen(String run) {
    if (!log.run().isEmpty() && !log.run().equals(run)) {
      restart();
    }
  }

  /** Asks whether the peer is still there; a peer that went says nothing by itself. */
  Future<?> check() {
    return client.agreement().onComplete(answer -> answered(), why -> silent(why));
  }

  @Override
  public void listed(MemberView view) {
    this.view = view;
    name = view.members().stream().filter(Member::self).map(Member::name).findAny().orElse("");
    notLeft = Optional.empty();
    problem = "";
    gone = false;
    if (!log.run().equals(view.run())) {
      nameLost = "";
    }
    refusing.removeIf(name -> view.member(name).isEmpty());
    log.listed(view.run(), view.seq());
    changed.run();
  }

  @Override
  public void changed(MemberEvent event, MemberView view) {
    notLeft = Optional.empty();
    if (event.member().self() && event.type() == MemberEventType.JOIN) {
      name = event.member().name();
      nameLost = "";
    }
    if (event.type() == MemberEventType.FAILED && event.evidence().refused()) {
      refusing.add(event.member().name());
    } else {
      refusing.remove(event.member().name());
    }
    changedAt = event.at();
    log.add(event);
    changed.run();
  }

  @Override
  public void lost(Throwable why) {
    problem = Problem.text(why);
  }

  private void answered() {
    if (gone) {
      restart();
    }
  }

  private void silent(Throwable why) {
    gone = true;
    problem = Problem.text(why);
  }

  /** Reads the member list anew, because the peer may be another one. */
  public void restart() {
    gone = false;
    following.close();
    start();
  }
}
