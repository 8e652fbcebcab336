package io.gossip.storage;

import io.gossip.bus.FailureCode;
import io.gossip.bus.StateJson;
import io.gossip.bus.Why;
import io.gossip.bus.WhyRequest;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.Film;
import io.gossip.bus.internal.FilmRequest;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.MemberJson;
import io.gossip.bus.internal.Requests;
import io.gossip.bus.internal.SetupAddresses;
import io.gossip.bus.internal.StorageOpened;
import io.gossip.isolation.JsonFormat;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.StateEntry;
import io.gossip.monitoring.health.history.BeforeFilm;
import io.gossip.monitoring.health.history.HistoryNote;
import io.gossip.storage.store.Identity;
import io.gossip.storage.store.PeerStore;
import io.gossip.storage.store.SerialTasks;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands out names and incarnations and remembers what is heard. The identity is held here, so that
 * a refutation never waits for the disk and two requests never get the same incarnation.
 */
final class Keeper {
  private static final Logger LOG = LoggerFactory.getLogger(StorageVerticle.class);
  private static final long MILLIS_PER_DAY = 86_400_000;

  /** Events after which a prune is worth its while, however few are kept. */
  private static final long MIN_PRUNED = 1000;

  private static final long PEER_PATIENCE_MILLIS = 2_000;

  private final Vertx vertx;
  private final StorageOptions options;
  private final PeerStore store;
  private final BatchWriter writer;
  private final HistoryReadQueue readings;
  private final DisagreementTracker views = new DisagreementTracker();
  private final String setAside;
  private final LongSupplier clock;
  private Optional<Identity> identity;
  private final SerialTasks openings = new SerialTasks();
  private final StoreWatch watch;
  private long unpruned;
  private boolean served;

  /** Whether an earlier run's incarnations are not known: no start has been served since. */
  private boolean lost;

  private Keeper(
      Vertx vertx,
      StorageOptions options,
      StoreOpener.Opened opened,
      Optional<Identity> identity,
      LongSupplier clock) {
    this.vertx = vertx;
    this.options = options;
    this.store = opened.store();
    this.watch = new StoreWatch(store::verify);
    this.setAside = opened.setAside();
    this.lost = !setAside.isEmpty();
    this.writer = new BatchWriter(vertx, store, options);
    this.readings = new HistoryReadQueue(vertx);
    this.identity = identity;
    this.clock = clock;
  }

  /** A keeper of an open store, whose old events are forgotten first. */
  static Future<Keeper> of(
      Vertx vertx, StorageOptions options, StoreOpener.Opened opened, LongSupplier clock) {
    return opened
        .store()
        .identity()
        .map(identity -> new Keeper(vertx, options, opened, identity, clock))
        .compose(keeper -> keeper.prune().map(keeper));
  }

  /**
   * Serves {@code storage.open}, one request after the other: nothing is answered before the block
   * of incarnations is stored, or the disk has refused it.
   */
  Future<JsonObject> open(Object body) {
    Optional<String> wanted = Requests.storageOpen(body);
    Optional<String> key = Requests.signingKey(body);
    return openings.submit(
        () ->
            store
                .identity()
                .otherwise(Optional.empty())
                .compose(stored -> open(stored, wanted, key)));
  }

  /**
   * The store may know more than we do, if it could only be opened after its stand-in had served.
   */
  private Future<JsonObject> open(
      Optional<Identity> stored, Optional<String> wanted, Optional<String> key) {
    if (identity.isEmpty() || stored.map(Identity::reserved).orElse(0L) > reserved()) {
      identity = stored;
    }
    Identity next = Identity.opened(identity, wanted, options.getIncarnationBlock(), place());
    if (lost) {
      next = next.unstored(clock.getAsLong());
      lost = false;
    }
    return keep(next.keeping(key.orElse("")))
        .map(answer -> key.isEmpty() ? answer : withKey(answer));
  }

  private String place() {
    return options.getKind().equals(StorageOptions.MEMORY)
        ? "the in-memory store"
        : Path.of(options.getFile()).toAbsolutePath().normalize().toString();
  }

  /** For the peer alone, which says that it signs. */
  private JsonObject withKey(JsonObject answer) {
    String key = identity.map(Identity::signingKey).orElse("");
    return key.isEmpty() ? answer : answer.put("signingKey", key);
  }

  private long reserved() {
    return identity.map(Identity::reserved).orElse(0L);
  }

  private Future<JsonObject> keep(Identity next) {
    identity = Optional.of(next);
    return writer
        .add(next)
        .transform((stored, refused) -> Future.succeededFuture(kept(next, refused)))
        .compose(
            kept ->
                remembered(kept.name())
                    .compose(peers -> state().map(state -> answer(kept, peers, state))));
  }

  private Identity kept(Identity next, Throwable refused) {
    if (refused == null && store.problem().isEmpty()) {
      return next;
    }
    Identity instead = next.unstored(clock.getAsLong());
    identity = Optional.of(instead);
    writer.add(instead);
    return instead;
  }

  private JsonObject answer(Identity kept, List<Member> peers, List<StateEntry> state) {
    served = true;
    long incarnation = kept.reserved() - options.getIncarnationBlock();
    return new StorageOpened(kept.name(), incarnation, peers, state, problem()).toJson();
  }

  /** Serves {@link SetupAddresses#load}. */
  Future<JsonObject> loadSetup(Object body) {
    String setup = opened().setup();
    return Future.succeededFuture(
        JsonObject.of("setup", setup.isEmpty() ? new JsonObject() : JsonFormat.object(setup))
            .put("keepTags", options.isKeepTags()));
  }

  /** Serves {@link SetupAddresses#save}. */
  Future<JsonObject> saveSetup(Object body) {
    return replace(opened().withSetup(JsonFormat.text(Requests.object(body))));
  }

  /** Serves {@link SetupAddresses#rename}. The next {@link #open} writes the name. */
  Future<JsonObject> rename(Object body) {
    identity = Optional.of(opened().renamed(Requests.member(body)));
    return Future.succeededFuture(new JsonObject());
  }

  private Identity opened() {
    return identity
        .filter(known -> served)
        .orElseThrow(() -> FailureCode.NOT_STARTED.failure("no peer has opened this store"));
  }

  private Future<JsonObject> replace(Identity next) {
    if (!next.equals(opened())) {
      identity = Optional.of(next);
      writer.add(next);
    }
    return onDisk();
  }

  /** Whether a peer has started with this store. */
  boolean hasServed() {
    return served;
  }

  /** Hears {@code gossip.members}. */
  void heard(JsonObject json) {
    MemberEvent event = MemberJson.decodeEvent(json);
    writer.add(event);
    if (event.member().self()) {
      cover(event.member().incarnation());
    }
    counted();
  }

  /** Stores a user event, partition, name conflict or recovery. */
  void noted(HistoryNote note) {
    writer.add(note);
    counted();
  }

  private void counted() {
    unpruned++;
    if (unpruned > Math.max(MIN_PRUNED, options.getHistoryMaxEvents() / 4)) {
      prune();
    }
  }

  /** Hears {@code gossip.state}. */
  void stateHeard(JsonObject json) {
    writer.add(StateJson.decode(json));
  }

  /** Asks the peer who sees another group; without an answer nothing is known, and none goes on. */
  Future<Void> lookAtViews() {
    return new LocalBus(vertx)
        .request(
            new Addresses(options.getAddress()).agreement(), new JsonObject(), PEER_PATIENCE_MILLIS)
        .map(Keeper::differing)
        .otherwise(List.of())
        .onSuccess(names -> views.look(clock.getAsLong(), names).forEach(writer::add))
        .mapEmpty();
  }

  private static List<String> differing(JsonObject agreement) {
    return agreement.getJsonArray("differing").stream().map(String::valueOf).toList();
  }

  /** Serves {@code storage.state}: answers when the key is on the disk. */
  Future<JsonObject> keepState(Object body) {
    writer.add(StateJson.decode(Requests.object(body)));
    return onDisk();
  }

  /** A store that cannot be opened accepts writes too, but keeps them only in memory. */
  private Future<JsonObject> onDisk() {
    return writer
        .flush()
        .compose(
            written ->
                store.problem().isEmpty()
                    ? Future.succeededFuture(new JsonObject())
                    : Future.failedFuture(store.problem()));
  }

  /** Serves {@code history}: the list as it stood then, as far as the events still reach. */
  Future<JsonObject> history(Object body) {
    long asked = Requests.history(body);
    // Now is after all: a clock that was ahead has given some events a later time.
    long at = asked < clock.getAsLong() ? asked : Long.MAX_VALUE;
    return readings.next(
        () ->
            writer
                .flush()
                .transform((stored, refused) -> store.lastOfEach(at))
                .map(events -> () -> list(events)));
  }

  private static JsonObject list(List<MemberEvent> events) {
    if (events.isEmpty()) {
      throw FailureCode.NOT_FOUND.failure("no history is stored up to that time");
    }
    MemberEvent last = events.get(events.size() - 1);
    return MemberJson.encodeList(last.run(), last.seq(), Film.members(events));
  }

  /** Serves {@code film}, from what is stored and what still waits. */
  Future<JsonObject> film(Object body) {
    FilmRequest asked = FilmRequest.of(body);
    return afterFlush(self -> new StoredFilm(store, self, clock.getAsLong()).read(asked));
  }

  /** Serves {@link BeforeFilm#address}. */
  Future<JsonObject> period(Object body) {
    FilmRequest asked = FilmRequest.of(body);
    return afterFlush(self -> new StoredPeriod(store, self, clock.getAsLong()).read(asked));
  }

  private Future<JsonObject> afterFlush(Function<String, Future<Callable<JsonObject>>> read) {
    String self = identity.map(Identity::name).orElse("");
    return readings.next(() -> writer.flush().transform((stored, refused) -> read.apply(self)));
  }

  /** Serves {@code why}, from what is stored and what still waits. */
  Future<JsonObject> why(Object body) {
    WhyRequest request = WhyRequest.of(body);
    String self = identity.map(Identity::name).orElse("");
    return writer
        .flush()
        .transform((stored, refused) -> new StoredWhy(store, self, request).read())
        .compose(
            why ->
                why.name().equals(self) && request.at().isEmpty()
                    ? withProblems(why)
                    : Future.succeededFuture(why))
        .map(Why::toJson);
  }

  /** Of itself a peer knows more than its history tells; without its answer that must do. */
  private Future<Why> withProblems(Why why) {
    return new LocalBus(vertx)
        .request(
            new Addresses(options.getAddress()).stats(), new JsonObject(), PEER_PATIENCE_MILLIS)
        .map(why::withProblems)
        .otherwise(why);
  }

  JsonObject stats() {
    JsonObject json =
        new JsonObject().put("kind", options.getKind()).put("file", options.getFile());
    writer.stats(json);
    json.put("failed", json.getLong("failed") + store.refusals());
    return json.mergeIn(problems());
  }

  /** The fields of {@link #stats} that report a problem. Thread-safe. */
  JsonObject problems() {
    JsonObject json = new JsonObject();
    if (!setAside.isEmpty()) {
      json.put("setAside", setAside);
    }
    String fault = problem();
    String problem = fault.isEmpty() ? store.notice() : fault;
    return problem.isEmpty() ? json : json.put("problem", problem);
  }

  /** Checks the files of an idle store. Checks do not pile up behind a hanging disk. */
  void verify() {
    watch.tick();
  }

  /** Forgets events that are too old or too many. */
  Future<Void> prune() {
    unpruned = 0;
    long before = clock.getAsLong() - options.getHistoryDays() * MILLIS_PER_DAY;
    return writer
        .flush()
        .transform((stored, refused) -> store.prune(before, options.getHistoryMaxEvents()))
        .otherwise(
            refused -> {
              LOG.warn("Cannot delete old events from the store: {}", refused.getMessage());
              return null;
            });
  }

  /** Stores what still waits and lets go of the store. */
  Future<Void> stop() {
    return writer.flush().transform((stored, refused) -> store.close(clock.getAsLong()));
  }

  private void cover(long incarnation) {
    if (identity.isPresent()) {
      Identity known = identity.get();
      Identity next = known.covering(incarnation, options.getIncarnationBlock());
      if (next != known) {
        identity = Optional.of(next);
        writer.add(next);
      }
    }
  }

  /** The others; no peers at all if they cannot be read, for the peer starts all the same. */
  private Future<List<Member>> remembered(String self) {
    return store
        .peers()
        .map(peers -> peers.stream().filter(peer -> !peer.name().equals(self)).toList())
        .otherwise(
            refused -> {
              LOG.warn("Cannot read the known members from the store: {}", refused.getMessage());
              return List.of();
            });
  }

  private Future<List<StateEntry>> state() {
    return store
        .state()
        .otherwise(
            refused -> {
              LOG.warn("Cannot read the shared state from the store: {}", refused.getMessage());
              return List.of();
            });
  }

  private String problem() {
    return Stream.of(watch.problem(), store.problem(), writer.problem())
        .filter(problem -> !problem.isEmpty())
        .findFirst()
        .orElse("");
  }
}
