package io.gossip.stack;

import io.gossip.stack.Browser.Page;
import io.gossip.stack.Setup.Backend;
import java.util.Random;

/** Several browsers repeat one page on three members, in circumstances that are otherwise rare. */
enum SessionScenario {
  OVERLAPPING_CHANGES(Rule.CHANGE_SEEN_AFTER_OVERLAP, Page.CHANGES_OF_DIFFERENT_KEYS),
  CLOCKS_DIFFER(Rule.CHANGE_SEEN, Page.LOGIN),
  OTHER_DATA_FILLS_THE_MAPS(Rule.LOGIN_WITH_FULL_MAPS, Page.LOGIN),
  STRANGERS_SEND_NO_COOKIE(Rule.SESSION_KEPT, Page.LOGIN);

  private static final int BROWSERS = 10;

  /** The strangers' sessions take five times {@code maxDataBytes} in all. */
  private static final int STRANGERS = 1_000;

  final Rule rule;
  private final Page page;

  SessionScenario(Rule rule, Page page) {
    this.rule = rule;
    this.page = page;
  }

  StackRun play(long seed) {
    Platform platform = new Platform(Platform.Udp.WORKS, false, this == CLOCKS_DIFFER);
    return StackRun.of(seed, Setup.of(Backend.DISK, 3), platform, this::browse).play();
  }

  private void browse(Accidents accidents) {
    Cluster cluster = accidents.cluster();
    for (int i = 0; i < BROWSERS; i++) {
      new Browser(cluster, new Random(cluster.random.nextLong()), true).only(page).browse();
    }
    cluster.time.run(20_000);
    if (this == OTHER_DATA_FILLS_THE_MAPS) {
      new DataAccidents(accidents).fillMaps(cluster.machines.getFirst(), 30_000);
      cluster.time.run(30_000);
    }
    if (this == STRANGERS_SEND_NO_COOKIE) {
      Browser stranger = new Browser(cluster, new Random(cluster.random.nextLong()), true);
      for (int i = 0; i < STRANGERS; i++) {
        stranger.visitWithoutJar(5 * DataAccidents.MAX_DATA_BYTES / STRANGERS);
        cluster.time.run(20);
      }
    }
  }
}
