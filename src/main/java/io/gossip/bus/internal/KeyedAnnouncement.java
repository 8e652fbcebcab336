package io.gossip.bus.internal;

import io.gossip.assembly.MemberCalls;
import io.gossip.member.StateEntry;
import io.gossip.member.internal.Printable;
import io.gossip.services.keyed.Announcement;
import io.gossip.services.keyed.RendezvousHash;
import io.gossip.services.keyed.Settings;
import io.gossip.services.keyed.Status;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The shared state entry with which a member says that it serves a keyed service. It counts only
 * while that member is live.
 *
 * @param activeKeys the member's number of instances, up to five seconds ago
 */
@NullMarked
public record KeyedAnnouncement(String service, Status status, boolean exclusive, int activeKeys) {
  /** The limit of a service's keys. */
  public static final int MAX_KEY_BYTES = Settings.MAX_KEY_BYTES;

  private static final Pattern SERVICE = Pattern.compile("[\\w.:-]{1,64}");

  /** Returns the name if it is valid for a service, and throws otherwise. */
  public static String checkService(String name) {
    if (!SERVICE.matcher(Objects.requireNonNull(name, "name must not be null")).matches()) {
      throw new IllegalArgumentException(
          "name must be 1 to 64 letters, digits or _.:-, was \"" + Printable.of(name) + "\"");
    }
    return name;
  }

  /** The state key of a service, which is also the name of its {@link MemberCalls} endpoint. */
  public static String key(String service) {
    return Announcement.PREFIX + service;
  }

  /** Returns empty for a removed entry, and for any entry that is not an announcement. */
  public static Optional<KeyedAnnouncement> of(StateEntry entry) {
    if (entry.gone() || !entry.key().startsWith(Announcement.PREFIX)) {
      return Optional.empty();
    }
    JsonObject json = TransientKeys.object(entry);
    if (json.getValue("session") instanceof String session
        && session.matches("[0-9a-f]{1,16}")
        && json.getValue("version") instanceof Number version
        && json.getValue("exclusive") instanceof Boolean exclusive
        && json.getValue("activeKeys") instanceof Integer activeKeys) {
      Status status =
          new Status(entry.peer(), Long.parseUnsignedLong(session, 16), version.longValue());
      String service = entry.key().substring(Announcement.PREFIX.length());
      return Optional.of(new KeyedAnnouncement(service, status, exclusive, activeKeys));
    }
    return Optional.empty();
  }

  /** Sorts servers by their rank for a key. The first one that is serving owns the key. */
  public static List<KeyedAnnouncement> ranked(List<KeyedAnnouncement> servers, String key) {
    long hash = RendezvousHash.of(key);
    Comparator<KeyedAnnouncement> byDraw =
        Comparator.comparingLong(
            each -> RendezvousHash.draw(hash, RendezvousHash.of(each.member())));
    return servers.stream()
        .sorted(byDraw.reversed().thenComparing(KeyedAnnouncement::member))
        .toList();
  }

  public String member() {
    return status.member();
  }

  /** Returns joining, serving or draining. */
  public String state() {
    return status.phase().name().toLowerCase(Locale.ROOT);
  }

  /** The value of the entry. */
  public JsonObject toJson() {
    return new JsonObject()
        .put("session", Long.toHexString(status.session()))
        .put("version", status.version())
        .put("state", state())
        .put("exclusive", exclusive)
        .put("activeKeys", activeKeys)
        .put(TransientKeys.FIELD, true);
  }
}
