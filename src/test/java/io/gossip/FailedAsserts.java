package io.gossip;

import io.gossip.node.GossipOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedClass;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails if an {@code assert} of the main code does. Futures, MicroRaft and the code that isolates
 * failures all catch errors, so this takes them from Flight Recorder, which sees their creation.
 */
public final class FailedAsserts implements AutoCloseable {
  /** Watches each test that can reach an assert. A recording costs about 50 ms. */
  static final class Extension implements BeforeEachCallback {
    @Override
    public void beforeEach(ExtensionContext context) {
      String tests = context.getRequiredTestClass().getPackageName();
      if (!tests.matches("io\\.gossip\\.(services|shareddata|stack).*")) {
        return;
      }
      context
          .getStore(ExtensionContext.Namespace.create(FailedAsserts.class))
          .put("recording", watch(context.getDisplayName()));
    }
  }

  private final Recording recording = new Recording();
  private final String subject;

  private FailedAsserts(String subject) {
    this.subject = subject;
    recording.enable("jdk.JavaErrorThrow").withStackTrace();
    recording.start();
  }

  /** Watches all threads until it is closed. The subject, such as a seed, begins the message. */
  public static FailedAsserts watch(String subject) {
    return new FailedAsserts(subject);
  }

  @Override
  public void close() {
    for (RecordedEvent error : errors()) {
      if (!error.getClass("thrownClass").getName().equals(AssertionError.class.getName())) {
        continue;
      }
      List<RecordedFrame> frames =
          error.getStackTrace().getFrames().stream()
              .dropWhile(frame -> frame.getMethod().getType().getName().matches("(java|jdk)\\..*"))
              .toList();
      if (!frames.isEmpty() && isMain(frames.getFirst().getMethod().getType())) {
        throw new AssertionError(
            "%s: an assert has failed (%s) at %s"
                .formatted(
                    subject,
                    error.getString("message"),
                    frames.stream().limit(8).map(FailedAsserts::place).toList()));
      }
    }
  }

  private List<RecordedEvent> errors() {
    try (recording) {
      Path file = Files.createTempFile("errors", ".jfr");
      try {
        recording.stop();
        recording.dump(file);
        return RecordingFile.readAllEvents(file);
      } finally {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A copy with a planted fault has another class loader, and is expected to fail. */
  private static boolean isMain(RecordedClass type) {
    ClassLoader loader = FailedAsserts.class.getClassLoader();
    try {
      return Objects.equals(loader.getName(), type.getClassLoader().getName())
          && location(loader.loadClass(type.getName())).equals(location(GossipOptions.class));
    } catch (ClassNotFoundException generated) {
      return false;
    }
  }

  private static String location(Class<?> type) {
    return type.getProtectionDomain().getCodeSource().getLocation().toString();
  }

  private static String place(RecordedFrame frame) {
    return "%s.%s:%d"
        .formatted(
            frame.getMethod().getType().getName(),
            frame.getMethod().getName(),
            frame.getLineNumber());
  }
}
