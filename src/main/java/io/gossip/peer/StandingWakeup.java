package io.gossip.peer;

import io.gossip.protocol.Wakeup;

/** What a peer does later to know its place in its group. */
sealed interface StandingWakeup extends Wakeup.OfLayer {
  /** Members on the other side of a partition may be looked at again. */
  record SidesDue() implements StandingWakeup {}

  /** A few members on the other side of a partition are due to be pinged. */
  record SampleDue() implements StandingWakeup {}

  /** Members that were silent have had a moment to answer after all. */
  record MomentOver() implements StandingWakeup {}

  /** Failed members may be asked whether their process has ended. */
  record ReachabilityDue() implements StandingWakeup {}
}
