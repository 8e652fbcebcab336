package io.gossip.bus.internal;

import io.gossip.isolation.JsonFormat;
import io.gossip.isolation.UserJson;
import io.gossip.member.Bytes;
import io.gossip.member.StateEntry;
import io.gossip.services.singleton.Election;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * Recognizes the state keys that describe running code. A peer deletes its own when it starts from
 * a store and when it leaves; code that still runs writes them again.
 */
@NullMarked
public final class TransientKeys {
  /**
   * The field that marks a JSON object as transient. Its value is {@code true}, or an array of
   * further keys that are deleted with this one.
   */
  public static final String FIELD = "gossip.transient";

  /**
   * The field that names the run that wrote a value. Other members hear of a restart before they
   * hear of the deletions, and recognize the keys of the previous run by this field.
   */
  private static final String RUN = "gossip.run";

  private TransientKeys() {}

  /** Marks a JSON object as transient, and as written by a run. */
  public static Bytes mark(Bytes object, String run) {
    JsonObject json = (JsonObject) Objects.requireNonNull(UserJson.exactValue(object));
    return UserJson.bytes(json.put(FIELD, true).put(RUN, run));
  }

  /** Returns the run that an entry was {@linkplain #mark marked} with. */
  public static Optional<String> run(StateEntry entry) {
    JsonObject value = object(entry);
    return Boolean.TRUE.equals(value.getValue(FIELD)) && value.getValue(RUN) instanceof String run
        ? Optional.of(run)
        : Optional.empty();
  }

  /** Returns an entry's value without its {@linkplain #run run}. The key stays transient. */
  public static Bytes withoutRun(StateEntry entry) {
    if (run(entry).isEmpty()) {
      return entry.value();
    }
    JsonObject json = (JsonObject) Objects.requireNonNull(UserJson.exactValue(entry.value()));
    json.remove(RUN);
    return UserJson.bytes(json);
  }

  /** The value of a candidacy. It lacks {@link #FIELD}, as do those that 0.3.0 has stored. */
  public static JsonObject candidacy() {
    return new JsonObject().put("stands", true);
  }

  /** Whether an entry is a transient key that the application has written itself. */
  public static boolean ofApplication(StateEntry entry) {
    return !StateEntry.ofCluster(entry.key())
        && !entry.key().startsWith(StateEntry.RESERVED)
        && Boolean.TRUE.equals(object(entry).getValue(FIELD))
        && !ofService(entry);
  }

  /** Whether an entry belongs to a leader election, a singleton or a keyed service. */
  public static boolean ofService(StateEntry entry) {
    return entry.key().startsWith(Election.PREFIX)
        || SingletonMarker.of(entry).isPresent()
        || KeyedAnnouncement.of(entry).isPresent();
  }

  /** Returns the transient keys of a member. */
  public static Set<String> of(String member, List<StateEntry> entries) {
    Set<String> keys = new TreeSet<>();
    for (StateEntry entry : entries) {
      if (entry.peer().equals(member) && !StateEntry.ofCluster(entry.key())) {
        JsonObject value = object(entry);
        if (value.getValue(FIELD) instanceof JsonArray further) {
          keys.add(entry.key());
          further.forEach(key -> keys.add(String.valueOf(key)));
        } else if (Boolean.TRUE.equals(value.getValue(FIELD))
            || (entry.key().startsWith(Election.PREFIX) && value.equals(candidacy()))) {
          keys.add(entry.key());
        }
      }
    }
    keys.removeIf(key -> key.startsWith(StateEntry.RESERVED) || StateEntry.ofCluster(key));
    return keys;
  }

  /** Returns an entry's value, or an empty object if the value is not a JSON object. */
  static JsonObject object(StateEntry entry) {
    try {
      return JsonFormat.value(entry.value().text()) instanceof JsonObject json
          ? json
          : new JsonObject();
    } catch (DecodeException notJson) {
      return new JsonObject();
    }
  }
}
