package io.gossip.shareddata.raft.message;

import io.gossip.shareddata.raft.model.Host;
import io.microraft.model.message.AppendEntriesRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Delays the appends that only tell a follower the commit index. MicroRaft sends one after every
 * commit, although the next append carries the same information. Raft tolerates late and lost
 * messages, so the only effect is that an idle follower applies the last entry slightly later.
 */
public final class CommitNotices {
  public static final long DELAY_MILLIS = 5;

  private record Notice(ControlMessage message, long at) {}

  private final Host host;
  private final BiConsumer<String, ControlMessage> sender;
  private final Map<String, Notice> delayed = new HashMap<>();
  private boolean scheduled;

  CommitNotices(Host host, BiConsumer<String, ControlMessage> sender) {
    this.host = host;
    this.sender = sender;
  }

  /** Returns whether the message was kept, to be sent later unless another append replaces it. */
  boolean delays(String node, ControlMessage message) {
    if (!(message instanceof ControlMessage.Raft raft)
        || !(raft.message() instanceof AppendEntriesRequest append)) {
      return false;
    }
    // MicroRaft sets a flow control number whenever it waits for the response.
    if (!append.getLogEntries().isEmpty() || append.getFlowControlSequenceNumber() != 0) {
      delayed.remove(node);
      return false;
    }
    Notice replaced = delayed.get(node);
    delayed.put(node, new Notice(raft, replaced == null ? host.now() + DELAY_MILLIS : replaced.at));
    schedule(DELAY_MILLIS);
    return true;
  }

  private void schedule(long millis) {
    if (!scheduled) {
      scheduled = true;
      host.after(millis, this::sendDue);
    }
  }

  private void sendDue() {
    scheduled = false;
    long now = host.now();
    for (String node : List.copyOf(delayed.keySet())) {
      Notice notice = delayed.get(node);
      if (notice != null && notice.at <= now) {
        delayed.remove(node);
        sender.accept(node, notice.message);
      }
    }
    delayed.values().stream().mapToLong(Notice::at).min().ifPresent(at -> schedule(at - now));
  }
}
