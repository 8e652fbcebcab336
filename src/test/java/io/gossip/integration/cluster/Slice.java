package io.gossip.integration.cluster;

import java.util.Arrays;
import java.util.Set;
import org.junit.Assume;
import org.junit.rules.TestRule;
import org.junit.runner.Description;
import org.junit.runners.model.Statement;

/** Limits one of Vert.x' slow suites to the named tests, unless the build asks for all of them. */
final class Slice implements TestRule {
  private static final boolean COMPLETE = Boolean.getBoolean("full") || Boolean.getBoolean("long");

  private final Set<String> always;

  Slice(String... always) {
    this.always = Set.copyOf(Arrays.asList(always));
  }

  @Override
  public Statement apply(Statement test, Description description) {
    Assume.assumeTrue(
        "needs deploy/test.sh --suite cluster",
        COMPLETE || always.contains(description.getMethodName()));
    return test;
  }
}
