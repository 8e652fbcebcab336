package io.gossip.incidents;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toCollection;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.client.Registration;
import io.gossip.incidents.RemoteCalls.Covered;
import io.gossip.incidents.RemoteCalls.Exempt;
import io.gossip.services.calls.CallKind;
import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A call that can wait for another member must have an incident test, or health can stay green
 * while it fails. Every asynchronous method of the API is therefore listed in {@link RemoteCalls}.
 */
class RemoteCallsTest {
  /** The API of a member. A remote client is not a member, and has no health. */
  private static final List<String> PACKAGES =
      List.of("io.gossip.client", "io.gossip.integration.cluster");

  /** What the cluster manager implements for Vert.x. */
  private static final List<Class<?>> VERTX_TYPES =
      List.of(AsyncMap.class, Counter.class, Lock.class, EventBus.class);

  @Test
  void everyAsynchronousMethodIsClassifiedOnce() throws Exception {
    List<String> classified =
        Stream.concat(
                RemoteCalls.COVERED.stream().map(Covered::methods),
                RemoteCalls.EXEMPT.stream().map(Exempt::methods))
            .flatMap(methods -> Arrays.stream(methods.strip().split("\\s+")))
            .collect(toCollection(ArrayList::new));
    List<String> unclassified = new ArrayList<>();
    for (String method : asynchronousMethods()) {
      if (!classified.remove(method)) {
        unclassified.add(method);
      }
    }
    assertEquals(
        List.of(),
        unclassified,
        "Record these calls and cover them with an incident test, or say in RemoteCalls why they"
            + " need none");
    assertEquals(List.of(), classified, "These are listed twice, or no longer exist");
  }

  @Test
  void everyRecordedKindOfCallHasAnIncidentTest() {
    assertEquals(
        List.of(CallKind.values()),
        RemoteCalls.COVERED.stream().map(Covered::kind).distinct().sorted().toList());
  }

  @Test
  void theProgramOfEachIncidentTestMakesItsCall() throws Exception {
    Map<Class<?>, String> programs = new HashMap<>();
    for (Covered covered : RemoteCalls.COVERED) {
      String code = programs.computeIfAbsent(covered.application(), RemoteCallsTest::disassemble);
      assertTrue(
          code.contains("/" + covered.witness() + ":("),
          covered.test().getSimpleName() + " does not call " + covered.witness());
    }
  }

  private static String disassemble(Class<?> type) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    String file = type.getResource(type.getSimpleName() + ".class").toString();
    assertEquals(0, ToolProvider.findFirst("javap").orElseThrow().run(out, out, "-v", file));
    return text.toString();
  }

  private static Set<String> asynchronousMethods() throws IOException, ClassNotFoundException {
    List<Class<?>> types = new ArrayList<>(VERTX_TYPES);
    for (String name : PACKAGES) {
      try (Stream<Path> files = Files.list(Path.of("src/main/java", name.split("\\.", -1)))) {
        for (String file : files.map(path -> path.getFileName().toString()).toList()) {
          if (file.matches("\\w+\\.java")) {
            types.add(Class.forName(name + "." + file.replace(".java", "")));
          }
        }
      }
    }
    return types.stream()
        .flatMap(RemoteCallsTest::publicMethods)
        .filter(RemoteCallsTest::isAsynchronous)
        .map(RemoteCallsTest::signature)
        .collect(toCollection(TreeSet::new));
  }

  private static Stream<Method> publicMethods(Class<?> type) {
    if (!Modifier.isPublic(type.getModifiers())) {
      return Stream.empty();
    }
    return Stream.concat(
        Arrays.stream(type.getDeclaredMethods())
            .filter(method -> Modifier.isPublic(method.getModifiers()) && !method.isSynthetic()),
        Arrays.stream(type.getDeclaredClasses()).flatMap(RemoteCallsTest::publicMethods));
  }

  /**
   * A registration or a function that returns a future stands for work in the background, and a
   * lock is released in the background.
   */
  private static boolean isAsynchronous(Method method) {
    return Stream.of(Future.class, CompletionStage.class, Registration.class)
            .anyMatch(type -> type.isAssignableFrom(method.getReturnType()))
        || List.of(method.getParameterTypes()).contains(Completable.class)
        || method.getDeclaringClass() == Lock.class
        || Arrays.stream(method.getGenericParameterTypes())
            .anyMatch(type -> type.getTypeName().contains(Future.class.getName()));
  }

  private static String signature(Method method) {
    return Arrays.stream(method.getParameterTypes())
        .map(Class::getSimpleName)
        .collect(
            joining(
                ",",
                method.getDeclaringClass().getSimpleName() + "." + method.getName() + "(",
                ")"));
  }
}
