package io.gossip;

import static org.junit.platform.commons.support.AnnotationSupport.findAnnotation;

import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Evaluates {@link NeedsPosix} and {@link NeedsLoopbackAddresses}. */
final class PlatformCondition implements ExecutionCondition {
  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    var test = context.getElement();
    return findAnnotation(test, NeedsPosix.class)
        .filter(needs -> !Platform.POSIX)
        .map(needs -> "needs POSIX: " + needs.value())
        .or(
            () ->
                findAnnotation(test, NeedsLoopbackAddresses.class)
                    .filter(needs -> !Platform.hasLoopbackAddresses())
                    .map(needs -> "needs more loopback addresses than 127.0.0.1"))
        .map(ConditionEvaluationResult::disabled)
        .orElse(ConditionEvaluationResult.enabled("the platform is sufficient"));
  }
}
