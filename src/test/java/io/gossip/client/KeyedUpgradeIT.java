package io.gossip.client;

import io.gossip.NoRetry;
import io.gossip.soak.Release;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A {@link KeyedRollingUpdate} from each earlier release with keyed services, as the manual says.
 */
@NoRetry
@Timeout(value = 400, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class KeyedUpgradeIT {
  private KeyedRollingUpdate update;

  @BeforeEach
  void open(@TempDir Path folder) {
    update = new KeyedRollingUpdate(folder);
  }

  @AfterEach
  void close() {
    update.close();
  }

  @ParameterizedTest(name = "from {0}")
  @CsvSource({
    "57812bf8, false",
    "52ca2b59, true",
    "ebda04ad, true",
    "85e30e99, true",
    "cc3945b7, true"
  })
  void noRequestFailsAndNoUpdateIsLost(String release, boolean awaitsOwnRequests) throws Exception {
    update.run(Release.classPath(release), awaitsOwnRequests);
  }
}
