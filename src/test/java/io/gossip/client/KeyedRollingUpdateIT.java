package io.gossip.client;

import io.gossip.ChildJvm;
import io.gossip.NoRetry;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A {@link KeyedRollingUpdate} within this build. */
@NoRetry
@Timeout(value = 400, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class KeyedRollingUpdateIT {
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
    update.run(ChildJvm.classPath());
  }
}
