package io.gossip.node.transport;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The search list of resolv.conf(5). The system's resolver applies it to host names, but Vert.x
 * does not apply it to SRV queries, and Netty's parser is not public.
 *
 * @param ndots a name with at least this many dots is tried as it is before the domains
 */
record SearchDomains(List<String> domains, int ndots) {
  static final SearchDomains NONE = new SearchDomains(List.of(), 1);

  /** Reads a file, so call it where blocking is allowed. */
  static SearchDomains ofSystem() {
    try {
      return parse(Files.readAllLines(Path.of("/etc/resolv.conf"), StandardCharsets.ISO_8859_1));
    } catch (IOException missing) {
      return NONE;
    }
  }

  static SearchDomains parse(List<String> lines) {
    List<String> domains = List.of();
    int ndots = NONE.ndots;
    for (String line : lines) {
      List<String> words = List.of(line.replaceFirst("[#;].*", "").strip().split("\\s+", -1));
      List<String> values = words.subList(1, words.size());
      if (words.get(0).equals("search") || words.get(0).equals("domain")) {
        domains =
            values.stream()
                .map(domain -> domain.replaceAll("^\\.|\\.$", ""))
                .filter(domain -> !domain.isEmpty())
                .toList();
      } else if (words.get(0).equals("options")) {
        for (String option : values) {
          if (option.matches("ndots:\\d{1,9}")) {
            ndots = Integer.parseInt(option.substring("ndots:".length()));
          }
        }
      }
    }
    return new SearchDomains(domains, ndots);
  }

  /** The names to query, in order. A name that ends with a dot is complete. */
  List<String> expand(String name) {
    if (name.endsWith(".")) {
      return List.of(name);
    }
    List<String> names = new ArrayList<>();
    domains.forEach(domain -> names.add(name + "." + domain));
    boolean first = name.chars().filter(c -> c == '.').count() >= ndots;
    names.add(first ? 0 : names.size(), name);
    return Collections.unmodifiableList(names);
  }
}
