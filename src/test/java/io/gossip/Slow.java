package io.gossip;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks tests that take more than about two seconds of real time, or that need a program other than
 * the JDK. They run in the suite of their package. JUnit 4 classes use
 * {@code @Category(Slow.class)}, which yields the same tag.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Tag("io.gossip.Slow")
public @interface Slow {}
