package io.gossip.storage;

import io.gossip.bus.Addresses;
import io.gossip.bus.FailureCode;
import io.gossip.bus.HistoryNote;
import io.gossip.bus.LocalBus;
import io.gossip.bus.Requests;
import io.gossip.bus.internal.Monitoring;
import io.gossip.bus.internal.SetupAddresses;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Remembers a peer's name, incarnations, other peers and history. Deploy it before the peer and
 * undeploy it after, so that it hears the first event and the last; {@code vertx.close()}, which
 * stops everything at once, keeps the last ones too. Options come from {@code config()} (see {@link
 * StorageOptions}) or the constructor.
 *
 * <p>Fails to start only if the options are wrong, a library is missing, or the file belongs to
 * another peer or to somebody else, whose files are never changed. With a broken disk it starts all
 * the same, keeps things in memory until the disk is well, and says so in the log and in its
 * answers.
 */
public final class StorageVerticle extends VerticleBase {
  private static final long PRUNE_MILLIS = 3_600_000;
  private static final long LOOK_MILLIS = 5_000;
  private static final long LAST_WORD_MILLIS = 10_000;
  private static final long LAST_WORD_PAUSE_MILLIS = 20;

  private final LongSupplier clock;
  private StorageOptions options;
  private Keeper keeper;
  private AuditKeeper audit;
  private List<MessageConsumer<?>> consumers = List.of();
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
    RequiredLibraries.check(options.getKind());
    ContextInternal here = (ContextInternal) context;
    Promise<Keeper> opened = here.promise();
    // Vert.x does not stop a verticle that it undeploys while it starts, but ends its context.
    if (!here.closeFuture()
        .add(end -> opened.future().transform((ready, no) -> stopOnce()).onComplete(end))) {
      return Future.failedFuture("the store was closed during startup");
    }
    new StoreOpener(vertx, options)
        .open()
        .onSuccess(store -> audit = new AuditKeeper(store.store()))
        .compose(this::keeper)
        .onSuccess(this::serve)
        .onComplete(opened);
    Promise<Void> started = here.promise();
    opened
        .future()
        .onComplete(
            ready -> {
              if (!closing() && !here.closeFuture().isClosed()) { // else nobody waits any longer
                started.handle(ready.mapEmpty());
              }
            });
    return started.future();
  }

  @Override
  public Future<?> stop() {
    return stopOnce();
  }

  private Future<Void> stopOnce() {
    if (stopped == null) {
      stopped =
          (closing() && keeper != null && keeper.hasServed()
                  ? lastWord(System.nanoTime())
                  : Future.<Void>succeededFuture())
              .transform((heard, no) -> unregister())
              .transform((done, no) -> audit == null ? Future.succeededFuture() : audit.flush())
              .transform((done, no) -> keeper == null ? Future.succeededFuture() : keeper.stop());
    }
    return stopped;
  }

  /** Whether all of Vert.x ends, so that the peer is being stopped at this moment, too. */
  private boolean closing() {
    return ((VertxInternal) vertx).closeFuture().isClosed();
  }

  private Future<Void> unregister() {
    return Future.join(consumers.stream().map(MessageConsumer::unregister).toList()).mapEmpty();
  }

  /** Hears the peer until it has ended, or for too long: its leave is the last of its events. */
  private Future<Void> lastWord(long began) {
    String peer = new Addresses(options.getAddress()).list();
    return new LocalBus(vertx)
        .request(peer, new JsonObject(), LAST_WORD_MILLIS)
        .transform(
            (list, problem) ->
                ended(problem)
                        || System.nanoTime() - began
                            > TimeUnit.MILLISECONDS.toNanos(LAST_WORD_MILLIS)
                    ? Future.succeededFuture()
                    : vertx.timer(LAST_WORD_PAUSE_MILLIS).compose(due -> lastWord(began)));
  }

  private static boolean ended(Throwable problem) {
    return problem instanceof ReplyException failure
        && failure.failureCode() == FailureCode.NOT_STARTED.code();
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
    DeploymentOrder order = new DeploymentOrder(Monitoring.of(vertx, addresses.prefix()));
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
            bus.serve(addresses.audit(), audit::keep),
            bus.serve(addresses.auditList(), audit::list),
            bus.serve(
                addresses.storageStats(),
                body -> {
                  Requests.empty(body);
                  return Future.succeededFuture(order.addTo(ready.stats()));
                })));
    vertx.setPeriodic(PRUNE_MILLIS, due -> ready.prune());
    order.check();
    vertx.setPeriodic(
        StoreWatch.TICK_MILLIS,
        due -> {
          ready.verify();
          order.check();
        });
    vertx.setPeriodic(LOOK_MILLIS, due -> ready.lookAtViews());
  }
}
