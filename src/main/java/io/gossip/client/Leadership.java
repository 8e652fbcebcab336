package io.gossip.client;

import io.gossip.bus.FailureCode;
import io.gossip.bus.LeadRequest;
import io.gossip.bus.LocalBus;
import io.gossip.bus.internal.Contexts;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * This process's candidacy in the leader election for a task. It ends when it is closed, when the
 * verticle that created it has stopped or failed to start, and with the process. All handlers run
 * on one event loop; if that event loop is blocked, leadership is lost.
 */
public final class Leadership implements Registration {
  private static final long AGAIN_MILLIS = 1_000;

  /** Without a confirmation for so long it may be another's. */
  private static final long LEASE_MILLIS = 3_000;

  /** An answer that another has the task takes some seconds. */
  private static final long ANSWER_MILLIS = 10_000;

  private final Vertx vertx;
  private final Context context;
  private final LocalBus bus;
  private final String address;
  private final GossipClient client;
  private final String task;
  private final String id = UUID.randomUUID().toString();
  private final List<Handler<Optional<Mandate>>> handlers = new ArrayList<>();
  private volatile Optional<Mandate> mandate = Optional.empty();
  private Optional<LowestName> guess = Optional.empty();
  private volatile long leaseEnd;
  private long lapse = -1;
  private Future<Void> guessClosed = Future.succeededFuture();
  private volatile Runnable removeHook = () -> {};
  private volatile boolean withdrawn;
  private boolean closed;

  Leadership(Vertx vertx, LocalBus bus, String address, GossipClient client, String task) {
    this.vertx = vertx;
    this.context = vertx.getOrCreateContext();
    this.bus = bus;
    this.address = address;
    this.client = client;
    this.task = task;
  }

  Leadership start() {
    removeHook = Contexts.onUndeploy(context, this::close);
    context.runOnContext(now -> ask());
    return this;
  }

  /** Returns the current mandate, or empty if this process is not the leader. */
  public Optional<Mandate> mandate() {
    Optional<Mandate> current = mandate;
    // The timer that ends a lease does not run while the event loop is blocked, or once it has
    // ended.
    boolean expired = current.orElse(null) instanceof Mandate.Agreed && now() >= leaseEnd;
    return expired ? Optional.empty() : current;
  }

  /**
   * Registers a handler that receives a mandate when this process becomes the leader, and an empty
   * value when it loses leadership.
   */
  public Leadership onChange(Handler<Optional<Mandate>> handler) {
    context.runOnContext(
        now -> {
          handlers.add(handler);
          if (mandate.isPresent()) {
            handler.handle(mandate);
          }
        });
    return this;
  }

  /** Withdraws from the election. The future completes when another candidate can take over. */
  @Override
  public Future<Void> close() {
    if (withdrawn) {
      return Future.succeededFuture();
    }
    Promise<Void> done = Promise.promise();
    context.runOnContext(
        now -> {
          closed = true;
          change(Optional.empty());
          closeGuess();
          // Each call sends its own request: the reply to an earlier one may end with the verticle.
          bus.request(address, new LeadRequest(task, id, true).toJson(), AGAIN_MILLIS)
              .transform(any -> guessClosed)
              .andThen(
                  any -> {
                    withdrawn = true;
                    removeHook.run();
                  })
              .onComplete(done);
        });
    return done.future();
  }

  private void closeGuess() {
    guess.ifPresent(each -> guessClosed = each.close());
    guess = Optional.empty();
  }

  private static long now() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  private void ask() {
    ask(false);
  }

  /**
   * Asks whether the task is ours.
   *
   * @param peerThere whether the peer answers, so that nobody agrees if this is not served
   */
  private void ask(boolean peerThere) {
    if (closed) {
      return;
    }
    long asked = now();
    boolean agreed = mandate.filter(Mandate.Agreed.class::isInstance).isPresent();
    bus.request(
            address,
            new LeadRequest(task, id, false).toJson(),
            agreed ? AGAIN_MILLIS : ANSWER_MILLIS)
        .onComplete(answer -> answered(asked, answer), problem -> failed(peerThere, problem));
  }

  private void answered(long asked, JsonObject answer) {
    if (closed) {
      return;
    }
    closeGuess();
    vertx.cancelTimer(lapse);
    // An answer that had to wait for the task says too little about now: it is asked for again.
    long age = now() - asked;
    boolean leads = answer.getBoolean("leads") && age < AGAIN_MILLIS;
    if (leads) {
      leaseEnd = asked + LEASE_MILLIS;
      lapse = vertx.setTimer(LEASE_MILLIS - age, due -> change(Optional.empty()));
      change(Optional.of(new Mandate.Agreed(task, answer.getLong("fence"))));
    } else {
      change(Optional.empty());
    }
    // Whoever had to wait stands again at once; one that was refused at once would never rest.
    long pause = leads ? AGAIN_MILLIS : Math.max(1, AGAIN_MILLIS / 2 - age);
    vertx.setTimer(pause, due -> ask());
  }

  private void failed(boolean peerThere, Throwable problem) {
    if (closed) {
      return;
    }
    int code = problem instanceof ReplyException failure ? failure.failureCode() : 0;
    boolean notServed = code == FailureCode.NOT_STARTED.code();
    boolean nobodyAgrees = notServed || code == FailureCode.CONFLICT.code();
    if (nobodyAgrees && guess.isEmpty()) {
      change(Optional.empty());
      if (notServed && !peerThere) {
        // A relay that is about to start will serve it: it does so before it serves the members.
        client
            .members()
            .onComplete(
                there -> ask(true), absent -> vertx.setTimer(AGAIN_MILLIS / 2, due -> ask()));
        return;
      }
      guess =
          Optional.of(
              new LowestName(
                  vertx,
                  address,
                  client,
                  task,
                  first ->
                      context.runOnContext(
                          now -> {
                            if (guess.isPresent()) {
                              change(first ? Optional.of(new Mandate.Likely(task)) : none());
                            }
                          })));
    }
    vertx.setTimer(nobodyAgrees ? ANSWER_MILLIS : AGAIN_MILLIS / 2, due -> ask());
  }

  private static Optional<Mandate> none() {
    return Optional.empty();
  }

  private void change(Optional<Mandate> now) {
    if (!now.equals(mandate)) {
      if (now.isPresent() && mandate.isPresent()) {
        change(Optional.empty()); // it was another's between them
      }
      mandate = now;
      handlers.forEach(handler -> Handing.on(now, handler));
    }
  }
}
