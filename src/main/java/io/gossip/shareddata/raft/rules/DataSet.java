package io.gossip.shareddata.raft.rules;

import io.gossip.shareddata.raft.data.DataSummary;
import io.gossip.shareddata.raft.data.WriteHistory;
import io.gossip.shareddata.raft.message.NodeReport.Service;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.GroupView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The data of one Raft group, as the present nodes that follow it have reported it.
 *
 * @param pinned whether one of them has the option {@code dataId}
 * @param holders the nodes that have a copy: the leader, and then the others in order
 * @param data the most advanced copy; {@code null} while that is not known
 * @param settled whether the reports are complete enough to compare the data
 * @param unreported whether no node has reported on it yet, because it has just been created
 */
public record DataSet(
    GroupView view,
    boolean durable,
    boolean pinned,
    Service service,
    List<String> holders,
    @Nullable DataSummary data,
    boolean settled,
    boolean unreported) {
  public Group group() {
    return view.group();
  }

  /** Whether only an operator may discard its writes. */
  boolean binding() {
    return durable || pinned;
  }

  /** Whether it neither works nor has a copy on a running node. */
  boolean stopped() {
    return !unreported && service == Service.DOWN && holders.isEmpty();
  }

  /** Unknown data may contain any write. */
  boolean written() {
    return data == null || data.history().written();
  }

  /** Whether it is known to have all of these writes. */
  public boolean contains(WriteHistory history) {
    return (data == null ? WriteHistory.EMPTY : data.history()).contains(history);
  }

  boolean contains(DataSet other) {
    return other.data != null && contains(other.data.history());
  }

  long size() {
    return data == null ? 0 : data.size();
  }
}
