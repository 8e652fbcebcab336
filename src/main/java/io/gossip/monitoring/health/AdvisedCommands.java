package io.gossip.monitoring.health;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Completes the commands in the advice, so that they can be run as they are written. */
@NullMarked
public final class AdvisedCommands {
  /** Advice puts commands in single quotes. The excluded ones do not address this member. */
  private static final Pattern FOR_THIS_MEMBER =
      Pattern.compile("'(gossip (?!agent|doctor)(?![^']*--web )[^']+)'");

  private AdvisedCommands() {}

  /** Adds the option {@code --web} with the address of this member's HTTP API. */
  public static Health addressedTo(String web, Health health) {
    String completed = "'$1 --web " + Matcher.quoteReplacement(web) + "'";
    return new Health(
        health.status(),
        health.headline(),
        health.alive(),
        health.expected(),
        health.findings().stream()
            .map(
                each ->
                    each.withAdvice(FOR_THIS_MEMBER.matcher(each.advice()).replaceAll(completed)))
            .toList());
  }
}
