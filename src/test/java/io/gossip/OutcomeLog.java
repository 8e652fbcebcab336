package io.gossip;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Records skipped, failed and flaky tests, and the time of each class, for the summary of {@code
 * deploy/test.sh}, in the directory that {@code test.outcomes} names. Surefire's reports are not
 * enough: they omit classes that are skipped during setup, and later stages overwrite them.
 */
public final class OutcomeLog implements TestExecutionListener {
  /** Static, because a retry may use a new launcher with new listeners. */
  private static final Map<String, String> FAILURES = new ConcurrentHashMap<>();

  private final Map<String, Long> startedAt = new ConcurrentHashMap<>();
  private Optional<Path> directory = Optional.empty();

  @Override
  public void testPlanExecutionStarted(TestPlan plan) {
    directory = plan.getConfigurationParameters().get("test.outcomes", Path::of);
  }

  @Override
  public void executionSkipped(TestIdentifier test, String reason) {
    append("skipped", test, reason);
  }

  @Override
  public void executionStarted(TestIdentifier test) {
    if (test.getSource().orElse(null) instanceof ClassSource type
        && !type.getClassName().contains("$")) {
      startedAt.put(test.getUniqueId(), System.nanoTime());
    }
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    Long start = startedAt.remove(test.getUniqueId());
    if (start != null) {
      append(
          "time", test, Long.toString(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start)));
    }
    Optional<Throwable> thrown = result.getThrowable();
    switch (result.getStatus()) {
      case ABORTED ->
          append(
              "skipped",
              test,
              thrown.map(Throwable::getMessage).orElse("").replace("Assumption failed: ", ""));
      case FAILED -> {
        String failure = invocation(test) + thrown.map(OutcomeLog::describe).orElse("");
        if (FAILURES.putIfAbsent(test.getUniqueId(), failure) == null) {
          append("failure", test, failure);
        }
      }
      case SUCCESSFUL -> {
        String failure = FAILURES.remove(test.getUniqueId());
        if (failure != null) {
          append("flaky", test, failure);
        }
      }
    }
  }

  /** The arguments of a parameterized test, which may include its seed. */
  private static String invocation(TestIdentifier test) {
    String type = test.getUniqueIdObject().getLastSegment().getType();
    return type.equals("test-template-invocation") || type.equals("dynamic-test")
        ? String.format("%.200s: ", test.getDisplayName())
        : "";
  }

  /** The project's innermost frames, then the message, which may be long enough to be cut. */
  private static String describe(Throwable failure) {
    return Arrays.stream(failure.getStackTrace())
        .filter(frame -> frame.getClassName().matches("(io\\.gossip|examples)\\..*"))
        .limit(3)
        .map(frame -> frame.getFileName() + ":" + frame.getLineNumber() + " ")
        .collect(Collectors.joining("", "", failure.toString()));
  }

  private void append(String outcome, TestIdentifier test, String detail) {
    if (directory.isEmpty()) {
      return;
    }
    String name = name(test).replace("io.gossip.", "");
    String line = String.format("%s\t%s\t%.2000s\n", outcome, name, detail.replaceAll("\\s+", " "));
    try {
      Files.writeString(
          directory.get().resolve(ProcessHandle.current().pid() + ".tsv"), line, CREATE, APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String name(TestIdentifier test) {
    TestSource source = test.getSource().orElse(null);
    if (source instanceof MethodSource method) {
      return method.getClassName() + "#" + method.getMethodName();
    }
    return source instanceof ClassSource type ? type.getClassName() : test.getDisplayName();
  }
}
