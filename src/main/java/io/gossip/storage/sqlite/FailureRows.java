package io.gossip.storage.sqlite;

import org.jspecify.annotations.NullMarked;

/** The queries that find failures among any number of other events. */
@NullMarked
final class FailureRows {
  /** Takes the start and the end of the period, and the limit. */
  static final String OF_PERIOD = select("at > ?1");

  /** Takes the member's name, the end of the period, and the limit. */
  static final String OF_MEMBER = select("name = ?1");

  /**
   * The time of the last deleted event, or 0. A store of 0.4.0 or earlier has deleted events
   * without a baseline, which shows only in the number of its first one.
   */
  static final String START =
      """
      select coalesce(
        (select min(max(at), coalesce((select min(at) from events), max(at))) from baseline),
        (select at from events where id = (select min(id) from events) and seq > 1),
        0) as at
      """;

  private FailureRows() {}

  /** Selects the same events as {@link io.gossip.bus.internal.FailureEvents#select}. */
  private static String select(String condition) {
    return """
        with found as (
          select id, name, at from events
          where %s and at <= ?2 and (type = 'member-failed' or (type = 'member-join' and self))
          order by at desc, id desc limit ?3)
        select * from events where id in (
          select id from found
          union select (
            select case when type in ('member-suspect', 'member-leave') and %<s then id end
            from events where name = found.name and at <= found.at and id < found.id
            order by at desc, id desc limit 1) from found
          union select (
            select id from events
            where name = found.name and at between found.at and ?2 and id > found.id
              and type <> 'member-update'
            order by at, id limit 1) from found)
        order by id
        """
        .formatted(condition);
  }
}
