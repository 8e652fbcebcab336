package io.gossip.shareddata.replicated;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.microraft.RaftNode;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarInputStream;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;

public class EngineVersionTest {
  @TempDir private Path folder;

  private static URL jarOf(Class<?> type) {
    return type.getProtectionDomain().getCodeSource().getLocation();
  }

  /**
   * Copies MicroRaft's classes into a jar with another manifest.
   *
   * @param renamed a member that gets another name; empty for none
   */
  public static URL repackage(Path folder, String title, String version, String renamed)
      throws Exception {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.IMPLEMENTATION_TITLE, title);
    manifest.getMainAttributes().put(Attributes.Name.IMPLEMENTATION_VERSION, version);
    Path jar = Files.createTempFile(folder, "engine", ".jar");
    try (JarInputStream in = new JarInputStream(jarOf(RaftNode.class).openStream());
        JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
      for (JarEntry entry = in.getNextJarEntry(); entry != null; entry = in.getNextJarEntry()) {
        String content = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        out.putNextEntry(new JarEntry(entry.getName()));
        out.write(
            content
                .replace(renamed, "x".repeat(renamed.length()))
                .getBytes(StandardCharsets.ISO_8859_1));
      }
    }
    return jar.toUri().toURL();
  }

  private String check(String title, String version, String renamed) throws Exception {
    URL[] jars = {repackage(folder, title, version, renamed), jarOf(Logger.class)};
    try (URLClassLoader loader = new URLClassLoader(jars, ClassLoader.getPlatformClassLoader())) {
      return EngineVersion.check(loader);
    }
  }

  @Test
  void theManifestOfMicroRaftDecides() throws Exception {
    assertNull(EngineVersion.remedy());
    assertEquals(
        "the class path has MicroRaft 0.10, but only 0.9 is supported. Use io.microraft:microraft:0.9",
        check("microraft", "0.10", ""));
  }

  @Test
  void inAShadedJarTheClassesDecide() throws Exception {
    assertNull(check("shop", "3.1", ""));
    assertEquals(
        "the class path has an unidentified MicroRaft version, but only 0.9 is supported. Use io.microraft:microraft:0.9",
        check("shop", "0.9", "matchIndex"));
  }
}
