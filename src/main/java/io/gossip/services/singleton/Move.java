package io.gossip.services.singleton;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The last time that a singleton stopped on one member, as a candidate saw it.
 *
 * @param at when it started again or, while it runs nowhere, when it stopped
 * @param to where it started again; null while it runs nowhere
 */
public record Move(long at, String from, @Nullable String to, Reason reason) {
  /** Why an instance ended. Each reason is more specific than those before it. */
  public enum Reason {
    /** The member has not said why. */
    STOPPED,
    WITHDRAWN,
    ENDED,
    LEFT,
    FAILED,
    SUPERSEDED,
    UNCONFIRMED;

    /** Returns the reason with this name in JSON, unless it is unknown. */
    public static Optional<Reason> of(@Nullable Object text) {
      return Arrays.stream(values()).filter(reason -> reason.text().equals(text)).findFirst();
    }

    /** Returns the name in JSON. */
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the clause that follows "because" in the log and on the dashboard. */
    public String explain(String member) {
      return switch (this) {
        case STOPPED -> member + " stopped its instance";
        case WITHDRAWN -> member + " is no longer a candidate";
        case ENDED -> "the application undeployed it on " + member;
        case LEFT -> member + " left the cluster";
        case FAILED -> member + " was declared failed";
        case SUPERSEDED -> "another instance took precedence over the one on " + member;
        case UNCONFIRMED ->
            "shared data no longer confirmed that "
                + member
                + " may run it (the quorum or database was unreachable, or the member was paused)";
      };
    }
  }
}
