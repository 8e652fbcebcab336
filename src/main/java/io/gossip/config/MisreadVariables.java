package io.gossip.config;

import java.util.Arrays;
import java.util.Map;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of variables whose content is valid, but probably not what was meant. The warnings never
 * include the content.
 */
public final class MisreadVariables {
  private static final Logger LOG = LoggerFactory.getLogger(MisreadVariables.class);

  private static final Pattern NEXT_TAG = Pattern.compile("\\S\\s+[\\w./-]+=");

  private MisreadVariables() {}

  /** Checks the {@code GOSSIP_*} variables. */
  public static void warn(Map<String, String> environment) {
    for (Variable variable : Variable.values()) {
      // A shell expands the commands each time it runs them.
      if (variable != Variable.ON_QUERY) {
        warnOfPlaceholder(variable.variable(), environment);
      }
    }
    String tags = Variable.TAGS.variable();
    warnOfJoinedTags(tags, SettingText.plain(environment.getOrDefault(tags, "")));
  }

  /** Kubernetes, for example, leaves a reference to an undefined variable as it is. */
  static void warnOfPlaceholder(String variable, Map<String, String> environment) {
    if (Placeholders.occurIn(environment.getOrDefault(variable, ""))) {
      LOG.warn(
          "The environment variable {} contains an unexpanded placeholder such as $(NAME), which is"
              + " read literally; correct it where the variable is set",
          variable);
    }
  }

  /** Spaces separate seeds, but not tags. */
  static void warnOfJoinedTags(String source, String text) {
    if (!text.startsWith("{")
        && Arrays.stream(text.split(",", -1)).anyMatch(MisreadVariables::containsAnotherTag)) {
      LOG.warn(
          "{}: a space does not separate tags, so a KEY=VALUE has become part of the previous value;"
              + " separate tags with commas, or quote that value",
          source);
    }
  }

  private static boolean containsAnotherTag(String entry) {
    String tag = SettingText.plain(entry);
    int equals = tag.indexOf('=');
    String value = tag.substring(equals + 1).strip();
    boolean quoted = !SettingText.plain(value).equals(value);
    return equals >= 0 && !quoted && NEXT_TAG.matcher(tag).find(equals);
  }
}
