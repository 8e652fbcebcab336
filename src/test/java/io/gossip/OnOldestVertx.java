package io.gossip;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Also runs a {@link Slow} test on the oldest Vert.x, where all quick tests run. Use it for code
 * that depends on Vert.x internals or on undocumented behavior.
 */
@Tag("oldest-vertx")
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface OnOldestVertx {}
