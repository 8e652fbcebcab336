package io.gossip.shareddata.sessions;

import io.gossip.assembly.MemberCalls;
import io.gossip.member.Bytes;
import io.gossip.member.internal.Newest;
import io.vertx.core.Future;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The saves of one member's sessions that have not ended, by the key of their session. A response
 * can overtake its save, so the next request waits here, on whichever member it arrives.
 * Thread-safe; futures complete on any thread.
 */
public final class PendingSaves implements MemberCalls.Endpoint {
  public static final String ENDPOINT = "sessions";

  /** The timeout of a call of shared data, and so of a wait for a save. */
  public static final long WAIT_MILLIS = 10_000;

  private static final int MAX_REMEMBERED = 10_000;

  /**
   * What a member knows of a session once its saves have ended.
   *
   * @param issued whether it has recently tried to store this ID for the first time
   * @param previousId the ID that this one was to replace, if that has failed
   */
  record Report(boolean issued, @Nullable String previousId) {
    static final Report NOTHING = new Report(false, null);

    private static final String ISSUED = "+";

    static Report decode(Bytes response) {
      String text = response.text();
      return new Report(!text.isEmpty(), text.length() > 1 ? text.substring(1) : null);
    }

    Bytes encode() {
      return issued ? Bytes.ofText(previousId == null ? ISSUED : ISSUED + previousId) : Bytes.EMPTY;
    }

    Report and(Report other) {
      return new Report(issued || other.issued, previousId == null ? other.previousId : previousId);
    }
  }

  private final Map<String, Future<?>> open = new ConcurrentHashMap<>();

  /** A save can end between another member's read and its question, so ended ones count too. */
  private final Map<String, Boolean> issued =
      Collections.synchronizedMap(Newest.added(MAX_REMEMBERED));

  private final Map<String, String> previousIds =
      Collections.synchronizedMap(Newest.added(MAX_REMEMBERED));

  /** Adds a save. Call it before the response of its request is sent. */
  void add(String key, Future<?> save, boolean newId) {
    if (newId) {
      issued.put(key, true);
    }
    Future<?> all = open.merge(key, save, (earlier, later) -> Future.join(earlier, later));
    all.onComplete(_ -> open.remove(key, all));
  }

  void regenerationFailed(String key, String previousId) {
    previousIds.put(key, previousId);
  }

  /** Completes when the present saves of a session have ended, whether or not they succeed. */
  Future<Report> await(String key) {
    Future<?> saves = open.get(key);
    return saves == null
        ? Future.succeededFuture(report(key))
        : Future.future(ended -> saves.onComplete(_ -> ended.complete(report(key))));
  }

  private Report report(String key) {
    String previousId = previousIds.get(key);
    return new Report(previousId != null || issued.containsKey(key), previousId);
  }

  @Override
  public Future<Bytes> handle(String from, Bytes key, long timeoutMillis) {
    return await(key.text()).map(Report::encode);
  }
}
