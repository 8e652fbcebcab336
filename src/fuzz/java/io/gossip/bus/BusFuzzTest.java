package io.gossip.bus;

import com.code_intelligence.jazzer.junit.FuzzTest;

/** Fuzzes the JSON readers with Jazzer. Each input must be either parsed or rejected cleanly. */
class BusFuzzTest {
  @FuzzTest
  void json(byte[] text) {
    HostileJson.check(text);
  }
}
