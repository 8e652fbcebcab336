package io.gossip.core.serf;

import io.gossip.core.message.serf.UserEvent;
import io.gossip.core.protocol.Wakeup;

/** Reminders of Serf's rules to themselves. */
sealed interface SerfWakeup extends Wakeup.OfLayer {
  /** One of our queries has had its time. */
  record QueryOver(long token) implements SerfWakeup {}

  /** A query has waited long enough for a group to ask. */
  record AskAnyway(long token) implements SerfWakeup {}

  /** A gossiped event has waited for the first joins to show whether it is old. */
  record EventHeld(UserEvent event) implements SerfWakeup {}

  /** Time to look whether others hold other events. */
  record EventsDue() implements SerfWakeup {}

  /** The history of events is due to be compared with another peer's. */
  record HistoryDue() implements SerfWakeup {}

  /** A leaving member that is to be pruned has had time to leave. */
  record PruneDue(String name) implements SerfWakeup {}

  /**
   * A member should long have left.
   *
   * @param time of its intent
   */
  record StillThere(String name, long time) implements SerfWakeup {}

  /** A member that the store lists as left has had time to reappear. */
  record LeaveOutdated(String name) implements SerfWakeup {}

  /** The intent to leave has had time to spread: now the leave itself. */
  record IntentSpread(long leave) implements SerfWakeup {}
}
