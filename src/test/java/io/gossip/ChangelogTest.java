package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A user finds the required actions for their features without reading the others. */
class ChangelogTest {
  private static final String FEATURE =
      "(Agents|Cluster manager|Contributors|Dashboard|Keyed services|Kubernetes|Monitoring"
          + "|Singletons|Storage)";
  private static final String LABELED =
      "- \\*\\*(Everyone|" + FEATURE + "(, " + FEATURE + ")*):\\*\\* .+";
  private static final Pattern SECTION = Pattern.compile("(?ms)^### Required actions$(.*?)^#");

  static Stream<List<String>> releases() throws IOException {
    return SECTION
        .matcher(Files.readString(Path.of("CHANGELOG.md")))
        .results()
        .map(section -> section.group(1).lines().filter(line -> line.matches("\\S.*")).toList());
  }

  @ParameterizedTest(name = "release {index}")
  @MethodSource("releases")
  void eachActionBeginsWithWhomItConcerns(List<String> actions) {
    assertThat(actions).isNotEmpty().allSatisfy(action -> assertThat(action).matches(LABELED));
  }

  @ParameterizedTest(name = "release {index}")
  @MethodSource("releases")
  void actionsForEveryoneComeFirstAndTheOthersAreSortedByLabel(List<String> actions) {
    assertThat(actions.stream().map(action -> action.replaceFirst("- \\*\\*(.*?):.*", "$1")))
        .isSortedAccordingTo(
            Comparator.comparing((String label) -> !label.equals("Everyone"))
                .thenComparing(Comparator.naturalOrder()));
  }
}
