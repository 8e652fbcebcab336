package io.gossip.shareddata.encoding;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputFilter.FilterInfo;
import java.io.ObjectInputFilter.Status;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.security.Security;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Java serialization of map keys and values, restricted to the JDK's value types and the classes
 * that the JVM's filter allows.
 *
 * <p>A class on which that filter is undecided is refused, although Java would accept it. A filter
 * that only lists the application's classes is therefore safe, and needs no {@code !*}, which would
 * also affect every other stream in the JVM.
 */
final class JavaValues {
  private static final String PROPERTY = "jdk.serialFilter";

  /** Includes the superclasses, serial proxies and parts that these types write. */
  private static final ObjectInputFilter VALUE_TYPES =
      ObjectInputFilter.Config.createFilter(
          """
          java.lang.Boolean java.lang.Character java.lang.Number java.lang.Byte java.lang.Short
          java.lang.Integer java.lang.Long java.lang.Float java.lang.Double java.lang.Enum
          java.lang.String java.lang.String$CaseInsensitiveComparator
          java.math.* java.time.** java.net.URI java.sql.Date java.sql.Time java.sql.Timestamp
          java.util.UUID java.util.Date java.util.Locale java.util.Currency java.util.BitSet
          java.util.ArrayList java.util.LinkedList java.util.ArrayDeque java.util.PriorityQueue
          java.util.Vector java.util.Stack java.util.Hashtable java.util.Properties
          java.util.HashSet java.util.LinkedHashSet java.util.TreeSet
          java.util.HashMap java.util.LinkedHashMap java.util.TreeMap java.util.AbstractMap$*
          java.util.EnumMap java.util.EnumSet$* java.util.RegularEnumSet java.util.JumboEnumSet
          java.util.Arrays$ArrayList java.util.Collections$* java.util.Comparators$*
          java.util.CollSer java.util.ImmutableCollections$*
          java.util.concurrent.CopyOnWriteArray* java.util.concurrent.Concurrent*
          java.util.concurrent.locks.ReentrantLock*
          java.util.concurrent.locks.AbstractQueuedSynchronizer
          java.util.concurrent.locks.AbstractOwnableSynchronizer\
          """
              .replaceAll("\\s+", ";"));

  private JavaValues() {}

  /**
   * Serializes a value, and reads it back to find all classes that a later read would refuse. The
   * written classes alone would omit the results of {@code readResolve}.
   *
   * @throws IllegalArgumentException if it cannot be serialized, or could not be read
   */
  static byte[] write(Object value) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Map<String, Class<?>> written = new HashMap<>();
    String name = value.getClass().getTypeName();
    try (ObjectOutputStream out =
        new ObjectOutputStream(bytes) {
          @Override
          protected void annotateClass(Class<?> type) {
            written.put(type.getName(), type);
          }
        }) {
      out.writeObject(value);
      out.flush();
      byte[] content = bytes.toByteArray();
      FilteredInput trial = new FilteredInput(content, written::get, Status.ALLOWED);
      trial.readObject();
      if (!trial.refused.isEmpty()) {
        throw new IllegalArgumentException(
            "Cannot use %s in a cluster-wide map: %s.\nUse JSON or ClusterSerializable instead, or start every node with %s"
                .formatted(name, trial.refusal(), trial.remedy()));
      }
      return content;
    } catch (IOException | ClassNotFoundException e) {
      throw new IllegalArgumentException("Cannot serialize " + name + ": " + e.getMessage(), e);
    }
  }

  /**
   * Deserializes a value. No code of a refused class runs.
   *
   * @throws IllegalStateException if a class is refused or missing, or rejects the data
   */
  static Object read(byte[] content, ClassLoader loader) {
    FilteredInput in = null;
    try {
      in = new FilteredInput(content, name -> find(name, loader), Status.REJECTED);
      return in.readObject();
    } catch (IOException | ClassNotFoundException e) {
      String problem =
          in == null || in.refused.isEmpty()
              ? e.getMessage()
              : "%s.\nIf your application has stored it, start every node with %s, and add your classes in its fields, separated by semicolons. Otherwise remove the entry"
                  .formatted(in.refusal(), in.remedy());
      throw new IllegalStateException("Cannot deserialize a map key or value: " + problem, e);
    }
  }

  private static @Nullable Class<?> find(String name, ClassLoader loader) {
    try {
      return Class.forName(name, false, loader);
    } catch (ClassNotFoundException e) {
      return null;
    }
  }

  private interface Classes {
    @Nullable Class<?> named(String name);
  }

  /** The sizes of a check, with a class that no pattern matches. */
  private record Sizes(
      Class<?> serialClass, long arrayLength, long depth, long references, long streamBytes)
      implements FilterInfo {
    static Sizes of(FilterInfo info) {
      return new Sizes(
          byte[].class, info.arrayLength(), info.depth(), info.references(), info.streamBytes());
    }
  }

  /** Reads from memory, so it need not be closed. */
  private static final class FilteredInput extends ObjectInputStream {
    private final Set<String> refused = new LinkedHashSet<>();
    private final Classes classes;

    /**
     * Creates a stream that notes each refused class, and gives it the status {@code ifRefused}.
     */
    FilteredInput(byte[] content, Classes classes, Status ifRefused) throws IOException {
      super(new ByteArrayInputStream(content));
      this.classes = classes;
      ObjectInputFilter ofJvm = getObjectInputFilter();
      setObjectInputFilter(
          info -> check(info, ofJvm == null ? any -> Status.UNDECIDED : ofJvm, ifRefused));
    }

    private Status check(FilterInfo info, ObjectInputFilter filter, Status ifRefused) {
      Status ofJvm = filter.checkInput(info);
      Class<?> type = info.serialClass();
      if (type == null || ofJvm == Status.ALLOWED) {
        return ofJvm;
      }
      // The elements of an array are checked one by one.
      if (ofJvm == Status.UNDECIDED
          && (type.isArray() || VALUE_TYPES.checkInput(info) == Status.ALLOWED)) {
        return Status.ALLOWED;
      }
      // Naming the class would not help against a limit such as maxdepth.
      if (ofJvm == Status.REJECTED && filter.checkInput(Sizes.of(info)) == Status.REJECTED) {
        return Status.REJECTED;
      }
      while (type.isArray()) {
        type = type.getComponentType();
      }
      refused.add(type.getName());
      return ifRefused;
    }

    @Override
    protected Class<?> resolveClass(ObjectStreamClass type)
        throws IOException, ClassNotFoundException {
      Class<?> found = classes.named(type.getName());
      // A class loader does not find primitive types.
      return found == null ? super.resolveClass(type) : found;
    }

    String refusal() {
      return PROPERTY + " does not allow " + String.join(", ", refused);
    }

    /** The first matching pattern decides, so the present ones go last. */
    String remedy() {
      String present = System.getProperty(PROPERTY, Security.getProperty(PROPERTY));
      return "-D%s='%s%s'"
          .formatted(PROPERTY, String.join(";", refused), present == null ? "" : ";" + present);
    }
  }
}
