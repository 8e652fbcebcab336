package io.gossip.packaging;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a test with the path of each manifest below {@code deploy/kubernetes}. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ParameterizedTest
@ValueSource(
    strings = {
      "gossip.yaml",
      "clustered/vertx.yaml",
      "clustered/statefulset.yaml",
      "member/storefront.yaml",
      "shared-data/storefront.yaml"
    })
@interface ForEachManifest {}
