package io.gossip.member.internal;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The problems that only the peer concerned lists. The code decides title and severity.
 *
 * @hidden
 */
@NullMarked
@SuppressWarnings("InvalidBlockTag") // Javadoc allows @hidden on classes.
public final class PeerProblems {
  public static final String OTHER = "problem";
  public static final String CATCHING_UP = "catching-up";
  public static final String STORAGE = "storage";
  public static final String PREVIOUS_CLUSTER = "previous-cluster";
  public static final String LEFT_BEHIND = "left-behind";
  public static final String STOPPING = "stopping";
  public static final String SEEDS_MISSING = "seeds-missing";
  public static final String SERVING_ALONE = "serving-alone";
  public static final String EVENTS_MISSED = "events-missed";
  public static final String RETIRED_KEY = "retired-key";
  public static final String VERTX_MODULES = "vertx-modules";
  public static final String OUTDATED_NODE = "outdated-node";
  public static final String STATE_QUOTA = "state-quota";
  public static final String VALUES_AT_RISK = "values-at-risk";

  /** The subject of a catch-up that follows the wait for the seeds, and withholds no problem. */
  public static final String START = "start";

  /** The advice for a peer whose view may be wrong. */
  public static final String UNRELIABLE = "Check another member before acting on this peer's view.";

  /** The end of a sentence that advises a test of the network. */
  public static final String DOCTOR =
      "'gossip doctor --peer ADDRESS', adding the cluster's --label and --keyring or --encrypt.";

  /**
   * What a code adds to its line.
   *
   * @param effect a sentence that follows the observation; may be empty
   * @param advice the advice if the line has none; may be empty
   */
  private record Kind(String title, boolean critical, String effect, String advice) {}

  private static final Map<String, Kind> KINDS =
      Map.ofEntries(
          entry(Condition.ISOLATED, critical("This peer is isolated", UNRELIABLE)),
          entry(
              Condition.NOT_JOINED,
              critical(
                  "This peer cannot join the cluster",
                  "Check that a seed is running at that address, and test the way to it with "
                      + DOCTOR)),
          entry(Condition.REFUSED, critical("The cluster refuses this peer", UNRELIABLE)),
          entry(
              Condition.ADDRESS,
              critical(
                  "This peer has no reachable address",
                  "Check the host's network interfaces, and the options host and advertiseHost.")),
          entry(Condition.CONFLICT, critical("Name conflict", "")),
          entry(Condition.STATE_FULL, critical("Shared state is full", "")),
          entry(
              VALUES_AT_RISK,
              critical(
                  "This peer cannot keep registers or sets",
                  "Delete registers, sets or keys of this peer with 'gossip state delete KEY', or add a member. Do not restart this peer first: it may have the last copy.")),
          entry(
              STATE_QUOTA,
              warning(
                  "This peer's state is nearly full",
                  "Writes beyond the limit fail, and no option raises it. Find the keys with 'gossip state list', and make them smaller or delete some with 'gossip state delete KEY'.")),
          entry(Condition.PARTITION, critical("A partition is suspected", "")),
          entry(
              Condition.SEED,
              warning("A seed cannot be resolved", "Check the seed's name and the DNS server.")),
          entry(Condition.SIGNING_KEY, warning("A member has a new signing key")),
          entry(PREVIOUS_CLUSTER, warning("This peer has rejoined its previous cluster")),
          entry(LEFT_BEHIND, warning("This peer has left running members behind")),
          entry(OUTDATED_NODE, critical("An outdated node stops shared data", "")),
          entry(VERTX_MODULES, warning("Incompatible Vert.x modules")),
          entry(
              STOPPING,
              warning("This peer is stopping", "No action is needed if the stop is intended.")),
          entry(
              SEEDS_MISSING,
              warning(
                  "Some seeds are missing",
                  "No action is needed if they are stopped or have not started yet. Otherwise check their names and ports.")),
          entry(
              SERVING_ALONE,
              warning(
                  "This peer serves without its other seeds",
                  "If they are running, they serve the same keys: check their names and the firewalls. Otherwise start them, or remove them from the seeds.")),
          entry(
              EVENTS_MISSED,
              warning(
                  "This peer has missed user events",
                  "They cannot be recovered: reload what they keep up to date, such as a cache. Look for a pause or a partition. This warning ends ten minutes after the last loss.")),
          entry(
              RETIRED_KEY,
              warning(
                  "The configured key is outdated",
                  "Put the current key into the configuration. This notice ends when the peer next starts with it.")),
          entry(
              STORAGE,
              warning(
                  "Storage problem",
                  "Check the store's disk or database. This peer's log has the details.")),
          entry(Condition.FIREWALL, path("A firewall rejects this peer", "")),
          entry(
              Condition.UDP_BLOCKED,
              path("UDP is blocked between members", "Events and updates may be late or lost.")),
          entry(
              Condition.TCP_BLOCKED,
              path(
                  "TCP is blocked between members",
                  "Joins, state repair and Raft messages need TCP.")),
          entry(
              Condition.EVENT_BUS_UNREACHABLE,
              path(
                  "Cannot reach the event bus of another node",
                  "Messages and replies to it are lost.")),
          entry(
              Condition.EVENT_BUS_PORT,
              path(
                  "Other nodes cannot reach this node's event bus",
                  "Their messages and replies to this node are lost.")));

  private PeerProblems() {}

  private static Kind critical(String title, String advice) {
    return new Kind(title, true, "", advice);
  }

  private static Kind warning(String title) {
    return warning(title, "");
  }

  private static Kind warning(String title, String advice) {
    return new Kind(title, false, "", advice);
  }

  private static Kind path(String title, String effect) {
    return new Kind(title, false, effect, "");
  }

  /** Whether a problem belongs to routine work. It is logged as information and raises no alert. */
  public static boolean isNotice(Problem problem) {
    return switch (problem.code()) {
      case STOPPING, SEEDS_MISSING, RETIRED_KEY -> true;
      case CATCHING_UP -> problem.subject().equals(START) && !problem.critical();
      default -> false;
    };
  }

  /** Creates a problem without a subject, advice or members. */
  public static Problem of(String code, String text) {
    return of(code, "", text, "", List.of());
  }

  /**
   * Creates a problem.
   *
   * @throws IllegalArgumentException if the code is not that of a peer's problem
   */
  public static Problem of(
      String code, String subject, String text, String advice, List<String> members) {
    Kind kind = KINDS.get(code);
    if (kind == null) {
      throw new IllegalArgumentException("code must be that of a peer's problem, was " + code);
    }
    return new Problem(code, subject, kind.critical, kind.title, text, advice, members, 0);
  }

  /** Creates a warning that has no code of its own. */
  public static Problem other(String title, String text, String advice) {
    return new Problem(OTHER, "", false, title, text, advice, List.of(), 0);
  }

  /** The line that {@code gossip.stats} lists for a problem, without a final period. */
  public static String line(Problem problem) {
    // Readers cannot separate the advice from a line that has no code.
    return problem.advice().isEmpty() || problem.code().equals(OTHER)
        ? problem.text()
        : problem.text() + ". " + problem.advice().replaceFirst("\\.$", "");
  }

  /** Adds the effect and the advice that all problems with this code have in common. */
  public static Problem complete(Problem problem) {
    Kind kind = KINDS.getOrDefault(problem.code(), warning(""));
    return problem
        .withText(kind.effect.isEmpty() ? problem.text() : problem.text() + ". " + kind.effect)
        .withAdvice((problem.advice() + " " + kind.advice).strip());
  }
}
