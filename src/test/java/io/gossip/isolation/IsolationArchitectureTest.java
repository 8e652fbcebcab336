package io.gossip.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The library neither depends on nor changes what belongs to the application. */
class IsolationArchitectureTest {
  /** The classes that use each method, constructor or field of another library. */
  private static final Map<String, Set<String>> USERS = new HashMap<>();

  @BeforeAll
  static void readClasses() {
    for (JavaClass type :
        new ClassFileImporter()
            .importUrl(Workers.class.getProtectionDomain().getCodeSource().getLocation())) {
      String user = type.getName().replaceAll("^io\\.gossip\\.|\\$.*", "");
      type.getAccessesFromSelf().stream()
          .map(access -> access.getTarget().getFullName())
          .filter(target -> !target.startsWith("io.gossip."))
          .forEach(target -> USERS.computeIfAbsent(target, any -> new HashSet<>()).add(user));
    }
  }

  @Test
  void onlyTheApplicationsOwnObjectsReachItsMapper() {
    assertThat(
            usersOf(
                "Json(Object|Array)\\.(encode|toBuffer|toString|mapTo|mapFrom|writeToBuffer|readFromBuffer)",
                "Json(Object|Array)\\.<init>\\([\\w.]+(String|Buffer)\\)",
                "vertx.*\\.(toJson(Object|Array|Value)|asJson\\w+|asPojo)\\(",
                "Buffer\\.fromJson|RoutingContext\\.json|Route\\.respond|parsetools\\.JsonParser",
                "^io\\.vertx\\..*jackson|jackson\\.databind"))
        .as("use JsonFormat or UserJson")
        .isEmpty();
    assertThat(usersOf("json\\.Json\\.")).containsExactly("isolation.UserJson");
    assertThat(usersOf("core\\.JsonFactory")).containsExactly("isolation.JsonFormat");
  }

  @Test
  void blockingWorkRunsOnTheLibrarysOwnThreads() {
    assertThat(
            usersOf(
                "(Vertx|Context)(Internal)?\\.executeBlocking",
                "Vertx\\.fileSystem|Route\\.blockingHandler|StaticHandler|\\.sendFile"))
        .as("use Workers")
        .isEmpty();
    assertThat(usersOf("WorkerExecutor\\.executeBlocking"))
        .containsExactly("cli.agent.QueryScripts", "isolation.Workers", "web.auth.Users");
  }

  @Test
  void theLibraryCreatesOnlyPrivateVertxInstances() {
    assertThat(usersOf("\\.Vertx\\.(vertx|clusteredVertx|builder)\\(|VertxBootstrap\\.create"))
        .filteredOn(user -> !user.startsWith("cli.") && !user.startsWith("bench."))
        .containsExactly("isolation.PrivateVertx");
  }

  @Test
  void onlyCommandsChangeGlobalSettings() {
    assertThat(
            usersOf(
                "System\\.(set|clearProperty)|Runtime\\.addShutdownHook|Lookup\\.defineClass",
                "^java.*\\.setDefault|Security\\.(set|add|insert)",
                "EventBus\\.(register|codecSelector|\\w+Checker)|Vertx\\.exceptionHandler\\(io"))
        .filteredOn(user -> !user.startsWith("cli.") && !user.startsWith("bench."))
        // Both restore the previous value within the same call.
        .containsExactly(
            "integration.cluster.eventbus.TransparentInterceptor", "storage.SqliteLibrary");
  }

  private static Set<String> usersOf(String... expressions) {
    Pattern pattern = Pattern.compile(String.join("|", expressions));
    Set<String> found = new TreeSet<>();
    USERS.forEach(
        (target, users) -> {
          if (pattern.matcher(target).find()) {
            found.addAll(users);
          }
        });
    return found;
  }
}
