package io.gossip.config;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Marks the field of a member's top-level option with the part that uses it. The options without a
 * mark are sections, or apply only to Raft.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface UsedBy {
  Part value();

  /** A part that not every member has. */
  enum Part {
    /** The clustered event bus, which only the cluster manager has. */
    EVENT_BUS,
    /** Shared data, with Raft or any other backend. */
    ANY_BACKEND;

    /** The names of the options that are marked with this part. */
    public Set<String> optionsIn(Class<?> options) {
      return Arrays.stream(options.getDeclaredFields())
          .filter(field -> field.isAnnotationPresent(UsedBy.class))
          .filter(field -> field.getAnnotation(UsedBy.class).value() == this)
          .map(Field::getName)
          .collect(Collectors.toUnmodifiableSet());
    }
  }
}
