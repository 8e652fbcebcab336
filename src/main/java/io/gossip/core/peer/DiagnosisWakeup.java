package io.gossip.core.peer;

import io.gossip.core.protocol.Wakeup;

/** The timers of partition, isolation and reachability detection. */
sealed interface DiagnosisWakeup extends Wakeup.OfLayer {
  /** The members on the other side of a partition are due to be evaluated again. */
  record SidesDue() implements DiagnosisWakeup {}

  /** A few members on the other side of a partition are due to be pinged. */
  record SampleDue() implements DiagnosisWakeup {}

  /** The time for late responses from silent members has ended. */
  record MomentOver() implements DiagnosisWakeup {}

  /** Failed members are due to be checked for whether their process has ended. */
  record ReachabilityDue() implements DiagnosisWakeup {}
}
