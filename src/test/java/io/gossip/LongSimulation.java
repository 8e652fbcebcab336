package io.gossip;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks seeded tests that compute for more than about two seconds and never wait for a real clock.
 * They run in the suite of their package. Their duration depends on the machine, so they must not
 * have a timeout. They fail if an {@code assert} of the services or of Raft does.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("simulation")
@ExtendWith(FailedAsserts.Extension.class)
public @interface LongSimulation {}
