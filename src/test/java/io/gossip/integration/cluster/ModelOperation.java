package io.gossip.integration.cluster;

import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;

/**
 * What an operation on a map key, counter or lock does when it runs alone. States and results are
 * strings, and every object starts as {@link #NOTHING}.
 *
 * @param result the result in a given state
 * @param next the state afterwards, or {@code null} if the operation is impossible in that state
 */
record ModelOperation(
    Kind kind,
    String object,
    String arguments,
    UnaryOperator<String> result,
    UnaryOperator<String> next) {
  /** An absent value or result, a counter at zero, or a lock that was never taken. */
  static final String NOTHING = "";

  private static final String HELD = "held ";

  enum Kind {
    PUT,
    GET,
    PUT_IF_ABSENT,
    REPLACE_IF_PRESENT,
    REMOVE,
    INCREMENT,
    GET_COUNT,
    COMPARE_AND_SET,
    LOCK,
    RELEASE
  }

  static ModelOperation put(String key, String value) {
    return new ModelOperation(Kind.PUT, key, value, _ -> NOTHING, _ -> value);
  }

  static ModelOperation get(String key) {
    return new ModelOperation(Kind.GET, key, "", old -> old, old -> old);
  }

  static ModelOperation putIfAbsent(String key, String value) {
    return new ModelOperation(
        Kind.PUT_IF_ABSENT, key, value, old -> old, old -> old.equals(NOTHING) ? value : old);
  }

  static ModelOperation replaceIfPresent(String key, String expected, String value) {
    return new ModelOperation(
        Kind.REPLACE_IF_PRESENT,
        key,
        expected + " " + value,
        old -> String.valueOf(old.equals(expected)),
        old -> old.equals(expected) ? value : old);
  }

  static ModelOperation remove(String key) {
    return new ModelOperation(Kind.REMOVE, key, "", old -> old, _ -> NOTHING);
  }

  static ModelOperation increment(String counter) {
    return onCounter(Kind.INCREMENT, counter, "", old -> old + 1, old -> old + 1);
  }

  static ModelOperation getCount(String counter) {
    return onCounter(Kind.GET_COUNT, counter, "", old -> old, old -> old);
  }

  static ModelOperation compareAndSet(String counter, long expected, long value) {
    return onCounter(
        Kind.COMPARE_AND_SET,
        counter,
        expected + " " + value,
        old -> old == expected,
        old -> old == expected ? value : old);
  }

  /** Possible only while the lock is free, and with a greater token than all before. */
  static ModelOperation lock(String name, long token) {
    return new ModelOperation(
        Kind.LOCK,
        name,
        "token " + token,
        _ -> NOTHING,
        old -> !old.startsWith(HELD) && token > number(old) ? HELD + token : null);
  }

  static ModelOperation release(String name, long token) {
    return new ModelOperation(
        Kind.RELEASE,
        name,
        "token " + token,
        _ -> NOTHING,
        old -> old.equals(HELD + token) ? String.valueOf(token) : null);
  }

  /** Whether a failed call can have an effect that other calls see. */
  boolean writesDespiteFailure() {
    return kind != Kind.GET && kind != Kind.GET_COUNT && kind != Kind.LOCK;
  }

  private static ModelOperation onCounter(
      Kind kind, String name, String arguments, LongFunction<?> result, LongUnaryOperator next) {
    return new ModelOperation(
        kind,
        name,
        arguments,
        old -> String.valueOf(result.apply(number(old))),
        old -> String.valueOf(next.applyAsLong(number(old))));
  }

  private static long number(String state) {
    return state.equals(NOTHING) ? 0 : Long.parseLong(state);
  }

  @Override
  public String toString() {
    return (kind + " " + object + " " + arguments).strip();
  }
}
