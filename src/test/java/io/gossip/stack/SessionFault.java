package io.gossip.stack;

import io.gossip.stack.Browser.Page;
import io.gossip.stack.Setup.Backend;
import java.util.Arrays;
import java.util.Random;

/**
 * The known faults of the present session design, each with a scenario that shows it. Their rules
 * are checked and counted, but do not fail a run. {@link SessionFaultTest} fails once a fault is
 * fixed; delete its constant then, so that its rule counts like any other.
 */
enum SessionFault {
  /** Another request's write has the version that the cookie announces. */
  OVERLAPPING_CHANGES(Rule.CHANGE_SEEN_AFTER_OVERLAP, Page.CHANGES_OF_DIFFERENT_KEYS, Trouble.NONE),
  /** The time in the cookie makes the write look finished. */
  CLOCKS_DIFFER(Rule.CHANGE_SEEN_WITH_WRONG_CLOCKS, Page.LOGIN, Trouble.WRONG_CLOCKS),
  /** Its response sets the old ID again. */
  SLOW_CHANGE_ENDS_AFTER_A_LOGIN(Rule.LOGIN_HOLDS, Page.LOGIN_DURING_A_SLOW_REQUEST, Trouble.NONE),
  /** The version travels in the cookie with the ID. */
  ANY_CHANGE(Rule.COOKIE_ONLY_FOR_NEW_ID, Page.CHANGE, Trouble.NONE),
  /** Sessions have no reserve. */
  OTHER_DATA_FILLS_THE_MAPS(Rule.LOGIN_WITH_FULL_MAPS, Page.LOGIN, Trouble.FULL_MAPS),
  /** The old session is deleted before the new one is stored. */
  LOGIN_IS_REFUSED(Rule.REFUSED_LOGIN_KEEPS_SESSION, Page.LOGIN, Trouble.FULL_MAPS),
  /** The cookie announces a write that never happens. */
  REQUEST_FOLLOWS_A_REFUSAL(Rule.NO_WAIT_AFTER_REFUSAL, Page.LOGIN, Trouble.FULL_MAPS),
  /** The store trusts the version and the time in any cookie. */
  STRANGER_MAKES_UP_A_COOKIE(Rule.NO_WAIT_FOR_MADE_UP_COOKIE, Page.MADE_UP_COOKIE, Trouble.NONE);

  private enum Trouble {
    NONE,
    WRONG_CLOCKS,
    FULL_MAPS
  }

  private static final int BROWSERS = 10;

  final Rule rule;
  private final Page page;
  private final Trouble trouble;

  SessionFault(Rule rule, Page page, Trouble trouble) {
    this.rule = rule;
    this.page = page;
    this.trouble = trouble;
  }

  static boolean breaks(Rule rule) {
    return Arrays.stream(values()).anyMatch(fault -> fault.rule == rule);
  }

  /** Several browsers repeat one page on three members. */
  StackRun play(long seed) {
    Platform platform = new Platform(Platform.Udp.WORKS, false, trouble == Trouble.WRONG_CLOCKS);
    return StackRun.of(seed, Setup.of(Backend.DISK, 3), platform, this::browse).play();
  }

  private void browse(Accidents accidents) {
    Cluster cluster = accidents.cluster();
    for (int i = 0; i < BROWSERS; i++) {
      new Browser(cluster, new Random(cluster.random.nextLong()), true).only(page).browse();
    }
    cluster.time.run(20_000);
    if (trouble == Trouble.FULL_MAPS) {
      new DataAccidents(accidents).fillMaps(cluster.machines.getFirst(), 30_000);
      cluster.time.run(30_000);
    }
  }
}
