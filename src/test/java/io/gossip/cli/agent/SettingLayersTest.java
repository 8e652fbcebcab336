package io.gossip.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.config.Logged;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SettingLayersTest {
  @Test
  void theAgentWarnsOfMisreadVariables() {
    var environment = Map.of("GOSSIP_NAME", "$(POD_NAME)", "GOSSIP_TAGS", "role=web zone=a");

    assertThat(Logged.during(() -> new SettingLayers().environment(environment)))
        .contains("GOSSIP_NAME contains an unexpanded", "GOSSIP_TAGS: a space does not separate");
  }
}
