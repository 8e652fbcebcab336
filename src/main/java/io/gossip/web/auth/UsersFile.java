package io.gossip.web.auth;

import io.gossip.config.input.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Who may do what: a line {@code NAME:HASH:ROLE} for each person and program. The hash is one of a
 * password or of a token, or {@code -} for who comes by a proxy only. A line without a role is that
 * of an admin, as there were no others once.
 */
public final class UsersFile {
  /** In place of a hash: no password and no token fits. */
  static final String BY_PROXY_ONLY = "-";

  /** Rule of a name, for whoever writes one. */
  static final Pattern NAME = Pattern.compile("[^\\s:#\\p{Cntrl}][^:\\p{Cntrl}]{0,127}");

  private static final long MAX_BYTES = 1 << 20;

  /** Clocks of files may be so coarse: what was written just now may be written again unseen. */
  private static final long SETTLED_MILLIS = 2_000;

  /** What a line says of its name. */
  public record Entry(String hash, Role role) {}

  private final Path path;
  private volatile @Nullable Read last;

  /** What changes with the file. */
  private record Stamp(long modified, long bytes, @Nullable Object key) {
    static Stamp of(Path path) throws IOException {
      BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
      return new Stamp(file.lastModifiedTime().toMillis(), file.size(), file.fileKey());
    }
  }

  /**
   * The parsed file.
   *
   * @param users the valid entries by name, in file order
   * @param errors one message for each invalid line
   * @param repeated names that have more than one line
   */
  public record Contents(Map<String, Entry> users, List<String> errors, Set<String> repeated) {}

  private record Read(Stamp stamp, Contents contents) {}

  public UsersFile(Path path) {
    this.path = path;
  }

  /**
   * All by name; empty lines and those that start with {@code #} say nothing. The file is read
   * again when it has changed. Blocks.
   *
   * @throws IllegalArgumentException naming the option, the file, the line and the rule
   */
  public Map<String, Entry> read() {
    Contents contents = contents();
    if (!contents.errors().isEmpty()) {
      throw new IllegalArgumentException(contents.errors().get(0));
    }
    return contents.users();
  }

  /** Like {@link #read}, but reports invalid lines in the result. */
  public Contents contents() {
    try {
      Stamp stamp = Stamp.of(path);
      Read before = last;
      if (before != null && before.stamp().equals(stamp)) {
        return before.contents();
      }
      long now = System.currentTimeMillis();
      Contents contents = parse();
      last = now - stamp.modified() >= SETTLED_MILLIS ? new Read(stamp, contents) : null;
      return contents;
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  Path path() {
    return path;
  }

  private Contents parse() throws IOException {
    Map<String, Entry> users = new LinkedHashMap<>();
    List<String> errors = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    Set<String> repeated = new TreeSet<>();
    Set<String> disabled = new HashSet<>();
    List<String> lines = lines();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).strip();
      if (!line.isEmpty() && !line.startsWith("#")) {
        try {
          add(users, line, i + 1);
          if (!seen.add(name(line))) {
            repeated.add(name(line));
          }
        } catch (IllegalArgumentException e) {
          errors.add(e.getMessage());
          disabled.add(name(line)); // The line may have been meant to replace a password or role.
        }
      }
    }
    users.keySet().removeAll(disabled);
    return new Contents(Collections.unmodifiableMap(users), errors, repeated);
  }

  /**
   * Replaces all lines of a name with one line, at the position of the first. Creates the file if
   * necessary.
   */
  public void put(String name, Entry entry) throws IOException {
    List<String> lines = Files.exists(path) ? new ArrayList<>(lines()) : new ArrayList<>();
    int first = lines.stream().map(UsersFile::name).toList().indexOf(name);
    lines.removeIf(line -> name(line).equals(name));
    lines.add(
        first < 0 ? lines.size() : first, name + ":" + entry.hash() + ":" + entry.role().text());
    write(lines);
  }

  /** Removes all lines of a name. */
  public void remove(String name) throws IOException {
    write(lines().stream().filter(line -> !name(line).equals(name)).toList());
  }

  private void write(List<String> lines) throws IOException {
    TextFile.renew(path, lines.stream().map(line -> line + "\n").collect(Collectors.joining()));
  }

  /**
   * Checks the name of a user or token.
   *
   * @throws IllegalArgumentException naming the rule
   */
  public static void checkName(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "the name must have 1 to 128 characters and no colon, was \"" + name + "\"");
    }
  }

  /** The name that a line is about; empty if it is about nobody. */
  static String name(String line) {
    String text = line.strip();
    int colon = text.indexOf(':');
    return text.startsWith("#") || colon < 0 ? "" : text.substring(0, colon);
  }

  private void add(Map<String, Entry> users, String line, int number) {
    String[] parts = line.split(":", -1);
    // The line is not shown: it may be a password by mistake.
    if (parts.length < 2
        || parts.length > 3
        || !NAME.matcher(parts[0]).matches()
        || !wellFormed(parts[1])) {
      throw broken(
          "contain lines of the form NAME:HASH:ROLE, but line "
              + number
              + " is invalid; create entries with gossip password or gossip token");
    }
    // A later line replaces an earlier one. Appending a new password must not create an admin.
    Entry earlier = users.get(parts[0]);
    Role role =
        parts.length == 2
            ? (earlier == null ? Role.ADMIN : earlier.role())
            : Role.of(parts[2])
                .orElseThrow(
                    () ->
                        broken(
                            "use one of the roles "
                                + Role.names()
                                + ", but line "
                                + number
                                + " has an unknown role"));
    users.put(parts[0], new Entry(parts[1], role));
  }

  private static boolean wellFormed(String hash) {
    return hash.equals(BY_PROXY_ONLY)
        || PasswordHash.wellFormed(hash)
        || TokenHash.of(hash).isPresent();
  }

  private String text() {
    try {
      return TextFile.read(path);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("users: " + e.getMessage(), e);
    }
  }

  private List<String> lines() throws IOException {
    if (Files.size(path) > MAX_BYTES) {
      throw broken("have at most " + MAX_BYTES + " bytes");
    }
    return text().lines().toList();
  }

  private IllegalArgumentException unreadable(IOException problem) {
    return new IllegalArgumentException(
        "users: cannot read " + path + ": " + TextFile.reason(path, problem), problem);
  }

  private IllegalArgumentException broken(String rule) {
    return new IllegalArgumentException("users: the file " + path + " must " + rule);
  }
}
