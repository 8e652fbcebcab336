package io.gossip.config;

import io.gossip.bus.DidYouMean;
import io.gossip.bus.OptionRule;
import io.gossip.isolation.UserJson;
import io.gossip.member.Printable;
import io.gossip.node.GossipOptions;
import io.gossip.storage.StorageOptions;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds environment variables that resemble a {@code GOSSIP_} variable but have no effect. */
public final class MisnamedVariables {
  private static final String PREFIX = "GOSSIP_";

  /** Includes the variables of the launcher, of other commands and of query handlers. */
  private static final Set<String> KNOWN =
      Stream.concat(
              Arrays.stream(Variable.values()).map(Variable::name),
              words(
                  "CONFIG JAR PASSWORD TOKEN_FILE USER WEB_CA WEB_CERT WEB_KEY EVENT"
                      + " QUERY_FROM QUERY_NAME SELF_NAME"))
          .collect(Collectors.toUnmodifiableSet());

  /** Names that the options, Serf or Consul use for the same setting. */
  private static final Map<String, String> SYNONYMS =
      Map.of(
          "JOIN", "SEEDS PEERS MEMBERS RETRY_JOIN START_JOIN",
          "ENCRYPT", "KEY SECRET SECRET_KEY CLUSTER_KEY",
          "KEYRING", "KEYS KEY_FILE ENCRYPT_FILE ENCRYPT_KEY_FILE",
          "BIND", "HOST PORT ADDR LISTEN LISTEN_ADDR",
          "NAME", "NODE NODE_NAME HOSTNAME",
          "DB", "DATABASE DATA_DIR DB_FILE DB_PATH",
          "WEB", "HTTP HTTP_ADDR HTTP_PORT WEB_ADDR WEB_HOST WEB_PORT",
          "WEB_USERS", "USERS USERS_FILE",
          "PASSWORD", "WEB_PASSWORD");

  /** Kubernetes sets these for every Service whose name starts with "gossip". */
  private static final Pattern SERVICE_LINK =
      Pattern.compile(".*_(SERVICE_(HOST|PORT(_\\w+)?)|PORT_\\d+_(TCP|UDP|SCTP)(_[A-Z]+)?)");

  private static final Pattern SERVICE_URL = Pattern.compile("(tcp|udp|sctp)://.*");

  private MisnamedVariables() {}

  /** Returns one warning for each misnamed variable. Values are never included. */
  public static List<String> warnings(Map<String, String> environment) {
    return warnings(environment, new JsonObject(), List.of());
  }

  /**
   * Returns the warnings for a program with a configuration file.
   *
   * @param file as it was written; the variables that it refers to have an effect
   * @param fileOnly the fields of the file that have no variable
   */
  public static List<String> warnings(
      Map<String, String> environment, JsonObject file, Collection<String> fileOnly) {
    String text = UserJson.shown(file);
    List<String> warnings = new ArrayList<>();
    new TreeMap<>(environment)
        .forEach(
            (name, value) -> {
              if (isCandidate(name, value)
                  && !text.contains("${" + name + "}")
                  && !text.contains("${" + name + ":-")) {
                String rest = name.substring(PREFIX.length()).toUpperCase(Locale.ROOT);
                inFile(rest, fileOnly)
                    .map(
                        field ->
                            "set \"%s\" to ${%s} in the configuration file".formatted(field, name))
                    .or(() -> remedy(rest))
                    .map(fix -> "ignoring unknown environment variable " + name + "; " + fix)
                    .map(Printable::of)
                    .ifPresent(warnings::add);
              }
            });
    return warnings;
  }

  private static boolean isCandidate(String name, String value) {
    return name.regionMatches(true, 0, PREFIX, 0, PREFIX.length())
        && !(name.startsWith(PREFIX) && KNOWN.contains(name.substring(PREFIX.length())))
        && !name.equals(PREFIX + "NAMESPACE") // common in manifests, and unrelated to NAME
        && !SettingText.plain(value).isEmpty()
        && !SERVICE_LINK.matcher(name).matches()
        && !(name.endsWith("_PORT") && SERVICE_URL.matcher(value).matches());
  }

  private static Optional<String> inFile(String name, Collection<String> fields) {
    String wanted = name.replace("_", "").replaceFirst("(DIR|PATH)$", "DIRECTORY");
    return fields.stream().filter(wanted::equalsIgnoreCase).findFirst();
  }

  /** Tries exact matches first, so that an option is not mistaken for a misspelled variable. */
  private static Optional<String> remedy(String name) {
    Map<String, String> variables = new HashMap<>();
    KNOWN.forEach(known -> variables.put(known, known));
    SYNONYMS.forEach((known, others) -> words(others).forEach(each -> variables.put(each, known)));
    if (variables.containsKey(name)) {
      return Optional.of(didYouMean(variables.get(name)));
    }
    return field(name, Variable.GOSSIP, OptionRule.names(GossipOptions.class))
        .or(() -> field(name, Variable.STORAGE, OptionRule.names(StorageOptions.class)))
        .or(() -> field(name, Variable.WEB_OPTIONS, Variable.WEB_FIELDS))
        .or(
            () ->
                DidYouMean.best(name, variables.keySet())
                    .map(variables::get)
                    .map(MisnamedVariables::didYouMean));
  }

  /** Matches a field of a JSON variable, with or without the section and the unit. */
  private static Optional<String> field(String name, Variable setting, Collection<String> fields) {
    String section = setting.name().replace("_OPTIONS", "");
    String wanted = name.replace("_", "").replaceFirst("(MILLIS|MS)$", "");
    return fields.stream()
        .filter(field -> !field.startsWith("advertise")) // has a variable of its own
        .filter(
            field -> {
              String plain = field.toUpperCase(Locale.ROOT).replaceFirst("(MILLIS|MS)$", "");
              return wanted.equals(plain) || wanted.equals(section + plain);
            })
        .findFirst()
        .map(field -> "set \"" + field + "\" in the JSON object in " + setting.variable());
  }

  private static String didYouMean(String name) {
    return "did you mean " + PREFIX + name + "?";
  }

  private static Stream<String> words(String text) {
    return Arrays.stream(text.split(" "));
  }
}
