package io.gossip.services.calls;

import java.util.Locale;

/** The kinds of calls that can fail independently of each other. */
public enum CallKind {
  READ,
  WRITE,
  LOCK,
  /** Its subject is the member that is probed. */
  BUS_PROBE,
  /** A direct request on its sender. Its subject is the name of the request. */
  REQUEST,
  /** The handler of a direct request or query. */
  REQUEST_HANDLER,
  /** A keyed request on its sender. The subject of each keyed kind is the service. */
  KEYED_REQUEST,
  KEYED_HANDLER,
  KEYED_LOAD,
  KEYED_RELEASE,
  KEYED_TIMER,
  /** Its subject is the name of the singleton. */
  SINGLETON_START;

  /** The form used in messages and metric labels. */
  public String text() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
