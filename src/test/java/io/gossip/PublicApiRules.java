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
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The code agrees with the list of public types, from which the build selects the Javadoc. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class PublicApiRules {
  private static final Path LIST = Path.of("src/main/module/public-types.txt");

  private final JavaClasses main;
  private final Set<String> listed = find(LIST, "^(?:api|internal) (\\S+)$");
  private final Set<String> api = find(LIST, "^api (\\S+)$");
  private final Set<String> apiPackages = find(LIST, "^api (\\S+)\\.");
  private final Set<String> exports =
      find(LIST.resolveSibling("module-info.java"), "^ *exports ([\\w.]+);");
  private final List<JavaClass> exported;

  PublicApiRules(JavaClasses main) {
    this.main = main;
    this.exported = main.stream().filter(this::isExported).toList();
  }

  @Test
  void exactlyTheListedTypesArePublic() {
    List<String> names = exported.stream().map(JavaClass::getName).toList();
    assertThat(names.stream().filter(name -> !listed.contains(name)))
        .as(
            "make these types package-private, move them to an unexported package, or, if they are for applications, add them as \"api\" to %s",
            LIST)
        .isEmpty();
    assertThat(listed.stream().filter(name -> !names.contains(name)))
        .as("keep these types public if they were released; otherwise remove them from %s", LIST)
        .isEmpty();
  }

  @Test
  void exactlyTheListedPackagesAreExported() {
    Set<String> packages = find(LIST, "^\\w+ (\\S+)\\.");
    packages.add("io.gossip.integration"); // Released, although it has no types.
    assertThat(exports).as("export the packages of %s", LIST).hasSameElementsAs(packages);
  }

  @Test
  void theJavadocShowsExactlyTheApi() {
    assertThat(exported.stream().filter(type -> isDocumented(type) != api.contains(type.getName())))
        .as("correct %s: Javadoc shows a type if its file is \"api\", unless it is @hidden", LIST)
        .isEmpty();
  }

  @Test
  void everyPackageIsEitherApiOrMarkedInternal() {
    var types = main.stream().filter(type -> !type.getSimpleName().equals("package-info"));
    for (String name : types.map(JavaClass::getPackageName).distinct().toList()) {
      String comment = contentOf(sourceOf(name + ".package-info")).replaceAll("\\s[\\s*]*", " ");
      assertThat(comment.matches(".*(\\bInternal[.;]|This package is internal).*"))
          .as("%s must have either API types or the comment \"This package is internal\"", name)
          .isNotEqualTo(apiPackages.contains(name));
    }
  }

  @Test
  void exportedSignaturesNameOnlyExportedPackages() {
    for (JavaClass type : exported) {
      List<JavaType> used = new ArrayList<>(type.getInterfaces());
      type.getSuperclass().ifPresent(used::add);
      used.addAll(type.getTypeParameters());
      type.getMembers().stream()
          .filter(member -> isVisible(member.getModifiers()))
          .forEach(member -> used.addAll(member.getAllInvolvedRawTypes()));
      type.getCodeUnits().stream()
          .filter(member -> isVisible(member.getModifiers()))
          .forEach(member -> used.addAll(member.getExceptionTypes()));
      assertThat(used)
          .flatMap(JavaType::getAllInvolvedRawTypes)
          .filteredOn(each -> isOutside(exports, each))
          .as("unexported types in the signatures of %s", type.getName())
          .isEmpty();
    }
  }

  @Test
  void theExamplesUseOnlyApiPackages() {
    noClasses()
        .that()
        .haveNameNotMatching(".*(Test|IT)(\\$.*)?")
        .should()
        .dependOnClassesThat(describe("are internal", type -> isOutside(apiPackages, type)))
        .check(new ClassFileImporter().importPackages("examples"));
  }

  private boolean isExported(JavaClass type) {
    return isVisible(type.getModifiers())
        && exports.contains(type.getPackageName())
        && type.getEnclosingClass().map(this::isExported).orElse(true);
  }

  private boolean isDocumented(JavaClass type) {
    String hidden = "@hidden[^{]*\\b(class|interface|enum|record) " + type.getSimpleName() + "\\b";
    return type.getEnclosingClass().map(this::isDocumented).orElse(api.contains(type.getName()))
        && !Pattern.compile(hidden).matcher(contentOf(sourceOf(type.getName()))).find();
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
