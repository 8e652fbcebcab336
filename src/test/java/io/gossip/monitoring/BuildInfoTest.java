package io.gossip.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Properties;
import org.junit.jupiter.api.Test;

class BuildInfoTest {
  @Test
  void appendsTheCommitIfItIsKnown() {
    Properties build = new Properties();
    assertEquals("unreleased", BuildInfo.version(build));
    build.setProperty("version", "0.1.0-SNAPSHOT");
    build.setProperty("commit", "");
    assertEquals("0.1.0-SNAPSHOT", BuildInfo.version(build));
    build.setProperty("commit", "12e4567890-dirty");
    assertEquals("0.1.0-SNAPSHOT+12e4567890-dirty", BuildInfo.version(build));
  }
}
