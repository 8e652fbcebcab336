package io.gossip.shareddata.replicated;

import java.io.IOException;
import java.lang.reflect.Member;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Checks the optional MicroRaft dependency. The Raft layer adapts the internals of one version, and
 * could lose data with any other.
 */
public final class EngineVersion {
  public static final String SUPPORTED = "0.9";

  private static final String ARTIFACT = "io.microraft:microraft";

  /** Their member names identify the version in a jar that has lost MicroRaft's manifest. */
  private static final List<String> INTERNALS =
      List.of(
          "io.microraft.impl.RaftNodeImpl",
          "io.microraft.impl.log.RaftLog",
          "io.microraft.impl.state.FollowerState",
          "io.microraft.impl.state.RaftState",
          "io.microraft.persistence.RaftStore");

  private static final long SUPPORTED_FINGERPRINT = 0xa3a14f4cL;

  private static final @Nullable String REMEDY = check(EngineVersion.class.getClassLoader());

  private EngineVersion() {}

  /** What the application must do before Raft can run; {@code null} if it can. */
  public static @Nullable String remedy() {
    return REMEDY;
  }

  /** Throws if Raft cannot run, with a message for the operator. */
  public static void require() throws IOException {
    if (REMEDY != null) {
      throw new IOException(REMEDY);
    }
  }

  static @Nullable String check(ClassLoader loader) {
    Module library = EngineVersion.class.getModule();
    Package engine;
    try {
      Class<?> node = Class.forName("io.microraft.RaftNode", false, loader);
      library.addReads(node.getModule()); // It may be on the class path.
      engine = node.getPackage();
    } catch (ClassNotFoundException e) {
      String dependency = "add the dependency " + ARTIFACT + ":" + SUPPORTED;
      return library.isNamed()
          ? dependency
              + " and resolve its module (\"requires microraft\" or --add-modules microraft)"
          : dependency;
    } catch (LinkageError e) {
      return replace("a MicroRaft version that cannot be loaded (" + e + ")");
    }
    // In a shaded jar, the manifest is the application's.
    String version = engine.getImplementationVersion();
    if (version != null && "microraft".equals(engine.getImplementationTitle())) {
      return version.equals(SUPPORTED) ? null : replace("MicroRaft " + version);
    }
    return fingerprint(loader) == SUPPORTED_FINGERPRINT
        ? null
        : replace("an unidentified MicroRaft version");
  }

  private static String replace(String found) {
    return "the class path has %s, but only %s is supported. Use %s:%s"
        .formatted(found, SUPPORTED, ARTIFACT, SUPPORTED);
  }

  /** Unlike a checksum of the class files, it survives relocation and instrumentation. */
  static long fingerprint(ClassLoader loader) {
    CRC32C checksum = new CRC32C();
    try {
      for (String name : INTERNALS) {
        Class<?> type = Class.forName(name, false, loader);
        Stream.<Member>concat(
                Stream.of(type.getDeclaredFields()), Stream.of(type.getDeclaredMethods()))
            .filter(member -> !member.isSynthetic() && !member.getName().contains("$"))
            .map(Member::getName)
            .sorted()
            .forEach(member -> checksum.update(member.getBytes(StandardCharsets.UTF_8)));
      }
      return checksum.getValue();
    } catch (ClassNotFoundException | LinkageError e) {
      return -1;
    }
  }
}
