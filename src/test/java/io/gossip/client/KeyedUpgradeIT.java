package io.gossip.client;

import io.gossip.NoRetry;
import io.gossip.soak.Release;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A {@link KeyedRollingUpdate} from the latest release. */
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

  @Test
  void noRequestFailsAndNoUpdateIsLost() throws Exception {
    update.run(Release.classPath(Release.LATEST));
  }
}
