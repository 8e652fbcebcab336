package io.gossip.client;

import io.gossip.assembly.LocalMember;
import io.gossip.bus.FailureCode;
import io.gossip.bus.StateJson;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.LeadRequest;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.SingletonMarker;
import io.gossip.client.internal.GroupFeed;
import io.gossip.client.internal.GroupFollower;
import io.gossip.isolation.ContextScheduler;
import io.gossip.isolation.Contexts;
import io.gossip.member.Bytes;
import io.gossip.member.Member;
import io.gossip.member.StateEntry;
import io.gossip.member.internal.Printable;
import io.gossip.services.Answer;
import io.gossip.services.SeedSearch;
import io.gossip.services.calls.CallRecorder;
import io.gossip.services.singleton.Encoding;
import io.gossip.services.singleton.Host;
import io.gossip.services.singleton.LiveKey;
import io.vertx.core.Context;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects elections and singletons to one Vert.x context and to the peer's event bus API. */
@NullMarked
final class SingletonHost extends ContextScheduler implements Host {
  private static final Logger LOG = LoggerFactory.getLogger(SingletonDeployment.class);

  private final Context context;
  private final GossipClient client;
  private final LocalBus bus;
  private final Addresses addresses;

  SingletonHost(Context context, GossipClient client, LocalBus bus, Addresses addresses) {
    this.context = context;
    this.client = client;
    this.bus = bus;
    this.addresses = addresses;
  }

  Context context() {
    return context;
  }

  String prefix() {
    return addresses.prefix();
  }

  LocalMember member() {
    return LocalMember.of(context.owner(), prefix());
  }

  @Override
  public void later(Runnable task) {
    context.runOnContext(now -> task.run());
  }

  @Override
  public Host detached() {
    return new SingletonHost(Contexts.detached(context.owner()), client, bus, addresses);
  }

  @Override
  public CallRecorder calls() {
    return member().monitoring().calls();
  }

  @Override
  public String newId() {
    return UUID.randomUUID().toString();
  }

  @Override
  public int countCandidacies(String task, int change) {
    return LocalMember.servicesIn(context.owner(), prefix()).countCandidacies(task, change);
  }

  @Override
  public Encoding encoding() {
    return SingletonMarker.JSON;
  }

  @Override
  public Runnable follow(LiveKey key) {
    GroupFeed feed = new GroupFeed(context, client, new Follower(key), key::changed);
    feed.filled().onComplete(done -> key.filled());
    return feed::close;
  }

  @Override
  public void write(String key, Bytes value, Runnable done, Consumer<Throwable> failed) {
    client.state().set(key, StateJson.value(value)).onComplete(entry -> done.run(), failed::accept);
  }

  @Override
  public void delete(String key, Runnable done) {
    client.state().delete(key).onComplete(result -> done.run());
  }

  @Override
  public void entries(Consumer<List<StateEntry>> done, Runnable failed) {
    client.state().list().onComplete(list -> done.accept(list.entries()), cause -> failed.run());
  }

  @Override
  public void members(Consumer<List<Member>> done, Runnable failed) {
    client.members().onComplete(list -> done.accept(list.members()), cause -> failed.run());
  }

  @Override
  public SeedSearch seedSearch() {
    return member().monitoring().seedSearch();
  }

  @Override
  public void catchUp(Consumer<Boolean> done) {
    member().joined().onComplete(result -> later(() -> done.accept(result.succeeded())));
  }

  @Override
  public void everywhere(Consumer<List<String>> missing, Runnable failed) {
    client.everywhere().onComplete(missing::accept, cause -> failed.run());
  }

  @Override
  public void ask(String task, String id, long timeoutMillis, Consumer<Answer> done) {
    bus.request(addresses.lead(), new LeadRequest(task, id, false).toJson(), timeoutMillis)
        .onComplete(json -> done.accept(answer(json)), cause -> done.accept(failure(cause)));
  }

  private static Answer answer(JsonObject json) {
    return json.getBoolean("leads") ? Answer.granted(json.getLong("fence")) : Answer.REFUSED;
  }

  private static Answer failure(Throwable cause) {
    int code = cause instanceof ReplyException reply ? reply.failureCode() : 0;
    if (code == FailureCode.NOT_STARTED.code()) {
      return Answer.NOT_SERVED;
    }
    return code == FailureCode.CONFLICT.code() ? Answer.NO_CONSENSUS : Answer.failed(cause);
  }

  @Override
  public void resign(String task, String id, long timeoutMillis, Runnable done) {
    bus.request(addresses.lead(), new LeadRequest(task, id, true).toJson(), timeoutMillis)
        .onComplete(result -> done.run());
  }

  @Override
  public void log(Level level, String message, @Nullable Throwable cause) {
    String line = Printable.of(message); // It contains the singleton's name.
    switch (level) {
      case ERROR -> LOG.error(line, cause);
      case WARNING -> LOG.warn(line, cause);
      default -> LOG.info(line, cause);
    }
  }

  private record Follower(LiveKey key) implements GroupFollower {
    @Override
    public void members(Collection<Member> all) {
      key.members(all);
    }

    @Override
    public void member(Member member) {
      // LiveKey receives this change as a member event.
    }

    @Override
    public void forget(String name) {
      // LiveKey receives this change as a member event.
    }

    @Override
    public void state(List<StateEntry> entries) {
      key.state(entries);
    }

    @Override
    public void state(StateEntry entry) {
      key.state(entry);
    }

    @Override
    public void lost(Throwable why) {
      key.members(List.of());
    }
  }
}
