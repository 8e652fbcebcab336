package io.gossip.client;

/** Why a {@link KeyedInstance} is released. */
public enum ReleaseReason {
  /** It had no request for {@code idleMillis}, or makes room for another key. */
  IDLE,

  /**
   * This member gives up the key: another server takes it over, the verticle or the member stops,
   * shared data no longer confirms an exclusive service, or a member that was cut off cannot list
   * the keys that it has loaded.
   */
  MOVED,

  /**
   * Another member has loaded the key while this one was considered failed, or may have while this
   * one was paused or in a minority. This instance's state is stale, and saving it can overwrite
   * newer data.
   */
  SUPERSEDED,

  /** It has called {@link KeyedContext#end}, or a handler or timer has exceeded its time limit. */
  ENDED
}
