package io.gossip.monitoring.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.MainClasses;
import io.gossip.member.internal.PeerProblems;
import io.gossip.member.internal.Problem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Every finding tells the operator what to do, in its advice and in Troubleshooting. */
class FindingCodesTest {
  private static final Pattern TABLE = Pattern.compile("(?s)\n\\|Finding [^\n]*(.*?)\n\\|===");

  /** A row with a condition and a remedy. Its first cell names the codes. */
  private static final Pattern ROW = Pattern.compile("\n\n\\|([^|]+)\\|\\S[^|]*\\|\\S");

  private static final Pattern CODE = Pattern.compile("`([a-z0-9-]+)`");

  private static FindingCodes codes;

  @BeforeAll
  static void readTheClasses() throws Exception {
    try (Stream<Path> files = Files.walk(Path.of(MainClasses.LOCATION.toURI()))) {
      codes = new FindingCodes(files.filter(file -> file.toString().endsWith(".class")).toList());
    }
  }

  @Test
  void everyCodeHasAdvice() {
    assertThat(codes.all)
        .filteredOn(code -> !codes.advised.contains(code) && commonAdvice(code).isEmpty())
        .as("finding codes without advice")
        .isEmpty();
  }

  private static String commonAdvice(String code) {
    return PeerProblems.complete(new Problem(code, "", false, "", "", "", List.of(), 0)).advice();
  }

  @Test
  void troubleshootingHasARowForEachCodeAndForNoOther() throws Exception {
    Set<String> listed = new TreeSet<>();
    TABLE
        .matcher(Files.readString(Path.of("src/main/asciidoc/operate.adoc")))
        .results()
        .flatMap(table -> ROW.matcher(table.group(1)).results())
        .flatMap(row -> CODE.matcher(row.group(1)).results())
        .forEach(code -> listed.add(code.group(1)));
    assertThat(codes.all)
        .filteredOn(code -> !listed.contains(code))
        .as("finding codes without a condition and a remedy in operate.adoc")
        .isEmpty();
    assertThat(listed)
        .filteredOn(code -> !codes.all.contains(code))
        .as("codes in operate.adoc that no rule reports")
        .isEmpty();
  }

  @Test
  void onlyDecodersPassACodeThatIsNotAConstant() {
    assertThat(codes.computing)
        .as("pass a constant as the code, so that this test can check it")
        .containsExactly(
            "io/gossip/bus/internal/ProblemJson",
            "io/gossip/monitoring/health/Finding",
            "io/gossip/monitoring/health/FindingNote");
  }

  @Test
  void aCodeAndItsAdviceAreFoundBehindAHelperAndALambda() throws Exception {
    List<Path> files = new ArrayList<>();
    for (Class<?> type : List.of(Finding.class, Sample.class)) {
      files.add(
          Path.of(type.getResource("/" + type.getName().replace('.', '/') + ".class").toURI()));
    }
    FindingCodes found = new FindingCodes(files);

    assertThat(found.all).containsExactly("advised", "bare");
    assertThat(found.advised).containsExactly("advised");
  }

  static final class Sample {
    static Stream<Finding> findings() {
      return Stream.concat(finding(1L, "advised", "Restart it."), finding(2L, "bare", ""));
    }

    private static Stream<Finding> finding(long since, String code, String advice) {
      return Stream.of("Title")
          .map(title -> new Finding(code, Severity.WARNING, title, "", advice, List.of(), since));
    }
  }
}
