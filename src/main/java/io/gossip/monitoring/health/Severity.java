package io.gossip.monitoring.health;

import java.util.Locale;

/** The severity of a finding, and the overall status. Ordered from best to worst. */
public enum Severity {
  /** No findings. */
  OK,
  /** An expected state that needs no action, such as maintenance. */
  NOTICE,
  WARNING,
  CRITICAL;

  /** The form used in JSON and in metric labels. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  static Severity ofText(String text) {
    return valueOf(text.toUpperCase(Locale.ROOT));
  }
}
