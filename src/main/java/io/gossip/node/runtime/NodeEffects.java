package io.gossip.node.runtime;

import io.gossip.bus.MessageHeard;
import io.gossip.core.message.Encoded;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Watch;
import io.gossip.core.message.serf.UserEvent;
import io.gossip.core.peer.PeerEffects;
import io.gossip.core.protocol.Refusal;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.serf.IncomingQuery;
import io.gossip.core.serf.InternalQueries;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEvent;
import io.gossip.member.PartitionNews;
import io.gossip.member.StateEntry;
import io.gossip.member.internal.Printable;
import io.gossip.member.internal.SomeNames;
import io.gossip.monitoring.Monitoring;
import io.gossip.node.stats.Sparing;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs what the peer asks for, at once and in order. Nothing here calls the peer back before the
 * input that asked has ended, and nothing throws into the core.
 */
final class NodeEffects implements PeerEffects {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.node.GossipNode");

  private static final long CONFLICT_LOG_PAUSE_MILLIS = 10_000;

  /** Members of one side that a line of the log names. */
  private static final int MOST_NAMES = 12;

  private final NodeParts parts;
  private final Consumer<MemberAddress> nameLost;
  private final Consumer<IncomingQuery> askedWhy;

  private final Monitoring monitoring;
  private final Consumer<String> seedSearch;
  private final Sparing conflictLog = new Sparing(CONFLICT_LOG_PAUSE_MILLIS);

  private Runnable follower = () -> {};

  /** What tells the running partition from the next; 0 for none. */
  private long partitionSince;

  private long settingsChanges;

  /**
   * @param nameLost is told that the peer has to go; it must not call the peer at once
   * @param askedWhy gets the question what we know of a member; neither must it
   */
  NodeEffects(
      NodeParts parts,
      Consumer<MemberAddress> nameLost,
      Consumer<IncomingQuery> askedWhy,
      Monitoring monitoring) {

    this.monitoring = monitoring;
    this.seedSearch = monitoring.beginSeedSearch();
    this.askedWhy = askedWhy;
    this.parts = parts;
    this.nameLost = nameLost;
  }

  /** Is told after each change of a member. */
  void follow(Runnable changed) {
    follower = changed;
  }

  /** How often the published settings of any member have changed. */
  long settingsChanges() {
    return settingsChanges;
  }

  @Override
  public void sendPacket(MemberAddress to, List<Encoded> messages, boolean checksummed) {
    if (parts.advertised().mayAnswer(to)) {
      parts.faults().guard("sendPacket", () -> parts.fallback().send(to, messages, checksummed));
    }
  }

  @Override
  public void openStream(long token, MemberAddress to, GossipMessage request) {
    if (parts.advertised().mayConnect(to)) {
      parts.faults().guard("openStream", () -> parts.outbound().open(token, to, request));
    } else {
      parts.faults().guard("openStream", () -> parts.outbound().decline(token, to, request));
    }
  }

  @Override
  public void reply(long token, GossipMessage answer) {
    parts.faults().guard("reply", () -> parts.inbound().reply(token, answer));
  }

  @Override
  public void closeStream(long token) {
    parts.faults().guard("closeStream", () -> parts.inbound().close(token));
  }

  @Override
  public void openWatch(long token, MemberAddress to, Watch hello) {
    parts.faults().guard("openWatch", () -> parts.watches().open(token, to, hello));
  }

  @Override
  public void closeWatch(long token) {
    parts.faults().guard("closeWatch", () -> parts.watches().close(token));
  }

  @Override
  public void keepStream(long token, Watch answer) {
    parts.faults().guard("keepStream", () -> parts.inbound().keep(token, answer));
  }

  @Override
  public void wakeAfter(long millis, Wakeup wakeup) {
    parts.wakeups().add(millis, wakeup);
  }

  @Override
  public void resolve(String seed) {
    parts
        .seeds()
        .resolve(seed)
        .onFailure(
            problem -> {
              parts.counters().add("seeds.unresolved");
              LOG.debug("Cannot resolve seed {}: {}", seed, problem.toString());
            })
        .otherwise(List.of())
        .compose(addresses -> parts.advertised().seedResolved(seed, addresses).map(addresses))
        .compose(addresses -> parts.reach().seedResolved(addresses).map(addresses))
        .onSuccess(addresses -> parts.inputs().resolved(seed, addresses));
  }

  @Override
  public void deliver(MemberAddress from, String origin, String channel, Bytes payload) {
    parts.counters().add("messages.delivered");
    MessageHeard heard = new MessageHeard(payload, origin, channel, from.toString());
    parts.listener().delivered(heard);
  }

  @Override
  public void userState(Bytes state) {
    parts.carried().remote(state);
  }

  @Override
  public void event(UserEvent event) {
    parts.counters().add("user-events.heard");
    parts.listener().event(NodeCommands.toEventHeard(event));
  }

  @Override
  public void asked(IncomingQuery query) {
    if (query.name().equals(InternalQueries.WHY)) {
      parts.faults().guard("askedWhy", () -> askedWhy.accept(query));
      return;
    }
    parts.counters().add("queries.heard");
    parts.listener().asked(query);
  }

  @Override
  public void acked(long token, String from) {
    parts.asked().acked(token, from);
  }

  @Override
  public void answered(long token, String from, Bytes payload) {
    parts.faults().guard("answered", () -> parts.asked().answered(token, from, payload));
  }

  @Override
  public void queryEnded(long token) {
    parts.asked().ended(token);
  }

  @Override
  public void nameLost(MemberAddress rival) {
    parts.counters().add("names-lost");
    parts.faults().guard("nameLost", () -> nameLost.accept(rival));
  }

  @Override
  public void probed(double rttMillis) {
    parts.timings().probed(rttMillis);
    parts.wakeups().probeAnswered();
  }

  @Override
  public void unanswered(boolean byAll) {
    parts.timings().unanswered(byAll);
  }

  @Override
  public void mirrored(String member, MemberAddress seen) {
    parts.mirror().heard(member, seen);
  }

  @Override
  public void rumourSpread(double millis) {
    parts.timings().spread(millis);
  }

  @Override
  public void canaryEnded(int expected, int answered) {
    parts.timings().canaryEnded(expected, answered);
  }

  @Override
  public void publish(MemberEvent change) {
    parts.timings().changed(change);
    MemberEvent event = parts.hostTimes().of(change);
    parts.mirror().changed(event);
    parts.reach().changed(event);
    parts.log().changed(event);
    parts.testimonies().changed(event);
    parts.counters().add("events." + event.type().text());
    parts.faults().guard("report", () -> parts.report().changed(event));
    parts.listener().changed(event);
    follower.run();
  }

  @Override
  public void stateChanged(StateEntry entry) {
    parts.counters().add(entry.gone() ? "state.gone" : "state.set");
    if (entry.key().equals(OwnSettings.KEY)) {
      settingsChanges++;
    }
    parts.faults().guard("report", () -> parts.report().stateChanged(entry));
    parts.listener().stateChanged(parts.hostTimes().of(entry));
  }

  @Override
  public void confirmed(long token, List<String> missing) {
    parts.confirmations().ended(token, missing);
  }

  @Override
  public void seeking(String reason) {
    seedSearch.accept(reason);
  }

  @Override
  public void awaitingName(String reason) {
    monitoring.awaitName(reason);
    if (reason.isEmpty()) {
      LOG.info("This peer no longer waits for its name");
    } else {
      LOG.warn("Not ready: {}. If both members should run, rename one", Printable.of(reason));
    }
  }

  @Override
  public void partition(PartitionNews news) {
    boolean corrected = !news.healed() && news.since() == partitionSince;
    if (!corrected) {
      parts.counters().add("partitions", news.healed() ? "healed" : "suspected");
    }
    partitionSince = news.healed() ? 0 : news.since();
    if (news.healed()) {
      LOG.info(
          "Network partition healed: {} on this side, {} on the other side",
          names(news.here()),
          news.there().isEmpty() ? "no member left" : names(news.there()));
    } else {
      LOG.warn(
          "Network partition {}: {} on this side, {} on the other side",
          corrected ? "updated" : "suspected",
          names(news.here()),
          names(news.there()));
    }
    parts.listener().partition(parts.hostTimes().of(news));
  }

  private static String names(List<String> side) {
    return Printable.of(SomeNames.of(side, MOST_NAMES));
  }

  @Override
  public void joinEnded(long token, MemberAddress address, String problem) {
    parts.joins().ended(token, problem);
  }

  @Override
  public void leaveEnded() {
    parts.leave().ended();
  }

  @Override
  public void conflicted(String name, MemberAddress known, MemberAddress claimed) {
    parts.counters().add("conflicts");
    if (conflictLog.due(parts.clock().now())) {
      long more = conflictLog.takeSkipped();
      LOG.warn(
          "Name conflict: {} at {} is also claimed by {} ({} similar messages suppressed)",
          Printable.of(name),
          known,
          claimed,
          more);
    }
    parts.listener().conflicted(name, known, claimed);
  }

  @Override
  public void incompatible(Refusal reason, MemberAddress from, String problem) {
    parts.faults().guard("foreign", () -> parts.foreign().note(reason.text(), from, problem));
  }

  @Override
  public void refused(Refusal reason, MemberAddress from) {
    parts.counters().add("refused", reason.text());
  }
}
