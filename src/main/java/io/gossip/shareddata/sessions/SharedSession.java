package io.gossip.shareddata.sessions;

import io.gossip.member.Bytes;
import io.vertx.core.Future;
import io.vertx.core.shareddata.ClusterSerializable;
import io.vertx.ext.auth.prng.VertxContextPRNG;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.sstore.AbstractSession;
import java.io.Serializable;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One request's copy of a session, which knows how it differs from the stored one. */
final class SharedSession extends AbstractSession {
  /**
   * The last read or write of this copy.
   *
   * @param entry the map's value at that time
   * @param own the values of this copy at that time, without those merged from other requests
   */
  @SuppressWarnings("ArrayRecordComponent") // Origins are never compared.
  record Origin(String id, byte[] entry, StoredSession stored, Map<String, Bytes> own) {}

  private final LongSupplier clock;
  private volatile @Nullable Origin origin;
  private volatile long nextIssuedAt;
  private volatile String destroyedId = "";
  private Future<Void> lastSave = Future.succeededFuture();

  /** The holder of the user can be encoded only once, so a save reuses the check's encoding. */
  private volatile @Nullable Map<String, Bytes> checked;

  SharedSession(VertxContextPRNG random, LongSupplier clock, long timeout, int idLength) {
    super(random, timeout, idLength);
    this.clock = clock;
  }

  SharedSession(VertxContextPRNG random, LongSupplier clock, Origin read) {
    super(random);
    this.clock = clock;
    this.origin = read;
    setId(read.id);
    setTimeout(read.stored.timeout());
    setLastAccessed(read.stored.writtenAt());
    setVersion(read.stored.version());
    Map<String, Object> data = super.data();
    read.own.forEach((key, value) -> data.put(key, SessionValues.decode(key, value)));
  }

  /** Refuses at once what the save would refuse after the response. */
  @Override
  public Session put(String key, @Nullable Object value) {
    if (value != null && !(value instanceof Serializable || value instanceof ClusterSerializable)) {
      throw new IllegalArgumentException(
          "The value of the session's key "
              + key
              + " must be Serializable or ClusterSerializable, was a "
              + value.getClass().getName());
    }
    return super.put(key, value);
  }

  @Override
  public Map<String, Object> data() {
    checked = null;
    return super.data();
  }

  /** If the request uses the session again, that one inherits nothing. */
  @Override
  public void destroy() {
    super.destroy();
    destroyedId = id();
    origin = null;
  }

  /**
   * Also true if the values have changed, as for the cookie store of Vert.x Web: only then does
   * {@code SessionHandler} send the cookie again. {@link #oldId} is {@code null} in that case.
   */
  @Override
  public boolean isRegenerated() {
    Origin from = origin;
    if (from == null || super.isRegenerated()) {
      return super.isRegenerated();
    }
    try {
      checked = encode();
    } catch (RuntimeException reportedByTheSave) {
      return false;
    }
    return differsFrom(from);
  }

  private boolean differsFrom(Origin from) {
    Map<String, Bytes> values = checked;
    return values != null && !values.equals(from.own);
  }

  @Override
  public String value() {
    Origin from = origin;
    if (from == null || !from.id.equals(id())) {
      return new SessionCookie(id(), 1, nextIssuedAt()).value();
    }
    StoredSession stored = from.stored;
    return differsFrom(from)
        ? new SessionCookie(id(), stored.version() + 1, nextIssuedAt()).value()
        : new SessionCookie(id(), stored.version(), stored.issuedAt()).value();
  }

  /** The time in the cookie of the next version. It is stored, so that {@link #value} is stable. */
  long nextIssuedAt() {
    if (nextIssuedAt == 0) {
      nextIssuedAt = clock.getAsLong();
    }
    return nextIssuedAt;
  }

  /** Returns the encoded values for a save. */
  Map<String, Bytes> values() {
    Map<String, Bytes> values = checked;
    checked = null;
    return values == null ? encode() : values;
  }

  private Map<String, Bytes> encode() {
    Origin from = origin;
    Map<String, Bytes> values = new HashMap<>();
    if (!isEmpty()) {
      super.data()
          .forEach(
              (key, value) ->
                  values.put(
                      key,
                      SessionValues.encode(key, value, from == null ? null : from.own.get(key))));
    }
    return values;
  }

  /** Returns {@code null} if nothing is stored for this session. */
  @Nullable Origin origin() {
    return origin;
  }

  boolean wasDestroyed(String id) {
    return id.equals(destroyedId);
  }

  void saved(Origin written) {
    if (!wasDestroyed(written.id)) {
      origin = written;
      nextIssuedAt = 0;
      setVersion(written.stored.version());
    }
  }

  /** Runs the saves of this copy one after another, so that they do not conflict. */
  synchronized Future<Void> inTurn(Supplier<Future<Void>> save) {
    lastSave = lastSave.transform(_ -> save.get());
    return lastSave;
  }
}
