package io.gossip.shareddata;

import io.gossip.bus.FailureCode;
import io.gossip.bus.internal.LeadRequest;
import io.gossip.integration.cluster.FencedLock;
import io.gossip.services.Answer;
import io.gossip.services.Scheduler;
import io.gossip.services.singleton.MandateService;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Serves {@code gossip.lead} with the locks of a {@link Backend}. Used on one event loop. */
final class Mandates {
  private final Backend backend;
  private final MandateService service;

  private record Held(FencedLock lock) implements MandateService.Lock {
    @Override
    public long fence() {
      return lock.fence();
    }

    @Override
    public void check(Consumer<Boolean> held, Consumer<Throwable> failed) {
      lock.held().onComplete(held::accept, failed::accept);
    }

    @Override
    public void release() {
      lock.release();
    }
  }

  record Timers(Vertx vertx) implements Scheduler {
    @Override
    public long now() {
      return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public Runnable after(long millis, Runnable action) {
      long timer = vertx.setTimer(millis, due -> action.run());
      return () -> vertx.cancelTimer(timer);
    }
  }

  Mandates(Scheduler scheduler, Backend backend) {
    this.backend = backend;
    this.service = new MandateService(scheduler, this::acquire);
  }

  Future<JsonObject> serve(Object body) {
    LeadRequest request = LeadRequest.of(body);
    if (request.ends()) {
      service.resign(request.id());
      return toJson(Answer.REFUSED);
    }
    Promise<Answer> answer = Promise.promise();
    service.ask(request.task(), request.id(), answer::complete);
    return answer.future().compose(Mandates::toJson);
  }

  private static Future<JsonObject> toJson(Answer answer) {
    return switch (answer.kind()) {
      case GRANTED ->
          Future.succeededFuture(new JsonObject().put("leads", true).put("fence", answer.fence()));
      case REFUSED -> Future.succeededFuture(new JsonObject().put("leads", false));
      case NO_CONSENSUS, NOT_SERVED, FAILED -> Future.failedFuture(answer.cause());
    };
  }

  private void acquire(
      String name,
      long waitMillis,
      Consumer<MandateService.Lock> acquired,
      Consumer<Answer> denied) {
    if (backend.agreement() == null) {
      denied.accept(noConsensus(DataNode.REMEDY));
      return;
    }
    backend
        .lockWithin(name, waitMillis)
        .onComplete(
            lock -> {
              if (lock instanceof FencedLock fenced) {
                acquired.accept(new Held(fenced));
              } else {
                lock.release();
                denied.accept(noConsensus("the locks of this Agreement must implement FencedLock"));
              }
            },
            late -> denied.accept(Answer.REFUSED));
  }

  private static Answer noConsensus(String remedy) {
    return new Answer(
        Answer.Kind.NO_CONSENSUS,
        0,
        FailureCode.CONFLICT.failure("cannot elect a leader: " + remedy));
  }

  void close() {
    service.close();
  }
}
