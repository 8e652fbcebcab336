package io.gossip.bus.internal;

import org.jspecify.annotations.NullMarked;

/**
 * Where a store keeps its peer's record of how it was configured. These requests are separate from
 * {@code storage.open}, because an application's own store refuses new fields there.
 */
@NullMarked
public record SetupAddresses(String prefix) {
  /**
   * Takes no fields, and replies with the record as {@code setup}, and the option {@code keepTags}.
   */
  public String load() {
    return prefix + ".storage.setup.load";
  }

  /** Takes the {@code name} that replaces a generated one. Open the store again afterwards. */
  public String rename() {
    return prefix + ".storage.setup.rename";
  }

  /** Takes the record, and replies when it is on disk. */
  public String save() {
    return prefix + ".storage.setup.save";
  }
}
