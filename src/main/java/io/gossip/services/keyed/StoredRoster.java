package io.gossip.services.keyed;

import io.gossip.services.Failure;
import io.gossip.services.ServiceHost;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the roster of an exclusive service in a cluster-wide map. Its tokens are those of a lock,
 * because these keep rising when the map is lost in a recovery or a full restart.
 */
public final class StoredRoster {
  private static final String MAP = "gossip.keyed";
  private static final long LOCK_MILLIS = 2_000;
  private static final long TIMEOUT_MILLIS = 3_000;
  private static final Failure LATE =
      new Failure(Failure.NO_ANSWER, "no response within " + TIMEOUT_MILLIS + " ms");

  private final ServiceHost host;
  private final KeyedEncoding encoding;
  private final String service;
  private final Consumer<Roster> done;
  private final Consumer<Failure> failed;

  /**
   * Begins one operation, which ends with the roster that is then stored.
   *
   * @param failed receives CONFLICT if no retry can succeed
   */
  public StoredRoster(
      ServiceHost host,
      KeyedEncoding encoding,
      String service,
      Consumer<Roster> done,
      Consumer<Failure> failed) {
    this.host = host;
    this.encoding = encoding;
    this.service = service;
    Consumer<Runnable> first = host.firstOf(TIMEOUT_MILLIS, () -> failed.accept(LATE));
    this.done = roster -> first.accept(() -> done.accept(roster));
    this.failed = failure -> first.accept(() -> failed.accept(failure));
  }

  public void read() {
    get((_, roster) -> report(roster));
  }

  /** Replaces the roster if it still has this token. */
  void change(long token, List<Status> servers) {
    get(
        (stored, roster) -> {
          if (roster.token() == token) {
            host.lock(
                MAP + "." + service,
                LOCK_MILLIS,
                lock -> {
                  // The lock is not held during the write, so a member that stalls delays no other.
                  lock.release();
                  replace(stored, new Roster(lock.token(), token, servers));
                },
                failed);
          } else {
            report(roster);
          }
        });
  }

  private void get(BiConsumer<@Nullable String, Roster> then) {
    host.get(
        MAP,
        service,
        stored -> {
          Roster roster;
          try {
            roster = stored == null ? Roster.EMPTY : encoding.decodeRoster(stored);
          } catch (RuntimeException e) {
            failed.accept(new Failure(Failure.NO_ANSWER, "cannot read the roster: " + e, e));
            return;
          }
          then.accept(stored, roster);
        },
        failed);
  }

  private void replace(@Nullable String stored, Roster next) {
    if (next.token() <= next.previous()) {
      failed.accept(
          new Failure(
              Failure.NO_ANSWER,
              "the fencing token must be above " + next.previous() + ", was " + next.token()));
      return;
    }
    host.compareAndSet(
        MAP,
        service,
        stored,
        encoding.encodeRoster(next),
        written -> {
          if (written) {
            report(next);
          } else {
            read();
          }
        },
        failed);
  }

  private void report(Roster stored) {
    host.origin(
        group ->
            done.accept(
                new Roster(
                    stored.token(),
                    stored.previous(),
                    stored.servers(),
                    group.isPresent(),
                    group.orElse(0))),
        failed);
  }
}
