package io.gossip.bus.internal;

import io.gossip.isolation.JsonFormat;
import io.gossip.member.Bytes;
import io.gossip.member.StateEntry;
import io.gossip.services.singleton.Encoding;
import io.gossip.services.singleton.Marker;
import io.gossip.services.singleton.Marker.Phase;
import io.gossip.services.singleton.Move;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The JSON form of a singleton's {@link Marker}, and of a candidacy in its election. */
@NullMarked
public final class SingletonMarker implements Encoding {
  /** The encoding that all members use. */
  public static final Encoding JSON = new SingletonMarker();

  private SingletonMarker() {}

  @Override
  public Bytes candidacy() {
    return JsonFormat.bytes(TransientKeys.candidacy());
  }

  @Override
  public boolean isCandidacy(StateEntry entry) {
    return entry.value().text().stripLeading().startsWith("{");
  }

  @Override
  public Bytes encode(Marker marker) {
    return JsonFormat.bytes(toJson(marker));
  }

  @Override
  public Optional<Marker> decode(StateEntry entry) {
    return of(entry);
  }

  /** Returns the value of the state key. */
  public static JsonObject toJson(Marker marker) {
    JsonObject json =
        new JsonObject()
            .put(TransientKeys.FIELD, true)
            .put("phase", marker.phase().text())
            .put("term", marker.term())
            .put("exclusive", marker.exclusive())
            .mergeIn(OverlapJson.encode(marker.evidence()));
    Move.Reason stopped = marker.stopped();
    return stopped == null ? json : json.put("stopped", stopped.text());
  }

  /** Reads an entry. The result is empty if it is not a marker, such as an application's key. */
  public static Optional<Marker> of(StateEntry entry) {
    if (!entry.key().startsWith(Marker.PREFIX)) {
      return Optional.empty();
    }
    JsonObject json = TransientKeys.object(entry);
    if (!json.containsKey(TransientKeys.FIELD) || !(json.getValue("term") instanceof Number term)) {
      return Optional.empty();
    }
    boolean exclusive = Boolean.TRUE.equals(json.getValue("exclusive"));
    Move.Reason stopped = Move.Reason.of(json.getValue("stopped")).orElse(null);
    return Arrays.stream(Phase.values())
        .filter(phase -> phase.text().equals(json.getValue("phase")))
        .findFirst()
        .map(
            phase ->
                new Marker(phase, term.longValue(), exclusive, OverlapJson.decode(json), stopped));
  }
}
