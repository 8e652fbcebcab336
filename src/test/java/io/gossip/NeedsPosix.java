package io.gossip;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Skips a test on Windows. If only one assertion needs POSIX, use {@link Platform#POSIX} or {@link
 * FileModes} instead, so that the rest of the test runs.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(PlatformCondition.class)
public @interface NeedsPosix {
  /** Completes "needs POSIX: ", for example with "symbolic links". */
  String value();
}
