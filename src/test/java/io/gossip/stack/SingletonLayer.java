package io.gossip.stack;

import io.gossip.assembly.shutdown.Shutdown;
import io.gossip.bus.internal.LeadRequest;
import io.gossip.bus.internal.SingletonMarker;
import io.gossip.client.SingletonOptions;
import io.gossip.member.Bytes;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.StateEntry;
import io.gossip.node.runtime.NodeListener;
import io.gossip.services.Answer;
import io.gossip.services.SeedSearch;
import io.gossip.services.calls.CallRecorder;
import io.gossip.services.singleton.Candidate;
import io.gossip.services.singleton.Encoding;
import io.gossip.services.singleton.Host;
import io.gossip.services.singleton.LiveKey;
import io.gossip.services.singleton.Move;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.function.Consumer;

/** Runs the singleton's {@link Candidate} in a simulated process, in place of SingletonHost. */
final class SingletonLayer implements Host, Shutdown.Singleton {
  private final AppProcess process;
  private final GossipLayer gossip;
  private final Candidate candidate;
  private final Jobs.Job job;
  private boolean ended;
  private int ids;
  private int candidacies;

  SingletonLayer(AppProcess process) {
    this.process = process;
    this.gossip = process.gossip;
    job = process.cluster.jobs.on(process);
    candidate =
        new Candidate(
            this,
            "job",
            process.node != null,
            SingletonOptions.DEFAULT_RETRY_MILLIS,
            SingletonOptions.DEFAULT_TAKEOVER_DELAY_MILLIS,
            job);
    candidate.start();
    candidate.admit();
  }

  @Override
  public Future<Void> suspend(Future<?> until) {
    until.onComplete(done -> candidate.resume());
    return Future.future(idle -> candidate.suspend(idle::complete));
  }

  @Override
  public Future<Void> end() {
    return Future.<Void>future(done -> candidate.close(Move.Reason.LEFT, done::complete))
        .onComplete(closed -> ended = true);
  }

  boolean ended() {
    return ended;
  }

  @Override
  public Future<Void> drained() {
    return process.timer(0).compose(asked -> job.drained());
  }

  @Override
  public long now() {
    return process.monotonicTime();
  }

  @Override
  public Runnable after(long millis, Runnable task) {
    return process.after(millis, task);
  }

  @Override
  public void later(Runnable task) {
    process.run(task);
  }

  @Override
  public Host detached() {
    return this;
  }

  @Override
  public String newId() {
    return Integer.toString(++ids);
  }

  @Override
  public int countCandidacies(String task, int change) {
    candidacies += change;
    return candidacies;
  }

  @Override
  public Encoding encoding() {
    return SingletonMarker.JSON;
  }

  @Override
  public Runnable follow(LiveKey key) {
    NodeListener feed =
        new NodeListener() {
          @Override
          public void changed(MemberEvent event) {
            key.changed(event);
          }

          @Override
          public void stateChanged(StateEntry entry) {
            key.state(entry);
          }
        };
    gossip.afterEvents(
        () -> {
          key.members(gossip.members());
          key.state(gossip.entries());
          gossip.listen(feed);
          key.filled();
        });
    return () -> gossip.ignore(feed);
  }

  @Override
  public void write(String key, Bytes value, Runnable done, Consumer<Throwable> failed) {
    gossip.set(key, value).onComplete(written -> done.run(), failed::accept);
  }

  @Override
  public void delete(String key, Runnable done) {
    gossip.delete(key).onComplete(deleted -> done.run());
  }

  @Override
  public void entries(Consumer<List<StateEntry>> done, Runnable failed) {
    gossip.afterEvents(() -> done.accept(gossip.entries()));
  }

  @Override
  public void members(Consumer<List<Member>> done, Runnable failed) {
    gossip.afterEvents(() -> done.accept(gossip.members()));
  }

  @Override
  public SeedSearch seedSearch() {
    return process.seedSearch();
  }

  @Override
  public void catchUp(Consumer<Boolean> done) {
    process.catchUp().onSuccess(done::accept);
  }

  @Override
  public void everywhere(Consumer<List<String>> missing, Runnable failed) {
    gossip
        .everywhere(GossipLayer.EVERYWHERE_MILLIS)
        .onComplete(missing::accept, cause -> failed.run());
  }

  @Override
  public void ask(String task, String id, long timeoutMillis, Consumer<Answer> done) {
    if (process.node == null) {
      later(() -> done.accept(Answer.NOT_SERVED));
      return;
    }
    lead(new LeadRequest(task, id, false), timeoutMillis)
        .map(
            json ->
                json.getBoolean("leads") ? Answer.granted(json.getLong("fence")) : Answer.REFUSED)
        .otherwise(Answer::failed)
        .onSuccess(done::accept);
  }

  @Override
  public void resign(String task, String id, long timeoutMillis, Runnable done) {
    if (process.node == null) {
      later(done);
    } else {
      lead(new LeadRequest(task, id, true), timeoutMillis).onComplete(any -> done.run());
    }
  }

  private Future<JsonObject> lead(LeadRequest request, long timeoutMillis) {
    return process.within(timeoutMillis, process.node.relay.lead(request.toJson()));
  }

  @Override
  public CallRecorder calls() {
    return process.monitoring.calls();
  }

  @Override
  public void log(Level level, String message, Throwable cause) {
    process.cluster.journal.note(process + " logs: " + message);
  }
}
