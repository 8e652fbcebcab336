package io.gossip.node.runtime;

import io.gossip.bus.EventHeard;
import io.gossip.bus.MessageHeard;
import io.gossip.bus.Recovery;
import io.gossip.bus.internal.ForeignTraffic;
import io.gossip.bus.internal.SharedDataEvent;
import io.gossip.core.serf.IncomingQuery;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEvent;
import io.gossip.member.PartitionNews;
import io.gossip.member.StateEntry;
import io.gossip.node.stats.Faults;
import java.util.List;
import java.util.function.Consumer;

/** Passes each event to all listeners of a node, in the order in which they were added. */
final class Listeners implements NodeListener {
  private final List<NodeListener> all;
  private final Faults faults;

  Listeners(List<NodeListener> all, Faults faults) {
    this.all = List.copyOf(all);
    this.faults = faults;
  }

  /** A listener that throws does not keep the event from the others. */
  private void each(Consumer<NodeListener> event) {
    for (NodeListener listener : all) {
      try {
        event.accept(listener);
      } catch (Exception | AssertionError | LinkageError e) {
        // Application code can throw these too, and Kotlin does not declare checked exceptions.
        faults.report("listener", e);
      }
    }
  }

  @Override
  public void changed(MemberEvent event) {
    each(listener -> listener.changed(event));
  }

  @Override
  public void conflicted(String name, MemberAddress known, MemberAddress claimed) {
    each(listener -> listener.conflicted(name, known, claimed));
  }

  @Override
  public void nameLost(String name, MemberAddress own, MemberAddress rival) {
    each(listener -> listener.nameLost(name, own, rival));
  }

  @Override
  public void foreign(ForeignTraffic traffic) {
    each(listener -> listener.foreign(traffic));
  }

  @Override
  public void partition(PartitionNews news) {
    each(listener -> listener.partition(news));
  }

  @Override
  public void event(EventHeard event) {
    each(listener -> listener.event(event));
  }

  @Override
  public void stateChanged(StateEntry entry) {
    each(listener -> listener.stateChanged(entry));
  }

  @Override
  public void asked(IncomingQuery query) {
    each(listener -> listener.asked(query));
  }

  @Override
  public void delivered(MessageHeard message) {
    each(listener -> listener.delivered(message));
  }

  @Override
  public void sharedData(SharedDataEvent event) {
    each(listener -> listener.sharedData(event));
  }

  @Override
  public void recovered(Recovery recovery) {
    each(listener -> listener.recovered(recovery));
  }
}
