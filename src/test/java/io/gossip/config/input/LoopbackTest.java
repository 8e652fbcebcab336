package io.gossip.config.input;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoopbackTest {
  @ParameterizedTest
  @ValueSource(strings = {"localhost", "LocalHost", "127.0.0.1", "127.9.9.9", "::1", "[::1]"})
  void recognizesLoopbackHosts(String host) {
    assertTrue(Loopback.is(host));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "[", "]", "[]", "[::1", "10.0.0.1", "localhost.example", "127.1"})
  void rejectsOtherHosts(String host) {
    assertFalse(Loopback.is(host));
  }

  @Test
  void rejectsAMissingHost() {
    assertFalse(Loopback.is(null));
  }
}
