package io.gossip;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static io.gossip.MainClasses.sourceOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The exported packages hold the API, and nothing else. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class PublicApiRules {
  /** Vert.x generates the converters, and loads the provider, as public classes. */
  private static final String PUBLIC_FOR_VERTX =
      ".*\\.(\\w+OptionsConverter|GossipServiceProvider)";

  private final JavaClasses main;
  private final Set<String> exports =
      find(Path.of("src/main/module/module-info.java"), "^ *exports ([\\w.]+);");
  private final List<JavaClass> exported;

  PublicApiRules(JavaClasses main) {
    this.main = main;
    this.exported = main.stream().filter(this::isExported).toList();
  }

  @Test
  void everyExportedTypeIsShownOrInTheSignatureOfOneThatIs() throws IOException {
    Set<String> words = shownWords();
    Set<JavaClass> api = new HashSet<>();
    Deque<JavaClass> pending = new ArrayDeque<>();
    exported.stream().filter(type -> words.contains(type.getSimpleName())).forEach(pending::add);
    while (!pending.isEmpty()) {
      JavaClass type = pending.remove();
      if (exported.contains(type) && api.add(type)) {
        pending.addAll(inSignatures(type));
      }
    }
    assertThat(exported)
        .filteredOn(type -> !api.contains(type) && !type.getName().matches(PUBLIC_FOR_VERTX))
        .as("make these types package-private, move them to an unexported package, or show them")
        .isEmpty();
  }

  /** The words of the README, the manual without its internals, and the examples. */
  private static Set<String> shownWords() throws IOException {
    Set<String> words = find(Path.of("README.md"), "(\\w+)");
    for (String directory : List.of("src/main/asciidoc", "src/test/java/examples")) {
      try (Stream<Path> files = Files.list(Path.of(directory))) {
        files
            .filter(file -> file.toString().matches(".*(?<!Test|IT)\\.(adoc|java)"))
            .forEach(file -> words.addAll(find(file, "(\\w+)")));
      }
    }
    return words;
  }

  @Test
  void everyPackageIsEitherApiOrMarkedInternal() {
    var types = main.stream().filter(type -> !type.getSimpleName().equals("package-info"));
    for (String name : types.map(JavaClass::getPackageName).distinct().toList()) {
      String comment = contentOf(sourceOf(name + ".package-info")).replaceAll("\\s[\\s*]*", " ");
      assertThat(comment.matches(".*(\\bInternal[.;]|This package is internal).*"))
          .as("%s must have either an export or the comment \"This package is internal\"", name)
          .isNotEqualTo(exports.contains(name));
    }
  }

  @Test
  void exportedSignaturesNameOnlyExportedPackages() {
    for (JavaClass type : exported) {
      assertThat(inSignatures(type))
          .filteredOn(each -> isOutside(exports, each))
          .as("unexported types in the signatures of %s", type.getName())
          .isEmpty();
    }
  }

  private static List<JavaClass> inSignatures(JavaClass type) {
    List<JavaType> used = new ArrayList<>(type.getInterfaces());
    type.getSuperclass().ifPresent(used::add);
    used.addAll(type.getTypeParameters());
    type.getMembers().stream()
        .filter(member -> isVisible(member.getModifiers()))
        .forEach(member -> used.addAll(member.getAllInvolvedRawTypes()));
    type.getCodeUnits().stream()
        .filter(member -> isVisible(member.getModifiers()))
        .forEach(member -> used.addAll(member.getExceptionTypes()));
    return used.stream().flatMap(each -> each.getAllInvolvedRawTypes().stream()).toList();
  }

  @Test
  void theExamplesUseOnlyApiPackages() {
    noClasses()
        .that()
        .haveNameNotMatching(".*(Test|IT)(\\$.*)?")
        .should()
        .dependOnClassesThat(describe("are internal", type -> isOutside(exports, type)))
        .check(new ClassFileImporter().importPackages("examples"));
  }

  private boolean isExported(JavaClass type) {
    return isVisible(type.getModifiers())
        && exports.contains(type.getPackageName())
        && type.getEnclosingClass().map(this::isExported).orElse(true);
  }

  private static boolean isVisible(Set<JavaModifier> modifiers) {
    return modifiers.contains(JavaModifier.PUBLIC) || modifiers.contains(JavaModifier.PROTECTED);
  }

  private static boolean isOutside(Set<String> packages, JavaClass type) {
    String name = type.getPackageName();
    return name.startsWith("io.gossip.") && !packages.contains(name);
  }

  private static Set<String> find(Path file, String expression) {
    var matches = Pattern.compile("(?m)" + expression).matcher(contentOf(file.toFile())).results();
    return new TreeSet<>(matches.map(match -> match.group(1)).toList());
  }
}
