package io.gossip.services.singleton;

import io.gossip.services.Answer;
import io.gossip.services.ServiceHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One candidacy in the leader election for a task. It renews a lease with the {@link
 * MandateService}, or follows {@link LowestName} while there is no consensus.
 */
public final class Election {
  /** The task name is part of a state key. */
  public static final int MAX_TASK_BYTES = 240;

  /** The prefix of a candidacy's state key. The task name follows. */
  public static final String PREFIX = "leader.";

  private static final long RENEW_MILLIS = 1_000;

  /** Without a confirmation for this long, another candidate may lead. */
  private static final long LEASE_MILLIS = 3_000;

  /** The mandate service waits several seconds for the lock before it refuses. */
  private static final long ANSWER_MILLIS = 10_000;

  private final ServiceHost host;
  private final Encoding encoding;
  private final String task;
  private final String id;
  private final boolean consensus;
  private final Consumer<Optional<Grant>> changed;

  /** Run once every fallback has deleted its state key. */
  private final List<Runnable> awaitingFallbacks = new ArrayList<>();

  /** Empty once the election is closed. It is agreed only while there is no fallback. */
  private volatile Optional<Grant> grant = Optional.empty();

  private volatile long leaseEnd;
  private Runnable cancelLapse = () -> {};
  private @Nullable LowestName fallback;
  private int closingFallbacks;
  private boolean closed;

  /**
   * Creates a candidacy, which enters the election with {@link #start}.
   *
   * @param consensus false to follow {@link LowestName} even if the member has shared data
   * @param changed receives each new mandate, and an empty value when a mandate ends
   */
  public Election(
      ServiceHost host,
      Encoding encoding,
      String task,
      boolean consensus,
      Consumer<Optional<Grant>> changed) {
    this.consensus = consensus;
    this.host = host;
    this.encoding = encoding;
    this.task = task;
    this.id = Long.toHexString(host.random());
    this.changed = changed;
  }

  public void start() {
    host.later(this::ask);
  }

  /** Returns the current mandate. May be called from any thread. */
  public Optional<Grant> grant() {
    // The timer that ends a lease does not run while the event loop is blocked, or once it has
    // ended.
    return grant.filter(current -> !current.agreed() || host.now() < leaseEnd);
  }

  /** Withdraws, and calls back when another candidate can take over. May be called repeatedly. */
  public void close(Runnable done) {
    host.later(
        () -> {
          closed = true;
          change(Optional.empty());
          closeFallback();
          host.resign(
              id,
              () -> {
                awaitingFallbacks.add(done);
                notifyIfWithdrawn();
              });
        });
  }

  private void closeFallback() {
    if (fallback != null) {
      closingFallbacks++;
      fallback.close(() -> host.later(this::fallbackClosed));
      fallback = null;
    }
  }

  private void fallbackClosed() {
    closingFallbacks--;
    notifyIfWithdrawn();
  }

  private void notifyIfWithdrawn() {
    while (closingFallbacks == 0 && !awaitingFallbacks.isEmpty()) {
      awaitingFallbacks.remove(0).run();
    }
  }

  private void ask() {
    if (closed) {
      return;
    }
    if (!consensus) {
      fallBack();
      return;
    }
    long asked = host.now();
    host.ask(
        task,
        id,
        grant.filter(Grant::agreed).isPresent() ? RENEW_MILLIS : ANSWER_MILLIS,
        answer -> {
          if (!closed) {
            switch (answer.kind()) {
              case GRANTED, REFUSED -> decided(asked, answer);
              case NO_CONSENSUS -> fallBack();
              case FAILED -> host.after(RENEW_MILLIS / 2, this::ask);
            }
          }
        });
  }

  private void decided(long asked, Answer answer) {
    closeFallback();
    cancelLapse.run();
    // An answer that had to wait for the lock is too old to start a lease: ask again.
    long age = host.now() - asked;
    Optional<Grant> granted = Optional.of(new Grant(true, answer.fence()));
    // A renewal that a short stall has delayed still counts, or the stall would cost the mandate.
    long limit = granted.equals(grant) ? LEASE_MILLIS : RENEW_MILLIS;
    boolean leads = answer.kind() == Answer.Kind.GRANTED && age < limit;
    if (leads) {
      leaseEnd = asked + LEASE_MILLIS;
      cancelLapse = host.after(LEASE_MILLIS - age, () -> change(Optional.empty()));
      change(granted);
    } else {
      change(Optional.empty());
    }
    // Without a pause, a candidate that is refused at once would ask in a busy loop.
    host.after(Math.max(1, (leads ? RENEW_MILLIS : RENEW_MILLIS / 2) - age), this::ask);
  }

  private void fallBack() {
    if (fallback == null) {
      change(Optional.empty());
      fallback =
          new LowestName(host.detached(), encoding, task, first -> host.later(() -> ranked(first)));
    }
    host.after(ANSWER_MILLIS, this::ask);
  }

  private void ranked(boolean first) {
    if (fallback != null) {
      change(first ? Optional.of(Grant.LIKELY) : Optional.empty());
    }
  }

  private void change(Optional<Grant> next) {
    assert next.isEmpty() || (!closed && next.get().agreed() == (fallback == null)) : task;
    if (!next.equals(grant)) {
      if (next.isPresent() && grant.isPresent()) {
        change(Optional.empty()); // another candidate may have led in between
      }
      grant = next;
      changed.accept(next);
    }
  }
}
