package io.gossip.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.node.GossipOptions;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DefaultNameTest {
  @Test
  void aTakenNameGetsARandomPartOnlyIfItIsThatOfThisHost() {
    Random random = new Random(1);
    assertEquals("b-vertx-7946", DefaultName.insteadOf("a-vertx-7946", "b", 7946, random));
    for (String host : List.of("a", "a".repeat(80))) {
      String name = DefaultName.insteadOf(DefaultName.of(host, 7946), host, 7946, random);
      assertTrue(name.matches("a+-[0-9a-f]{6}-vertx-7946"), name);
      assertTrue(DefaultName.matches(name));
    }
    assertFalse(DefaultName.matches("ann"));
  }

  @Test
  void startsWithTheHostAndEndsWithThePort() {
    assertEquals("web-7-vertx-7946", DefaultName.of("web-7", 7946));
  }

  @Test
  void theHostnameVariableTakesPrecedence() {
    assertEquals("web-7", DefaultName.host(Map.of("HOSTNAME", "web-7"), () -> "system"));
  }

  @Test
  void anEmptyVariableIsIgnored() {
    assertEquals("system", DefaultName.host(Map.of("HOSTNAME", ""), () -> "system"));
    assertEquals("system", DefaultName.host(Map.of("HOSTNAME", " \n"), () -> "system"));
    assertEquals("system", DefaultName.host(Map.of(), () -> "system"));
  }

  @Test
  void aHostWithoutANameAsksForTheOption() {
    IllegalStateException failure =
        assertThrows(
            IllegalStateException.class,
            () ->
                DefaultName.host(
                    Map.of(),
                    () -> {
                      throw new UnknownHostException("box: unknown");
                    }));
    assertTrue(failure.getMessage().startsWith("name must be set"), failure.getMessage());
  }

  @Test
  void anyHostNameGivesAValidMemberName() {
    for (String host : new String[] {"x".repeat(300), "\uD83D\uDE00".repeat(300), "a b\tc"}) {
      String name = DefaultName.of(host, 65_535);
      assertEquals(name, new GossipOptions().setName(name).getName());
      assertTrue(name.endsWith("-vertx-65535"), name);
    }
  }
}
