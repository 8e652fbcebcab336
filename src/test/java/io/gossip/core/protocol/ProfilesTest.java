package io.gossip.core.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

/** The settings that users choose: a profile by name, and single steps of failure detection. */
class ProfilesTest {
  @Test
  void aProfileIsFoundByItsName() {
    assertEquals(ProtocolConfig.lan(), ProtocolConfig.ofProfile("lan"));
    assertEquals(ProtocolConfig.wan(), ProtocolConfig.ofProfile("wan"));
    assertEquals(ProtocolConfig.local(), ProtocolConfig.ofProfile("local"));
    String message =
        assertThrows(IllegalArgumentException.class, () -> ProtocolConfig.ofProfile("LAN"))
            .getMessage();
    assertEquals("profile must be lan, wan or local, was \"LAN\"", message);
  }

  @Test
  void enablingOneDetectionStepLeavesTheOthersOff() {
    Detection none = Detection.NONE;
    long full = none.fullExchangeMillis();
    assertEquals(new Detection(true, full, false, false, false, 0), none.withDigests(true));
    assertEquals(new Detection(false, full, true, false, false, 0), none.withSelfDoubt(true));
    assertEquals(
        new Detection(false, full, false, true, false, 0), none.withAdaptiveTimeouts(true));
    assertEquals(new Detection(false, full, false, false, true, 0), none.withEvidence(true));
    assertEquals(new Detection(false, full, false, false, false, 3), none.withWatchers(3));
  }

  @Test
  void theLargestValueOfARangeIsAllowedAndOneMoreIsNot() {
    assertEquals(8, Setting.WATCHERS.checked(8));
    String message =
        assertThrows(IllegalArgumentException.class, () -> Setting.WATCHERS.checked(9))
            .getMessage();
    assertEquals("watchers must be between 0 and 8, was 9", message);
    assertEquals(1, Setting.EVIDENCE.checked(1));
    assertEquals(0, Setting.EVIDENCE.checked(0));
  }
}
