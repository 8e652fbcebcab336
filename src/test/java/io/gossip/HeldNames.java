package io.gossip;

import io.gossip.member.internal.Newest;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Searches an object graph for names, so that a test finds a leak in any table, including tables
 * that are added later. Caches of a fixed size ({@link Newest}) are skipped.
 */
public final class HeldNames {
  private record Held(Object value, String field) {}

  private HeldNames() {}

  /** The number of matching strings below the root, by the field that leads to them. */
  public static Map<String, Integer> in(Object root, Predicate<String> matches) {
    Map<String, Integer> found = new TreeMap<>();
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Deque<Held> open = new ArrayDeque<>();
    open.add(new Held(root, "root"));
    while (!open.isEmpty()) {
      Held held = open.remove();
      Object value = held.value();
      if (value instanceof String text) {
        if (matches.test(text)) {
          found.merge(held.field(), 1, Integer::sum);
        }
      } else if (value != null && !(value instanceof Newest) && seen.add(value)) {
        expand(held, open);
      }
    }
    return found;
  }

  private static void expand(Held held, Deque<Held> open) {
    Object value = held.value();
    if (value instanceof Map<?, ?> map) {
      open.add(new Held(map.keySet().toArray(), held.field()));
      open.add(new Held(map.values().toArray(), held.field()));
    } else if (value instanceof Collection<?> collection) {
      open.add(new Held(collection.toArray(), held.field()));
    } else if (value instanceof Object[] array) {
      Arrays.stream(array).forEach(each -> open.add(new Held(each, held.field())));
    } else if (value instanceof Optional<?> optional) {
      optional.ifPresent(each -> open.add(new Held(each, held.field())));
    }
    for (Class<?> type = value.getClass(); ofTheProduct(type); type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers()) && !field.getType().isPrimitive()) {
          open.add(new Held(read(field, value), type.getSimpleName() + "." + field.getName()));
        }
      }
    }
  }

  /** The simulator, and the codecs' cache that its peers share, are not part of one peer. */
  private static boolean ofTheProduct(Class<?> type) {
    String name = type.getName();
    return name.startsWith("io.gossip.")
        && !name.startsWith("io.gossip.sim.")
        && !name.startsWith("io.gossip.core.wire.");
  }

  private static Object read(Field field, Object owner) {
    try {
      field.setAccessible(true);
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new LinkageError("cannot read " + field, e);
    }
  }
}
