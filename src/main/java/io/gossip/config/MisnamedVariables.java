package io.gossip.config;

import io.gossip.isolation.UserJson;
import io.gossip.member.internal.Printable;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Finds the {@code GOSSIP_*} variables that nothing reads. */
public final class MisnamedVariables {
  private static final String PREFIX = "GOSSIP_";

  /** The variables of the launcher, of other commands and of query handlers. */
  private static final Pattern OTHERS =
      Pattern.compile(
          PREFIX
              + "(CONFIG|JAR|PASSWORD|TOKEN_FILE|USER|WEB_CA|WEB_CERT|WEB_KEY|EVENT|QUERY_FROM"
              + "|QUERY_NAME|SELF_NAME)");

  /** Kubernetes sets these for every Service whose name starts with "gossip". */
  private static final Pattern SERVICE_LINK =
      Pattern.compile(".*_(SERVICE_(HOST|PORT(_\\w+)?)|PORT_\\d+_(TCP|UDP|SCTP)(_[A-Z]+)?)");

  private static final Pattern SERVICE_URL = Pattern.compile("(tcp|udp|sctp)://.*");

  private MisnamedVariables() {}

  /** Returns one warning for each unknown variable. Values are never included. */
  public static List<String> warnings(Map<String, String> environment) {
    return warnings(environment, new JsonObject());
  }

  /**
   * Returns the warnings for a program with a configuration file.
   *
   * @param file as it was written; the variables that it refers to are known
   */
  static List<String> warnings(Map<String, String> environment, JsonObject file) {
    String text = UserJson.shown(file);
    return environment.entrySet().stream()
        .filter(variable -> isUnknown(variable.getKey(), variable.getValue()))
        .map(Map.Entry::getKey)
        .filter(name -> !text.contains("${" + name + "}") && !text.contains("${" + name + ":-"))
        .sorted()
        .map(name -> "ignoring unknown environment variable " + Printable.of(name))
        .toList();
  }

  private static boolean isUnknown(String name, String value) {
    return name.regionMatches(true, 0, PREFIX, 0, PREFIX.length())
        && Arrays.stream(Variable.values()).map(Variable::variable).noneMatch(name::equals)
        && !OTHERS.matcher(name).matches()
        && !SettingText.plain(value).isEmpty()
        && !SERVICE_LINK.matcher(name).matches()
        && !(name.endsWith("_PORT") && SERVICE_URL.matcher(value).matches());
  }
}
