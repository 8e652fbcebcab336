package io.gossip;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/** Implements {@link NoRetry}: a test that has failed in this JVM fails again without running. */
public final class FirstFailure implements BeforeEachCallback, TestWatcher {
  private static final Map<String, Throwable> FAILURES = new ConcurrentHashMap<>();

  @Override
  public void beforeEach(ExtensionContext context) {
    Throwable first = FAILURES.get(context.getUniqueId());
    if (first != null) {
      throw new AssertionError("not retried after its first failure", first);
    }
  }

  @Override
  public void testFailed(ExtensionContext context, Throwable cause) {
    FAILURES.putIfAbsent(context.getUniqueId(), cause);
  }
}
