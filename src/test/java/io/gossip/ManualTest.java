package io.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.internal.Addresses;
import io.gossip.core.wire.WireLimits;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The manual names what is there. */
class ManualTest {
  private static final Path MANUAL = Path.of("src/main/asciidoc");
  private static final Pattern TEST = Pattern.compile("`(\\w+(?:Test|IT))`");

  private static final Pattern SCHEMA =
      Pattern.compile("`(?!gossip\\.|replyAddress|ackAddress)([\\w-]+)`");
  private static final Pattern METHOD =
      Pattern.compile(
          "(?m)^  (?:(?:public|private|static|final) )*[\\w<>\\[\\], ?.]+ (\\w+)\\([^;{]*\\{");
  private static final Pattern IMAGE = Pattern.compile("(?m)^image::([^\\[]+)\\[");

  /** A section that a comment cites, after the page or paper that it stands in. */
  private static final Pattern CITED = Pattern.compile("([\\w-]+)[ ,(]*§ ?(\\w+(?:[.-]\\w+)*)");

  private static final Set<String> PAGES = Set.of("contract", "memberlist", "serf", "wire");
  private static final Set<String> PAPERS =
      Set.of(
          "SWIM", "Lifeguard", "Rapid", "CSL-89-1", "4120", "LHA-Probe", "LHA-Suspicion", "System");

  private static String wire() throws IOException {
    return Files.readString(MANUAL.resolve("internals/wire.adoc"));
  }

  @Test
  void everyBoundIsListedWithItsValue() throws Exception {
    String manual = wire();
    for (Field bound : WireLimits.class.getFields()) {
      String row = String.format(Locale.ROOT, "|`%s` |%,d |", bound.getName(), bound.getInt(null));
      assertTrue(manual.contains(row), "no row " + row);
    }
  }

  @Test
  void everySectionThatCommentsCiteIsThere() throws IOException {
    Set<String> cited = new TreeSet<>();
    try (Stream<Path> files = Files.walk(Path.of("src"))) {
      for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
        String text = Files.readString(file);
        if (!text.contains("§")) {
          continue;
        }
        text = text.replaceAll("\\n *(?:\\*|//) ?", " ");
        String page = "";
        for (MatchResult section : CITED.matcher(text).results().toList()) {
          boolean goesOn = section.group(1).matches("and|[\\d.]{1,4}") && !page.isEmpty();
          page = goesOn ? page : section.group(1);
          if (!PAPERS.contains(page)) {
            assertTrue(PAGES.contains(page), () -> file + " cites " + section.group());
            cited.add(page + " " + section.group(2));
          }
        }
      }
    }
    assertFalse(cited.isEmpty(), "no citations found");
    for (String section : cited) {
      String[] parts = section.split(" ");
      String folder = parts[0].equals("contract") ? "" : "internals/";
      String anchor = "s" + parts[1].replace('.', '-');
      assertTrue(
          Manual.hasAnchor(WrittenPage.file(folder + parts[0]), anchor), "no section " + section);
    }
  }

  @Test
  void everyTestThatAnyPageNamesIsThere() throws IOException {
    Set<String> named = new TreeSet<>();
    for (Path page : Manual.pages()) {
      TEST.matcher(Files.readString(page)).results().forEach(test -> named.add(test.group(1)));
    }
    try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
      List<String> present =
          files.map(file -> file.getFileName().toString().replace(".java", "")).toList();
      named.removeAll(present);
    }
    assertEquals(Set.of(), named);
  }

  @Test
  void theContractNamesEachAddressOfTheBusAndSchemasThatAreThere() throws Exception {
    String contract = Files.readString(MANUAL.resolve("contract.adoc"));
    for (Method address : Addresses.class.getMethods()) {
      if (address.getReturnType() == String.class
          && address.getDeclaringClass() == Addresses.class) {
        Addresses gossip = new Addresses("gossip");
        Object text =
            address.getParameterCount() == 0
                ? address.invoke(gossip)
                : address.invoke(gossip, "NAME");
        assertTrue(
            !text.toString().startsWith("gossip.") || contract.contains("`" + text + "`"),
            "contract.adoc has no row of " + text);
      }
    }
    for (String line : contract.lines().filter(each -> each.startsWith("|`gossip.")).toList()) {
      for (var schema : SCHEMA.matcher(line).results().toList()) {
        Path file = Path.of("src/main/resources/schema", schema.group(1) + ".json");
        assertTrue(Files.exists(file), file.toString());
      }
    }
  }

  @Test
  void everyPictureThatItShowsIsThere() throws IOException {
    for (Path page : Manual.pages()) {
      String text = Files.readString(page);
      for (var image : IMAGE.matcher(text).results().toList()) {
        assertTrue(Files.exists(MANUAL.resolve("images").resolve(image.group(1))), image.group());
      }
    }
  }

  /** Compiled is not enough: a test, or the script that plays the new user, calls what is shown. */
  @Test
  void everyExampleThatItShowsIsRun() throws IOException {
    List<String> runs =
        new ArrayList<>(List.of(Files.readString(Path.of("src/build/newcomer.sh"))));
    try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
      for (Path file : files.filter(f -> f.toString().matches(".*(Test|IT)\\.java")).toList()) {
        runs.add(Files.readString(file));
      }
    }
    int shown = 0;
    for (Path page : Manual.pages()) {
      for (Example source : Example.in(Files.readString(page))) {
        String file = source.file().getFileName().toString();
        String name = file.replace(".java", "");
        if (!file.endsWith(".java") || name.matches(".*(Test|IT)")) {
          continue;
        }
        shown++;
        String example = Files.readString(source.file());
        List<String> methods = methods(example, source.tag());
        assertTrue(
            runs.stream()
                .anyMatch(
                    run ->
                        has(run, name)
                            && (methods.isEmpty() || methods.stream().anyMatch(m -> has(run, m)))),
            () -> page + " shows " + name + " " + methods + ", which nobody runs");
      }
    }
    assertTrue(shown > 0, "no Java examples found");
  }

  /** Those that a tag surrounds, or the one that it is in; none if the class itself is run. */
  private static List<String> methods(String example, String tag) {
    if (tag == null || example.contains("extends VerticleBase")) {
      return List.of(); // Vert.x calls the methods of a verticle
    }
    int start = example.indexOf("// tag::" + tag + "[]");
    int end = example.indexOf("// end::" + tag + "[]");
    String before = "";
    List<String> inside = new ArrayList<>();
    for (var method : METHOD.matcher(example).results().toList()) {
      if (method.start() < start) {
        before = method.group(1);
      } else if (method.start() < end) {
        inside.add(method.group(1));
      }
    }
    if (!inside.isEmpty()) {
      return inside;
    }
    return before.isEmpty() || before.equals("main") ? List.of() : List.of(before);
  }

  private static boolean has(String text, String word) {
    return Pattern.compile("\\b" + word + "\\b").matcher(text).find();
  }
}
