package io.gossip.node.runtime;

import io.gossip.bus.FailureCode;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.StorageOpened;
import io.gossip.isolation.Workers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the store, if there is one, what this peer knows from an earlier run. */
final class Store implements SavedStateLoader {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.node.GossipVerticle");

  /**
   * A store that is there is waited for: it may have handed out an incarnation already, and a peer
   * that began without it would use an older one again. Beyond this it is broken.
   */
  private static final long TIMEOUT_MILLIS = 600_000;

  private static final long SAID_EVERY_MILLIS = 10_000;
  private static final int UNSTORED_RANGE = 1 << 19;

  private final Vertx vertx;
  private final LocalBus bus;
  private final Addresses addresses;
  private final boolean signs;

  /**
   * A store that may not be there.
   *
   * @param signs whether it shall keep a key pair for this peer
   */
  Store(Vertx vertx, LocalBus bus, Addresses addresses, boolean signs) {
    this.signs = signs;
    this.vertx = vertx;
    this.bus = bus;
    this.addresses = addresses;
  }

  /**
   * Fails if the store holds another peer, does not understand the request or never answers;
   * without a store, or with a broken one, the peer starts all the same.
   */
  @Override
  public Future<Optional<Remembered>> open(Optional<String> name) {
    return open(name, "")
        .compose(
            opened ->
                signs && opened.signingKey().isEmpty() && opened.problem().isEmpty()
                    ? Workers.COMPUTE
                        .run(vertx, SigningKey::generate)
                        .compose(key -> open(Optional.of(opened.name()), key))
                    : Future.succeededFuture(opened))
        .map(opened -> Optional.of(remembered(opened)))
        .recover(problem -> without(problem, name));
  }

  /**
   * Asks the store.
   *
   * @param key to be kept if it has none; empty for none
   */
  private Future<StorageOpened> open(Optional<String> name, String key) {
    JsonObject request = new JsonObject();
    name.ifPresent(wanted -> request.put("name", wanted));
    if (signs) {
      request.put("signingKey", key);
    }
    long waiting =
        vertx.setPeriodic(
            SAID_EVERY_MILLIS,
            still ->
                LOG.warn("Waiting for the store: no reply from {} yet", addresses.storageOpen()));
    return bus.request(addresses.storageOpen(), request, TIMEOUT_MILLIS)
        .onComplete(answered -> vertx.cancelTimer(waiting))
        .map(StorageOpened::ofJson);
  }

  /** Whether a request has failed because no store serves it. */
  static boolean absent(Throwable failure) {
    return failure instanceof ReplyException reply
        && reply.failureCode() == FailureCode.NOT_STARTED.code();
  }

  private static Remembered remembered(StorageOpened opened) {
    if (!opened.problem().isEmpty()) {
      LOG.debug("Storage problem: {}", opened.problem()); // The store has logged it.
    }
    return new Remembered(
        opened.name(), opened.incarnation(), opened.peers(), opened.state(), opened.signingKey());
  }

  private static Future<Optional<Remembered>> without(Throwable problem, Optional<String> name) {
    if (problem instanceof ReplyException failure) {
      int code = failure.failureCode();
      if (code == FailureCode.BAD_REQUEST.code() && name.isEmpty()) {
        return Future.succeededFuture(Optional.empty()); // it holds no name yet
      }
      if (code == FailureCode.CONFLICT.code()
          || code == FailureCode.BAD_REQUEST.code()
          || code == FailureCode.NO_ANSWER.code()) {
        return Future.failedFuture(problem);
      }
      if (code == FailureCode.NOT_STARTED.code()) {
        LOG.debug("No store is deployed; starting without saved state");
        return Future.succeededFuture(Optional.of(Remembered.NOTHING));
      }
    }
    LOG.warn("Cannot open the store; starting without saved state: {}", problem.getMessage());
    return Future.succeededFuture(
        Optional.of(new Remembered("", unstored(System.currentTimeMillis()), List.of())));
  }

  /**
   * An incarnation that no earlier run can have had, from the second of the start: others refuse a
   * member that rises by more than 2^20 at once.
   */
  private static long unstored(long nowMillis) {
    return 1 + Math.floorMod(nowMillis / 1000, UNSTORED_RANGE);
  }
}
