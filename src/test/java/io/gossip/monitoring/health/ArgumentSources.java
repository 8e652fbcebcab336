package io.gossip.monitoring.health;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/**
 * For each call in a method, the instructions that can have produced its arguments. It looks
 * through local variables. A parameter of the method appears as a load of its slot.
 */
final class ArgumentSources extends SourceInterpreter {
  private final Map<AbstractInsnNode, List<Set<AbstractInsnNode>>> calls = new HashMap<>();
  private final Map<AbstractInsnNode, Integer> parameters = new HashMap<>();

  ArgumentSources(String owner, MethodNode method) {
    super(Opcodes.ASM9);
    try {
      new Analyzer<>(this).analyze(owner, method);
    } catch (AnalyzerException e) {
      throw new AssertionError("cannot analyze " + owner + "." + method.name, e);
    }
  }

  /** The receiver of a call counts as its argument 0. */
  Set<AbstractInsnNode> of(AbstractInsnNode call, int argument) {
    List<Set<AbstractInsnNode>> arguments = calls.get(call);
    return argument < arguments.size() ? arguments.get(argument) : Set.of();
  }

  /** Returns the position of a parameter, counted like an argument; -1 for any other source. */
  int parameter(AbstractInsnNode source) {
    return parameters.getOrDefault(source, -1);
  }

  @Override
  public SourceValue newParameterValue(boolean instanceMethod, int local, Type type) {
    AbstractInsnNode load = new VarInsnNode(Opcodes.ALOAD, local);
    parameters.put(load, parameters.size());
    return new SourceValue(type.getSize(), load);
  }

  @Override
  public SourceValue copyOperation(AbstractInsnNode copy, SourceValue value) {
    return value;
  }

  @Override
  public SourceValue naryOperation(AbstractInsnNode call, List<? extends SourceValue> values) {
    calls.put(call, values.stream().map(value -> value.insns).toList());
    return super.naryOperation(call, values);
  }
}
