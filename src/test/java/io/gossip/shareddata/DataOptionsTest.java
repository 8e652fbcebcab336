package io.gossip.shareddata;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gossip.integration.cluster.GossipClusterOptions;
import org.junit.jupiter.api.Test;

class DataOptionsTest {
  @Test
  void aClientHasNoDataDirectory() {
    GossipClusterOptions options = new GossipClusterOptions().setClient(true).setDataDirectory("d");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> DataOptions.settings(options))
        .withMessage("client must be false if dataDirectory is set, was true");
  }
}
