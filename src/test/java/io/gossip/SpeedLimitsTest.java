package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SpeedLimitsTest {
  @Test
  void removesOnlyWarningsAboutLoadAndTheirStackTraces() {
    String load =
        """
        [loop-0] WARN ProcessWatch - a is short of CPU time. Its threads spend most of the time
        [vertx-blocked-thread-checker] WARN BlockedThreadChecker - Thread has been blocked
        io.vertx.core.VertxException: Thread blocked
        \tat java.base/java.lang.ClassLoader.loadClass(ClassLoader.java:525)
        """;
    String other =
        """
        java.lang.IllegalStateException: closed
        \tat io.gossip.node.GossipVerticle.stop(GossipVerticle.java:1)
        [loop-0] WARN SharedDataCheck - The disk is nearly full on a
        """;
    assertThat(SpeedLimits.filter((load + other + load).lines().toList()))
        .isEqualTo(other.lines().toList());
  }
}
