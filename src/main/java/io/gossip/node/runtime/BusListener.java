package io.gossip.node.runtime;

import io.gossip.bus.EventHeard;
import io.gossip.bus.FailureCode;
import io.gossip.bus.MessageHeard;
import io.gossip.bus.NameConflict;
import io.gossip.bus.QueryHeard;
import io.gossip.bus.Recovery;
import io.gossip.bus.StateJson;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.AuditEntry;
import io.gossip.bus.internal.ClusterMessage;
import io.gossip.bus.internal.ForeignTraffic;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.PartitionJson;
import io.gossip.bus.internal.SharedDataEvent;
import io.gossip.bus.internal.StatePublisher;
import io.gossip.core.serf.IncomingQuery;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEvent;
import io.gossip.member.PartitionNews;
import io.gossip.member.StateEntry;
import io.gossip.member.internal.Printable;
import io.gossip.node.stats.Sparing;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Puts on the event bus what a node hears, and hands queries to the application. */
final class BusListener implements NodeListener {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.node.GossipVerticle");

  /** Conflicts of others come with each of their packets. */
  private static final long CONFLICT_PAUSE_MILLIS = 1_000;

  private static final long LOG_PAUSE_MILLIS = 10_000;

  private final LocalBus bus;
  private final Addresses addresses;
  private final GossipNode node;
  private final Deliveries deliveries;
  private final StatePublisher state;
  private final Sparing conflicts = new Sparing(CONFLICT_PAUSE_MILLIS);
  private final Sparing unusableLog = new Sparing(LOG_PAUSE_MILLIS);
  private final NodeCommands commands;
  private final LongSupplier clock;
  private final LongUnaryOperator onHost;

  BusListener(LocalBus bus, Addresses addresses, GossipNode node, Deliveries deliveries) {
    this.deliveries = deliveries;
    this.bus = bus;
    this.addresses = addresses;
    this.node = node;
    state =
        new StatePublisher(
            node::isLive, entry -> bus.publish(addresses.state(), StateJson.encode(entry)));
    commands = node.commands();
    clock = node::now;
    onHost = node::onHost;
  }

  @Override
  public void changed(MemberEvent event) {
    // GossipVerticle publishes the event. The view is complete only after the peer's input.
    node.execute(_ -> state.memberChanged(event.member()));
  }

  @Override
  public void event(EventHeard event) {
    deliveries.add(
        addresses.events(), event::toJson, event.name().length() + event.payload().length());
  }

  /** Without a handler of that name, or with one that fails, nothing is answered. */
  @Override
  public void asked(IncomingQuery query) {
    long patience = Math.max(1, query.deadline() - clock.getAsLong());
    QueryHeard heard =
        new QueryHeard(
            query.name(),
            query.payload(),
            query.from(),
            onHost.applyAsLong(query.deadline()),
            patience);
    bus.request(addresses.queries(query.name()), heard.toJson(), patience)
        .onComplete(
            answer -> answered(query, answer),
            problem -> {
              commands.decline(query.token());
              unanswered(query, problem);
            });
  }

  private void answered(IncomingQuery query, JsonObject answer) {
    try {
      QueryHeard.answered(answer)
          .ifPresentOrElse(
              payload -> commands.answer(query.token(), payload),
              () -> commands.decline(query.token()));
    } catch (ReplyException e) {
      commands.decline(query.token());
      unanswered(query, e);
    }
  }

  private void unanswered(IncomingQuery query, Throwable problem) {
    boolean nobody =
        problem instanceof ReplyException failure
            && failure.failureCode() == FailureCode.NOT_STARTED.code();
    if (!nobody && unusableLog.due(clock.getAsLong())) {
      long more = unusableLog.takeSkipped();
      LOG.warn(
          "The application failed to respond to query {}: {} ({} similar messages suppressed)",
          Printable.of(query.name()),
          problem.getMessage(),
          more);
    }
  }

  @Override
  public void conflicted(String name, MemberAddress known, MemberAddress claimed) {
    if (conflicts.due(clock.getAsLong())) {
      publish(name, known, claimed, false);
    }
  }

  @Override
  public void nameLost(String name, MemberAddress own, MemberAddress rival) {
    publish(name, own, rival, true);
  }

  @Override
  public void delivered(MessageHeard message) {
    if (!ClusterMessage.is(message.payload())) {
      deliveries.add(addresses.messages(), message::toJson, message.payload().length());
    }
  }

  /**
   * What cluster managers tell each other is no JSON and may be much; nor must it be stored, as it
   * ends with the process.
   */
  @Override
  public void stateChanged(StateEntry entry) {
    if (!StateEntry.ofCluster(entry.key())) {
      state.stateChanged(entry);
    }
  }

  @Override
  public void partition(PartitionNews news) {
    bus.publish(addresses.partition(), PartitionJson.encode(news));
  }

  @Override
  public void foreign(ForeignTraffic traffic) {
    bus.publish(addresses.foreign(), traffic.toJson());
  }

  @Override
  public void sharedData(SharedDataEvent event) {
    bus.publish(addresses.sharedData(), event.toJson());
  }

  @Override
  public void recovered(Recovery recovery) {
    bus.send(addresses.audit(), AuditEntry.of(recovery).toJson());
    bus.publish(addresses.recovery(), recovery.toJson());
  }

  private void publish(String name, MemberAddress held, MemberAddress rival, boolean lost) {
    NameConflict conflict =
        new NameConflict(
            onHost.applyAsLong(clock.getAsLong()), name, held.toString(), rival.toString(), lost);
    bus.publish(addresses.conflict(), conflict.toJson());
  }
}
