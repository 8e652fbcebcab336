package io.gossip.integration.cluster;

import java.util.Arrays;
import java.util.Set;
import org.junit.Assume;
import org.junit.rules.TestRule;
import org.junit.runner.Description;
import org.junit.runners.model.Statement;

/** Limits one of Vert.x' slow suites to the named tests, unless the build asks for all of them. */
final class Slice implements TestRule {
  private final boolean complete;
  private final String command;
  private final Set<String> always;

  /** The other tests run with {@code -Plong}. */
  Slice(String... always) {
    this(false, "./mvnw verify -Plong", always);
  }

  private Slice(boolean complete, String command, String[] always) {
    this.complete = complete || Boolean.getBoolean("long");
    this.command = command;
    this.always = Set.copyOf(Arrays.asList(always));
  }

  /** The other tests also run with {@code -Dfull}. */
  static Slice unlessFull(String... always) {
    return new Slice(Boolean.getBoolean("full"), "deploy/test.sh --suite cluster", always);
  }

  @Override
  public Statement apply(Statement test, Description description) {
    Assume.assumeTrue("needs " + command, complete || always.contains(description.getMethodName()));
    return test;
  }
}
