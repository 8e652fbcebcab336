package io.gossip;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Denies an integration test its second attempt. Use it for checks of stored data, duplicates or
 * tokens, where an intermittent failure is a bug in the product until proven otherwise.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(FirstFailure.class)
public @interface NoRetry {}
