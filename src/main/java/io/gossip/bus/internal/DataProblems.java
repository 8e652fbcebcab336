package io.gossip.bus.internal;

import static io.gossip.bus.internal.ProblemJson.as;

import io.gossip.member.internal.Problem;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;

/**
 * The problems of the maps, locks and counters, other than a quorum loss or a data conflict. Their
 * JSON has no titles, so each member derives these from the code.
 */
public final class DataProblems {
  public static final String MAPS_FULL = "maps-full";
  public static final String DISK_FAILED = "disk-failed";
  public static final String DISK_HANGING = "disk-hanging";
  public static final String DISK_SLOW = "disk-slow";
  public static final String CALLS = "calls";
  public static final String TOLERANCE = "tolerance";
  public static final String VOTERS = "voters";
  public static final String ZONE_QUORUM = "zone-quorum";
  public static final String LEADER_LINK = "leader-link";
  public static final String DISK_NEARLY_FULL = "disk-nearly-full";
  public static final String MAPS_NEARLY_FULL = "maps-nearly-full";
  public static final String DISK_TOO_SMALL = "disk-too-small";

  /** The most urgent first, and causes before their effects. */
  public static final List<String> CODES =
      List.of(
          MAPS_FULL,
          DISK_FAILED,
          DISK_HANGING,
          DISK_SLOW,
          CALLS,
          TOLERANCE,
          VOTERS,
          LEADER_LINK,
          ZONE_QUORUM,
          DISK_NEARLY_FULL,
          MAPS_NEARLY_FULL,
          DISK_TOO_SMALL);

  /** The field of {@code gossip.stats} that lists the problems of the whole cluster. */
  static final String FIELD = "dataProblems";

  private DataProblems() {}

  /** Creates a problem with one of the {@link #CODES}, or with a code of a later release. */
  public static Problem of(
      String code, boolean critical, List<String> members, String text, String advice) {
    return new Problem(code, "", critical, title(code, members.size()), text, advice, members, 0);
  }

  private static String title(String code, int members) {
    String nodes = String.format(Locale.ROOT, members == 1 ? "%d node" : "%,d nodes", members);
    return switch (code) {
      case MAPS_FULL -> "The maps are full";
      case MAPS_NEARLY_FULL -> "The maps are nearly full";
      case DISK_FAILED -> "The data directory has failed on " + nodes;
      case DISK_HANGING -> "The disk hangs on " + nodes;
      case DISK_SLOW -> "The disk is slow on " + nodes;
      case DISK_NEARLY_FULL -> "The disk is nearly full on " + nodes;
      case DISK_TOO_SMALL -> "The disk is too small for maxDataBytes on " + nodes;
      case CALLS -> "Calls to maps, locks or counters fail on " + nodes;
      case TOLERANCE -> "No further Raft voter may fail";
      case VOTERS -> "Fewer Raft voters work than intended";
      case ZONE_QUORUM -> "The Raft quorum depends on one zone";
      case LEADER_LINK -> "A direct Raft link is broken on " + nodes;
      default -> "Maps, locks and counters have a problem";
    };
  }

  /**
   * The problems in a reply of {@code gossip.stats} or in a {@link DataReport}.
   *
   * @throws ClassCastException if a field is missing or has the wrong type
   */
  public static List<Problem> in(JsonObject parent) {
    return as(JsonArray.class, parent.getValue(FIELD, new JsonArray())).stream()
        .map(each -> decode(as(JsonObject.class, each)))
        .toList();
  }

  private static Problem decode(JsonObject json) {
    Problem read =
        ProblemJson.decode(json.copy().put("subject", "").put("title", "").put("since", 0));
    return of(read.code(), read.critical(), read.members(), read.text(), read.advice());
  }

  static JsonArray toJson(List<Problem> problems) {
    return new JsonArray(problems.stream().map(DataProblems::encode).toList());
  }

  private static JsonObject encode(Problem problem) {
    JsonObject json = ProblemJson.encode(problem);
    List.of("subject", "title", "since").forEach(json::remove);
    return json;
  }
}
