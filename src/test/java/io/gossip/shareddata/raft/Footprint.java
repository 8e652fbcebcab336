package io.gossip.shareddata.raft;

import io.gossip.shareddata.raft.model.Host;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Estimates the heap that one simulated node retains, independently of the garbage collector. */
final class Footprint {
  private static final int OBJECT_BYTES = 32;

  private Footprint() {}

  static long of(Object root) {
    Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());
    Deque<Object> pending = new ArrayDeque<>(List.of(root));
    long bytes = 0;
    while (!pending.isEmpty()) {
      Object next = pending.remove();
      if (!(next instanceof Host) && visited.add(next)) {
        bytes += OBJECT_BYTES + (next instanceof byte[] array ? array.length : 0);
        references(next).stream().filter(Objects::nonNull).forEach(pending::add);
      }
    }
    return bytes;
  }

  private static Collection<?> references(Object object) {
    if (object instanceof Object[] array) {
      return Arrays.asList(array);
    }
    if (object instanceof Collection<?> collection) {
      return collection;
    }
    if (object instanceof Map<?, ?> map) {
      return List.of(map.keySet(), map.values());
    }
    List<Object> values = new ArrayList<>();
    for (Class<?> type = object.getClass();
        type.getName().startsWith("io.");
        type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers()) && !field.getType().isPrimitive()) {
          field.setAccessible(true);
          try {
            values.add(field.get(object));
          } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
          }
        }
      }
    }
    return Collections.unmodifiableList(values);
  }
}
