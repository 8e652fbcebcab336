package io.gossip.services.singleton;

import io.gossip.services.Answer;
import io.gossip.services.Failure;
import io.gossip.services.Scheduler;
import io.gossip.services.ServiceHost;
import io.gossip.services.ServiceLock;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Holds a task's lock while its leader renews the mandate. Used on one event loop. */
public final class MandateService {
  /** The prefix of a task's lock. The task name follows. */
  public static final String LOCK_PREFIX = "gossip.leader.";

  private static final long WAIT_MILLIS = 5_000;

  /** A leader that has not asked again in this time has ended or stalls. */
  private static final long LEASE_MILLIS = 5_000;

  /** The locks of the cluster's shared data. */
  @FunctionalInterface
  public interface Locks {
    /** See {@link ServiceHost#lock}. */
    void acquire(
        String name, long waitMillis, Consumer<ServiceLock> acquired, Consumer<Failure> failed);
  }

  private static final class Held {
    final ServiceLock lock;
    Runnable cancelExpiry = () -> {};

    Held(ServiceLock lock) {
      this.lock = lock;
    }
  }

  private final Scheduler scheduler;
  private final Locks locks;

  /** The locks by candidacy. A candidacy holds at most one. */
  private final Map<String, Held> all = new LinkedHashMap<>();

  /** The candidacies that wait for a lock and have not resigned. */
  private final Set<String> waiting = new HashSet<>();

  public MandateService(Scheduler scheduler, Locks locks) {
    this.scheduler = scheduler;
    this.locks = locks;
  }

  /** Acquires or renews the mandate of the candidacy with this ID. */
  public void ask(String task, String id, Consumer<Answer> reply) {
    Held held = all.get(id);
    if (held == null) {
      acquire(task, id, reply);
    } else {
      held.lock.check(
          still -> reply.accept(checked(id, held, still)),
          cause -> reply.accept(Answer.failed(cause)));
    }
  }

  /** Releases a candidacy's lock, now or as soon as it is acquired. */
  public void resign(String id) {
    waiting.remove(id);
    release(id);
  }

  /** Releases all locks. */
  public void close() {
    waiting.clear();
    List.copyOf(all.keySet()).forEach(this::release);
  }

  private Answer checked(String id, Held held, boolean still) {
    if (!held.equals(all.get(id))) {
      return Answer.REFUSED; // released during the check
    }
    if (still) {
      return renew(id, held);
    }
    release(id);
    return Answer.REFUSED;
  }

  private void acquire(String task, String id, Consumer<Answer> reply) {
    waiting.add(id);
    locks.acquire(
        LOCK_PREFIX + task,
        WAIT_MILLIS,
        lock -> reply.accept(acquired(id, lock)),
        failure ->
            reply.accept(
                waiting.remove(id) && failure.code() == Failure.CONFLICT
                    ? Answer.failed(failure)
                    : Answer.REFUSED));
  }

  private Answer acquired(String id, ServiceLock lock) {
    if (!waiting.remove(id)) {
      lock.release();
      return Answer.REFUSED;
    }
    Held held = new Held(lock);
    Held replaced = all.put(id, held);
    assert replaced == null : "two locks for " + id;
    return renew(id, held);
  }

  private Answer renew(String id, Held held) {
    held.cancelExpiry.run();
    held.cancelExpiry = scheduler.after(LEASE_MILLIS, () -> release(id));
    return Answer.granted(held.lock.token());
  }

  private void release(String id) {
    Held held = all.remove(id);
    if (held != null) {
      held.cancelExpiry.run();
      held.lock.release();
    }
  }
}
