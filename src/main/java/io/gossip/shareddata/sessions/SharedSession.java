package io.gossip.shareddata.sessions;

import io.gossip.member.Bytes;
import io.vertx.core.Future;
import io.vertx.ext.auth.prng.VertxContextPRNG;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.sstore.AbstractSession;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One request's copy of a session, which knows how it differs from the stored one. */
final class SharedSession extends AbstractSession {
  private final SessionHost host;

  /** The strings that were read, which need no encoding while their keys still have them. */
  private final Map<String, String> readTexts = new HashMap<>();

  private volatile @Nullable SessionOrigin origin;
  private volatile @Nullable SessionCookie cookie;

  /** Whether the browser has another ID for this session, whose regeneration has failed. */
  private final boolean restored;

  private volatile boolean saving;
  private volatile String destroyedId = "";
  private @Nullable String destroyedKey;
  private Future<Void> lastSave = Future.succeededFuture();
  private Future<Void> lastChange = lastSave;

  SharedSession(VertxContextPRNG random, SessionHost host, long timeout, int idLength) {
    super(random, timeout, idLength);
    this.host = host;
    this.restored = false;
  }

  SharedSession(VertxContextPRNG random, SessionHost host, SessionOrigin read, boolean restored) {
    super(random);
    this.host = host;
    this.origin = read;
    this.cookie = new SessionCookie(read.id(), 1, read.seen().issuedAt());
    this.restored = restored;
    setId(read.id());
    setTimeout(read.seen().timeout());
    setLastAccessed(Math.abs(read.seen().writtenAt()));
    setVersion(read.seen().version());
    Map<String, Object> data = data();
    read.values()
        .forEach(
            (key, encoded) -> {
              Object value = SessionValues.decode(key, encoded);
              data.put(key, value);
              if (value instanceof String text) {
                readTexts.put(key, text);
              }
            });
  }

  @Override
  public Session put(String key, @Nullable Object value) {
    return super.put(key, checked(key, value));
  }

  @Override
  public Session putIfAbsent(String key, @Nullable Object value) {
    return super.putIfAbsent(key, checked(key, value));
  }

  @Override
  public Session computeIfAbsent(String key, Function<String, Object> value) {
    return super.computeIfAbsent(key, value.andThen(computed -> checked(key, computed)));
  }

  /** Refuses at once what the save would refuse after the response. */
  private @Nullable Object checked(String key, @Nullable Object value) {
    if (value != null) {
      SessionValues.check(key, value, host.maxValueBytes());
    }
    return value;
  }

  /** If the request uses the session again, that one inherits nothing. */
  @Override
  public synchronized void destroy() {
    super.destroy();
    destroyedId = id();
    SessionOrigin stored = origin;
    if (stored != null) {
      destroyedKey = stored.key();
    }
    origin = null;
  }

  @Override
  public Session regenerateId() {
    saving = false;
    return super.regenerateId();
  }

  /** Only then does {@code SessionHandler} send the cookie. */
  @Override
  public boolean isRegenerated() {
    return restored || super.isRegenerated();
  }

  /** {@code SessionHandler} calls this when it begins a save. */
  @Override
  public void setAccessed() {
    super.setAccessed();
    saving = true;
  }

  /**
   * Returns {@code null} during a save. {@code SessionHandler} would delete the old entry before it
   * is known that the new one can be stored, and begin the save only after the response.
   */
  @Override
  public @Nullable String oldId() {
    return saving && !isDestroyed() ? null : super.oldId();
  }

  @Override
  public String value() {
    return cookie().value();
  }

  SessionCookie cookie() {
    SessionCookie current = cookie;
    if (current == null || !current.id().equals(id())) {
      current = SessionCookie.issue(id(), host.data().now(), host.tag());
      cookie = current;
    }
    return current;
  }

  /** Encodes the values. Call it only for a save: it detaches the user from the request. */
  Map<String, Bytes> values() {
    SessionOrigin from = origin;
    Map<String, Bytes> stored = from == null ? Map.of() : from.values();
    Map<String, Bytes> values = new HashMap<>();
    if (!isEmpty()) {
      data()
          .forEach(
              (key, value) -> {
                Bytes before = stored.get(key);
                if (!value.equals(readTexts.get(key))) {
                  readTexts.remove(key);
                }
                boolean unchanged = before != null && readTexts.containsKey(key);
                values.put(key, unchanged ? before : SessionValues.encode(key, value, before));
              });
    }
    return values;
  }

  /** Returns {@code null} if nothing is stored for this session. */
  @Nullable SessionOrigin origin() {
    return origin;
  }

  boolean wasDestroyed(String id) {
    return id.equals(destroyedId);
  }

  /** Returns the key of the entry that {@link #destroy} has ended, once. */
  synchronized @Nullable String takeDestroyedKey() {
    String key = destroyedKey;
    destroyedKey = null;
    return key;
  }

  synchronized void saved(SessionOrigin written) {
    if (wasDestroyed(written.id())) {
      destroyedKey = written.key();
    } else {
      origin = written;
      setVersion(written.seen().version());
    }
  }

  /** Runs the saves of this copy one after another, so that they do not conflict. */
  synchronized Future<Void> inTurn(boolean changes, Supplier<Future<Void>> save) {
    lastSave = lastSave.transform(_ -> save.get());
    lastChange = changes ? lastSave : lastChange;
    return lastSave;
  }

  /** Whether a save that changes the session has begun, and not ended. */
  synchronized boolean hasPendingChange() {
    return !lastChange.isComplete();
  }
}
