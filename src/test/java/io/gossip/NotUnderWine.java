package io.gossip;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/** Skips a test under Wine, which differs from Windows in something that the test depends on. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(PlatformCondition.class)
public @interface NotUnderWine {
  /** Completes "Wine ", for example with "does not enforce file locks". */
  String value();
}
