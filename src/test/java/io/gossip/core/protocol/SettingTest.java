package io.gossip.core.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SettingTest {
  private static final ProtocolConfig LAN = ProtocolConfig.lan();

  /** Changes one setting by one, or toggles it. The others keep the profile's values. */
  @ParameterizedTest
  @EnumSource
  void aSetValueAppearsInTheConfiguration(Setting setting) {
    long before = setting.in(LAN);
    long more = before == 0 ? 1_000 : before + 1;
    long other = setting.isSwitch() ? 1 - before : more;
    ProtocolConfig changed = Setting.change(LAN, Map.of(setting, other));
    assertEquals(other, setting.in(changed));
    for (Setting each : Setting.values()) {
      boolean follows = setting == Setting.GOSSIP_AT_ONCE && each.option().startsWith("gossip");
      if (each != setting && !follows) {
        assertEquals(each.in(LAN), each.in(changed), each + " changed with " + setting);
      }
    }
    assertEquals(Optional.of(setting), Setting.of(setting.option()));
  }

  @ParameterizedTest
  @EnumSource
  void aValueBelowTheRangeIsRejectedByName(Setting setting) {
    String message =
        assertThrows(
                IllegalArgumentException.class, () -> Setting.change(LAN, Map.of(setting, -1L)))
            .getMessage();
    assertEquals(setting.option(), message.split(" must ", -1)[0], message);
  }
}
