package io.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the exported API is usable on the module path. LayersTest lists the exports. */
class ModuleTest {
  private static final Path SOURCES = Path.of("src/main/java");
  private static final Pattern EXPORT = Pattern.compile("(?m)^  exports ([\\w.]+);");
  private static final Pattern PACKAGE = Pattern.compile("(io\\.gossip[a-z.]*)\\.[A-Z]");

  static Set<String> exportedPackages() throws IOException {
    return EXPORT
        .matcher(Files.readString(Path.of("src/main/module/module-info.java")))
        .results()
        .map(export -> export.group(1))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @Test
  void exportedSignaturesNameOnlyExportedTypes() throws Exception {
    Set<String> exported = exportedPackages();
    List<String> signatures = new ArrayList<>();
    for (String name : exported) {
      try (Stream<Path> files = Files.list(SOURCES.resolve(name.replace('.', '/')))) {
        for (Path file : files.toList()) {
          String fileName = file.getFileName().toString();
          if (fileName.matches("\\w+\\.java")) {
            String type = name + "." + fileName.replace(".java", "");
            addSignatures(Class.forName(type, false, getClass().getClassLoader()), signatures);
          }
        }
      }
    }
    assertTrue(signatures.contains("public io.gossip.web.WebVerticle()"));
    signatures.removeIf(
        signature ->
            PACKAGE
                .matcher(signature)
                .results()
                .allMatch(used -> exported.contains(used.group(1))));
    assertEquals(List.of(), signatures);
  }

  private static void addSignatures(Class<?> type, List<String> signatures) {
    if (!isVisible(type.getModifiers())) {
      return;
    }
    String declaration = type.toGenericString();
    signatures.add(declaration + " extends " + type.getGenericSuperclass());
    for (Type implemented : type.getGenericInterfaces()) {
      signatures.add(declaration + " implements " + implemented);
    }
    for (Field field : type.getDeclaredFields()) {
      if (isVisible(field.getModifiers())) {
        signatures.add(field.toGenericString());
      }
    }
    Stream.<Executable>concat(
            Stream.of(type.getDeclaredConstructors()), Stream.of(type.getDeclaredMethods()))
        .filter(member -> isVisible(member.getModifiers()))
        .forEach(member -> signatures.add(member.toGenericString()));
    for (Class<?> nested : type.getDeclaredClasses()) {
      addSignatures(nested, signatures);
    }
  }

  private static boolean isVisible(int modifiers) {
    return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
  }
}
