package io.gossip.monitoring.health;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Finds the codes of findings in compiled classes, so that there is no list in which a new code
 * could be forgotten. It follows the first argument of the constructors of {@code Finding} and
 * {@code Problem} back to constants, through parameters and the components of records.
 */
final class FindingCodes {
  private static final int NONE = -1;

  /** A method, or with an empty descriptor all constructors of a class. */
  private record Method(String owner, String name, String descriptor) {
    boolean calledBy(AbstractInsnNode instruction) {
      if (instruction instanceof MethodInsnNode call) {
        return matches(call.owner, call.name, call.desc);
      }
      // A lambda receives the variables that it captures as its first parameters.
      return instruction instanceof InvokeDynamicInsnNode lambda
          && lambda.bsmArgs.length > 1
          && lambda.bsmArgs[1] instanceof Handle body
          && matches(body.getOwner(), body.getName(), body.getDesc());
    }

    private boolean matches(String type, String method, String signature) {
      return owner.equals(type) && name.equals(method) && signature.startsWith(descriptor);
    }
  }

  /**
   * A method that makes a finding, with the positions of its arguments.
   *
   * @param advised whether it supplies advice of its own
   */
  private record Factory(Method method, int code, int advice, boolean advised) {}

  final Set<String> all = new TreeSet<>();

  /** The codes that get advice in at least one place. */
  final Set<String> advised = new TreeSet<>();

  /** The classes that pass a code which is neither a constant nor that of another finding. */
  final Set<String> computing = new TreeSet<>();

  private final List<ClassNode> classes = new ArrayList<>();
  private final Set<Factory> followed = new HashSet<>();

  FindingCodes(List<Path> classFiles) throws IOException {
    for (Path file : classFiles) {
      ClassNode type = new ClassNode();
      new ClassReader(Files.readAllBytes(file)).accept(type, ClassReader.SKIP_DEBUG);
      classes.add(type);
    }
    followRecord("io/gossip/monitoring/health/Finding");
    followRecord("io/gossip/member/internal/Problem");
  }

  /** Follows the components "code" and "advice". Returns false if there is no such record. */
  private boolean followRecord(String name) {
    for (ClassNode type : classes) {
      if (type.name.equals(name) && type.recordComponents != null) {
        Method constructors = new Method(name, "<init>", "");
        follow(new Factory(constructors, slot(type, "code"), slot(type, "advice"), false));
        return true;
      }
    }
    return false;
  }

  private static int slot(ClassNode record, String component) {
    return IntStream.rangeClosed(1, record.recordComponents.size())
        .filter(i -> record.recordComponents.get(i - 1).name.equals(component))
        .findFirst()
        .orElse(NONE);
  }

  private void follow(Factory factory) {
    if (!followed.add(factory)) {
      return;
    }
    for (ClassNode type : classes) {
      for (MethodNode method : type.methods) {
        for (AbstractInsnNode instruction : method.instructions) {
          if (factory.method.calledBy(instruction)) {
            followCall(factory, type, method, instruction);
          }
        }
      }
    }
  }

  private void followCall(
      Factory factory, ClassNode type, MethodNode caller, AbstractInsnNode call) {
    ArgumentSources sources = new ArgumentSources(type.name, caller);
    Set<AbstractInsnNode> advice =
        factory.advice == NONE ? Set.of() : sources.of(call, factory.advice);
    int adviceParameter = advice.stream().mapToInt(sources::parameter).max().orElse(NONE);
    boolean hasAdvice =
        factory.advised
            || advice.stream().anyMatch(each -> sources.parameter(each) == NONE && !isEmpty(each))
            || addsAdvice(caller, call, sources);
    Set<AbstractInsnNode> codes = sources.of(call, factory.code);
    if (codes.isEmpty()) {
      computing.add(type.name);
    }
    for (AbstractInsnNode source : codes) {
      if (source instanceof LdcInsnNode constant) {
        all.add((String) constant.cst);
        if (hasAdvice || adviceParameter != NONE) {
          advised.add((String) constant.cst);
        }
      } else if (sources.parameter(source) != NONE) {
        Method method = new Method(type.name, caller.name, caller.desc);
        follow(new Factory(method, sources.parameter(source), adviceParameter, hasAdvice));
      } else if (!followRecord(holderOfCode(source))) {
        computing.add(type.name);
      }
    }
  }

  /** The class whose field or method "code" an instruction reads; otherwise empty. */
  private static String holderOfCode(AbstractInsnNode source) {
    if (source instanceof FieldInsnNode field && field.name.equals("code")) {
      return field.owner;
    }
    return source instanceof MethodInsnNode call && call.name.equals("code") ? call.owner : "";
  }

  private static boolean isEmpty(AbstractInsnNode source) {
    return source instanceof LdcInsnNode constant && constant.cst.equals("");
  }

  private static boolean addsAdvice(
      MethodNode caller, AbstractInsnNode created, ArgumentSources sources) {
    return List.of(caller.instructions.toArray()).stream()
        .anyMatch(
            each ->
                each instanceof MethodInsnNode call
                    && call.name.equals("withAdvice")
                    && sources.of(call, 0).contains(created));
  }
}
