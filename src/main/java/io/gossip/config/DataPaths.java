package io.gossip.config;

import io.gossip.config.input.OptionRule;
import io.gossip.member.internal.Printable;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Resolves the paths in a configuration. Earlier releases took {@code ${DIR}/raft}, {@code ~/raft}
 * and {@code false} literally, and a node must not start empty beside the data that they stored
 * there. The methods block.
 */
public final class DataPaths {
  private static final String DATA_DIRECTORY = "dataDirectory";
  private static final String RAFT_FILE = "raft.db";

  private static final Set<String> FIELDS =
      Set.of(
          DATA_DIRECTORY,
          "db",
          "file",
          "keyring",
          "signingKey",
          "users",
          "webUsers",
          "tlsCertificate",
          "tlsKey",
          "tlsPasswordFile",
          "tlsAuthorities",
          "tlsClientAuthorities");

  /** The words for "off" that earlier releases used as the name of the store. */
  private static final Set<String> ONCE_A_NAME = Set.of("false", "no");

  private static final Set<String> ON = Set.of("true", "yes", "on");

  /** A scheme has several letters, unlike a Windows drive. */
  private static final Pattern URL =
      Pattern.compile("(?i)[a-z][a-z0-9+.-]+:/|(file|jdbc|classpath):");

  private DataPaths() {}

  /**
   * Reads the setting {@code db}.
   *
   * @return empty if the store is disabled
   * @throws IllegalArgumentException if the text is no path, or would abandon an existing store
   */
  static Optional<Path> store(String text) {
    String word = text.toLowerCase(Locale.ROOT);
    if (text.isBlank()) {
      throw new IllegalArgumentException("must be a file name or none, was empty");
    }
    checkSyntax(text);
    if (ON.contains(word)) {
      throw new IllegalArgumentException(
          "must be a file name or none, was %1$s; write ./%1$s for a file of that name"
              .formatted(text));
    }
    if (ONCE_A_NAME.contains(word) && hasData(Path.of(text))) {
      throw new IllegalArgumentException(
          ("%1$s now disables the store, but an earlier release stored data in %2$s; write ./%1$s"
                  + " to keep using that file, or none to run without a store")
              .formatted(text, Path.of(text).toAbsolutePath()));
    }
    return SettingText.off(text) ? Optional.empty() : Optional.of(SettingText.file(text));
  }

  /**
   * Checks that a path can replace the one that an earlier release used for the same configuration.
   *
   * @param current {@code null} if there is now no path
   * @throws IllegalArgumentException if only the earlier path holds data
   */
  public static void checkMoved(Path earlier, @Nullable Path current) {
    if (earlier.equals(current) || !hasData(earlier)) {
      return;
    }
    Path found = earlier.toAbsolutePath();
    if (current == null || !hasData(current)) {
      String move =
          current == null
              ? "Move it away"
              : "Move it, with the files beside it, to " + current.toAbsolutePath();
      throw new IllegalArgumentException(
          ("an earlier release read this configuration literally and stored data in %s. %s, or"
                  + " configure its present location (write $${ for a literal ${)")
              .formatted(found, move));
    }
    LoggerFactory.getLogger(DataPaths.class)
        .warn(
            "Using {}. Ignoring {}, which an earlier release created; remove it if it is obsolete",
            current.toAbsolutePath(),
            found);
  }

  /** Rejects text that the file system would accept as a name, but that nobody means as one. */
  static void checkSyntax(String text) {
    String shown = Printable.of(OptionRule.shown(text));
    if (text.chars().anyMatch(Character::isISOControl)) {
      throw new IllegalArgumentException(
          "must be a path without control characters, was %s; inside double quotes, write each \\ as \\\\ or /"
              .formatted(shown));
    }
    if (URL.matcher(text).lookingAt()) {
      throw new IllegalArgumentException(
          "must be a path, not a URL, was %1$s; remove the scheme, or write ./%1$s for a path of that name"
              .formatted(shown));
    }
  }

  static boolean isPath(String field) {
    return FIELDS.contains(field.substring(field.lastIndexOf('.') + 1));
  }

  /**
   * Returns the path to use for a field of a file.
   *
   * @param expanded the written value with its variables expanded
   * @param canBeOff whether {@link #store} will read the result
   */
  static String resolve(String field, String written, String expanded, boolean canBeOff) {
    checkSyntax(expanded);
    boolean keyword = SettingText.off(expanded) || ON.contains(expanded.toLowerCase(Locale.ROOT));
    if (keyword && !canBeOff) {
      throw new IllegalArgumentException(
          "must be a path, was %1$s; remove the field, or write ./%1$s for a path of that name"
              .formatted(expanded));
    }
    String resolved = expanded.startsWith("~/") ? SettingText.file(expanded).toString() : expanded;
    if (!resolved.equals(written)) {
      String data = dataFile(field);
      Path current = keyword || resolved.isEmpty() ? null : Path.of(resolved, data);
      checkEarlier(() -> Path.of(written, data), current);
      if (written.startsWith("~/")) { // The agent has expanded this in some fields.
        checkEarlier(() -> SettingText.file(written).resolve(data), current);
      }
    }
    return resolved;
  }

  /** Release 0.4.0 kept the quotes around the content of a variable, and stored data there. */
  static void checkUnquoted(String field, String quoted, String resolved) {
    if (quoted.contains("\"") || quoted.contains("'")) {
      String data = dataFile(field);
      Path current = resolved.isEmpty() ? null : Path.of(resolved, data);
      checkEarlier(() -> SettingText.file(quoted).resolve(data), current);
    }
  }

  private static void checkEarlier(Supplier<Path> earlier, @Nullable Path current) {
    try {
      checkMoved(earlier.get(), current);
    } catch (InvalidPathException e) {
      // No data can be there: Windows allows neither quotes nor the colon of ${NAME:-default}.
    }
  }

  private static String dataFile(String field) {
    return field.equals(DATA_DIRECTORY) ? RAFT_FILE : "";
  }

  private static boolean hasData(Path file) {
    return Files.isRegularFile(file) && file.toFile().length() > 0;
  }
}
