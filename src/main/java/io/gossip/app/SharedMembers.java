package io.gossip.app;

import io.gossip.config.member.ClusterVariables;
import io.gossip.config.member.ConfigFile;
import io.gossip.config.member.Configuration;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.isolation.Contexts;
import io.gossip.isolation.Workers;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Shareable;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The members that {@link Gossip} runs in one Vert.x instance. They are confined to a context that
 * belongs to no deployment, so that they outlive the verticle that asked first. Use the other
 * methods only within {@link #call}.
 */
final class SharedMembers implements Shareable {
  private final Vertx vertx;
  private final Context context;
  private final Map<String, SharedMember> byAddress = new HashMap<>();

  /** Instances that start together read their configuration, and log its warnings, only once. */
  private final Map<JsonObject, Future<Configuration>> configurations = new HashMap<>();

  private SharedMembers(Vertx vertx) {
    this.vertx = vertx;
    this.context = Contexts.detached(vertx);
  }

  static SharedMembers of(Vertx vertx) {
    LocalMap<String, SharedMembers> registry =
        vertx.sharedData().getLocalMap(SharedMembers.class.getName());
    return registry.computeIfAbsent("members", first -> new SharedMembers(vertx));
  }

  /** Whether Vert.x has begun to close. May be called on any thread. */
  boolean closing() {
    return Contexts.closing(vertx);
  }

  /** Runs an action on the members' context. The result has no context. */
  <T> Future<T> call(Supplier<Future<T>> action) {
    Promise<T> done = Promise.promise();
    context.runOnContext(
        now -> Future.succeededFuture(action).compose(Supplier::get).onComplete(done));
    return done.future();
  }

  /** Reads the configuration only if it must, because a test rarely sets its variables. */
  Future<Configuration> read(JsonObject json, @Nullable ClassLoader caller) {
    return FakeConfiguration.matching(vertx, json)
        .map(Future::succeededFuture)
        .orElseGet(
            () ->
                configured(json, caller)
                    .map(own -> FakeConfiguration.at(vertx, own.address()).orElse(own)));
  }

  /** Applies the variables to the JSON or, if that is empty, to the configuration file. */
  private Future<Configuration> configured(JsonObject json, @Nullable ClassLoader caller) {
    if (!json.isEmpty()) {
      return once(
          JsonObject.of("json", json), caller, () -> ConfigFile.read(json, System.getenv()));
    }
    return Configuration.ofManager(vertx)
        .map(Future::succeededFuture)
        .orElseGet(() -> once(json, caller, () -> ConfigFile.read(System.getenv())));
  }

  /** Takes options that were set in code, unless a fake has their address. */
  Future<Configuration> accept(GossipClusterOptions options, @Nullable ClassLoader caller) {
    Optional<Configuration> fake = FakeConfiguration.at(vertx, options.getGossip().getAddress());
    if (fake.isPresent()) {
      return Future.succeededFuture(fake.get());
    }
    return once(
        JsonObject.of("options", options.toJson()),
        caller,
        () -> {
          ClusterVariables.warnIfIgnored(options, System.getenv(), "Gossip.start(vertx)");
          return Configuration.of(options);
        });
  }

  /**
   * Adds a user to the member with this configuration, and starts it if necessary.
   *
   * @throws IllegalStateException if a member with other options has the same address
   */
  SharedMember acquire(Configuration wanted) {
    SharedMember previous = byAddress.get(wanted.address());
    if (previous != null && previous.available()) {
      return previous.addUser(wanted);
    }
    Optional<Configuration> managed =
        Configuration.ofManager(vertx)
            .filter(manager -> manager.address().equals(wanted.address()));
    // The file describes one member, so any further member needs options of its own.
    if (Configuration.ofManager(vertx).isEmpty()
        && byAddress.values().stream().noneMatch(SharedMember::available)) {
      wanted.source().warnOfUnreadFiles();
    }
    SharedMember member =
        new SharedMember(context, managed.orElse(wanted), managed.isPresent()).addUser(wanted);
    byAddress.put(wanted.address(), member);
    if (managed.isEmpty()) {
      // What remains of the previous member holds the port and the store.
      member.startAfter(previous == null ? Future.succeededFuture() : previous.end());
      member
          .partStopping()
          .onComplete(stopping -> context.runOnContext(now -> configurations.clear()));
    }
    return member;
  }

  /**
   * Removes a user. After a failure or the end of a member, the file is read again.
   *
   * @param member {@code null} if the user has not received one
   */
  Future<Void> release(@Nullable SharedMember member) {
    Future<Void> released = member == null ? Future.succeededFuture() : member.removeUser();
    if (member == null || !member.available()) {
      configurations.clear();
    }
    return released.onComplete(done -> byAddress.values().removeIf(SharedMember::ended));
  }

  private Future<Configuration> once(
      JsonObject source, @Nullable ClassLoader caller, Callable<Configuration> read) {
    return configurations.computeIfAbsent(
        source, first -> Workers.FILES.run(context, () -> readWith(caller, read)));
  }

  /** The context keeps its first class loader, which has lost its files after a reload. */
  private static Configuration readWith(@Nullable ClassLoader caller, Callable<Configuration> read)
      throws Exception {
    Thread worker = Thread.currentThread();
    ClassLoader previous = worker.getContextClassLoader();
    worker.setContextClassLoader(caller);
    try {
      return read.call();
    } finally {
      worker.setContextClassLoader(previous);
    }
  }
}
