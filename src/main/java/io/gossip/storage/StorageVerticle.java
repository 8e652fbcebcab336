package io.gossip.storage;

import io.gossip.assembly.LocalMember;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.Requests;
import io.gossip.bus.internal.SetupAddresses;
import io.gossip.isolation.AlignedTimers;
import io.gossip.isolation.Contexts;
import io.gossip.monitoring.ModuleCheck;
import io.gossip.monitoring.health.history.BeforeFilm;
import io.gossip.monitoring.health.history.HistoryNote;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Persists a peer's identity, members, state and history, by default in SQLite. Deploy it before
 * the peer and undeploy it after, so that it receives all events. {@code vertx.close()} keeps this
 * order by itself. The {@link StorageOptions} come from {@code config()} or the constructor.
 *
 * <p>It fails to start only if the options are wrong, a library is missing, or the file belongs to
 * another peer or program. Such a file is never changed. While the disk fails, it keeps its data in
 * memory, and reports this in the log and in its replies.
 */
public final class StorageVerticle extends VerticleBase {
  private static final long PRUNE_MILLIS = 3_600_000;
  private static final long LOOK_MILLIS = 5_000;
  private static final long PEER_END_MILLIS = 10_000;

  private final LongSupplier clock;
  private StorageOptions options;
  private Keeper keeper;
  private AuditKeeper audit;
  private List<MessageConsumer<?>> consumers = List.of();
  private Runnable withdraw = () -> {};
  private Future<Void> stopped;

  /** Options come from {@code config()}. */
  public StorageVerticle() {
    this(null);
  }

  /** These options; {@code config()} is not read. */
  public StorageVerticle(StorageOptions options) {
    this(options, System::currentTimeMillis);
  }

  StorageVerticle(StorageOptions options, LongSupplier clock) {
    this.options = options == null ? null : new StorageOptions(options);
    this.clock = clock;
  }

  @Override
  public Future<?> start() {
    if (options == null) {
      options = new StorageOptions(config());
    }
    if (options.getKind().equals(StorageOptions.SQLITE)) {
      ModuleCheck.startWithJdbc();
    }
    RequiredLibraries.check(options.getKind());
    Contexts.requireOpen(context, "store");
    Future<Keeper> opened =
        new StoreOpener(vertx, options)
            .open()
            .onSuccess(store -> audit = new AuditKeeper(store.store()))
            .compose(this::keeper)
            .onSuccess(this::serve);
    // Vert.x does not call stop on a verticle that is still starting.
    Contexts.onUndeploy(context, () -> Contexts.after(context, opened).transform(result -> stop()));
    return Contexts.unlessEnded(context, opened.eventually(this::abortedIfClosing));
  }

  /** A closing Vert.x is about to abort the start, and its completion must not race with that. */
  private Future<Void> abortedIfClosing() {
    return Contexts.closing(vertx) ? Contexts.undeployed(context) : Future.succeededFuture();
  }

  @Override
  public Future<?> stop() {
    if (stopped == null) {
      stopped =
          lastEvent()
              .transform((heard, no) -> unregister())
              .transform((done, no) -> audit == null ? Future.succeededFuture() : audit.flush())
              .transform((done, no) -> keeper == null ? Future.succeededFuture() : keeper.stop());
    }
    return stopped;
  }

  /** A closing Vert.x stops all verticles at once, while the peer has yet to publish its leave. */
  private Future<Void> lastEvent() {
    return Contexts.closing(vertx) && keeper != null && keeper.hasServed()
        ? Contexts.after(context, member().peerEnded())
            .timeout(PEER_END_MILLIS, TimeUnit.MILLISECONDS)
        : Future.succeededFuture();
  }

  private LocalMember member() {
    return LocalMember.of(vertx, options.getAddress());
  }

  private Future<Void> unregister() {
    withdraw.run();
    return Future.join(consumers.stream().map(MessageConsumer::unregister).toList()).mapEmpty();
  }

  private Future<Keeper> keeper(StoreOpener.Opened opened) {
    return Keeper.of(vertx, options, opened, clock)
        .recover(
            refused ->
                opened
                    .store()
                    .close(clock.getAsLong())
                    .transform((done, failed) -> Future.failedFuture(refused)));
  }

  private void serve(Keeper ready) {
    keeper = ready;
    Addresses addresses = new Addresses(options.getAddress());
    SetupAddresses setup = new SetupAddresses(addresses.prefix());
    LocalBus bus = new LocalBus(vertx);
    DeploymentOrder order = new DeploymentOrder(() -> member().monitoring().storeMissed());
    consumers = new ArrayList<>(HistoryNote.listen(bus, addresses, clock, ready::noted));
    consumers.addAll(
        List.of(
            bus.listen(addresses.members(), ready::heard),
            bus.listen(addresses.state(), ready::stateHeard),
            bus.serve(addresses.storageOpen(), ready::open),
            bus.serve(addresses.storageState(), ready::keepState),
            bus.serve(setup.load(), ready::loadSetup),
            bus.serve(setup.save(), ready::saveSetup),
            bus.serve(setup.rename(), ready::rename),
            bus.serve(addresses.why(), ready::why),
            bus.serve(addresses.history(), ready::history),
            bus.serve(
                addresses.historyNote(),
                body -> {
                  ready.noted(HistoryNote.ofRequest(body));
                  return Future.succeededFuture(new JsonObject());
                }),
            bus.serve(addresses.film(), ready::film),
            bus.serve(BeforeFilm.address(addresses.prefix()), ready::period),
            bus.serve(addresses.audit(), audit::keep),
            bus.serve(addresses.auditList(), audit::list),
            bus.serve(
                addresses.storageStats(),
                body -> {
                  Requests.empty(body);
                  return Future.succeededFuture(order.addTo(ready.stats()));
                })));
    withdraw = member().addStore(vertx, () -> order.addTo(ready.problems()));
    vertx.setPeriodic(PRUNE_MILLIS, due -> ready.prune());
    order.check();
    AlignedTimers.setPeriodic(
        vertx,
        StoreWatch.TICK_MILLIS,
        due -> {
          ready.verify();
          order.check();
        });
    AlignedTimers.setPeriodic(vertx, LOOK_MILLIS, due -> ready.lookAtViews());
  }
}
