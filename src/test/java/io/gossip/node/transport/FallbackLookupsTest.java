package io.gossip.node.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.node.HandTimers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class FallbackLookupsTest {
  private static final List<InetAddress> FOUND = List.of(InetAddress.getLoopbackAddress());

  private final List<Promise<List<InetAddress>>> system = new ArrayList<>();
  private final List<Promise<List<InetAddress>>> fallback = new ArrayList<>();
  private final HandTimers timers = new HandTimers();
  private long now;
  private final FallbackLookups lookups =
      new FallbackLookups(
          timers.vertx(),
          new SharedLookups<>(() -> now, host -> Future.future(system::add)),
          new SharedLookups<>(() -> now, host -> Future.future(fallback::add)));

  private Future<List<InetAddress>> lookUpAt(int second) {
    now = TimeUnit.SECONDS.toNanos(second);
    return lookups.lookUp("seed");
  }

  @Test
  void aWorkingSystemResolverIsSharedButNotCached() {
    List<Future<List<InetAddress>>> calls = List.of(lookUpAt(0), lookUpAt(1));
    system.get(0).complete(FOUND);
    assertThat(calls).allMatch(call -> FOUND.equals(call.result()));
    assertThat(lookUpAt(1).isComplete()).isFalse();
    assertThat(system).hasSize(2);
    assertThat(fallback).isEmpty();
  }

  @Test
  void theFallbackOverridesAFailure() {
    Future<List<InetAddress>> call = lookUpAt(0);
    system.get(0).fail("cached");
    fallback.get(0).complete(FOUND);
    assertThat(call.result()).isEqualTo(FOUND);
    assertThat(timers.set()).isEmpty();
  }

  @Test
  void theFailureOfTheSystemResolverIsReported() {
    Future<?> call = lookUpAt(0);
    system.get(0).fail("system");
    fallback.get(0).fail("fallback");
    assertThat(call.cause()).hasMessage("system");
  }

  @Test
  void aSlowFallbackDelaysAFailureByOneSecondAndServesTheNextCall() {
    Future<?> first = lookUpAt(0);
    system.get(0).fail("system");
    assertThat(timers.set()).containsExactly(1_000L);
    timers.fire();
    assertThat(first.cause()).hasMessage("system");

    Future<List<InetAddress>> second = lookUpAt(1);
    system.get(1).fail("cached");
    fallback.get(0).complete(FOUND);
    assertThat(second.result()).isEqualTo(FOUND);
  }

  @Test
  void hangingLookupsNeitherPileUpNorHideARecovery() {
    List<Future<List<InetAddress>>> calls = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      calls.add(lookUpAt(i / 10));
    }
    assertThat(fallback).hasSize(2);
    fallback.get(1).complete(FOUND);
    assertThat(calls).allMatch(call -> FOUND.equals(call.result()));

    Future<List<InetAddress>> next = lookUpAt(5);
    fallback.get(0).fail("timeout");
    lookUpAt(5);
    fallback.get(2).complete(FOUND);
    assertThat(next.result()).isEqualTo(FOUND);
    system.get(0).fail("timeout");
    assertThat(system).hasSize(1);
    assertThat(fallback).hasSize(3);
  }

  @Test
  void aSlowSystemResolverMayKnowMoreThanTheFallback() {
    lookUpAt(0);
    Future<List<InetAddress>> call = lookUpAt(2);
    fallback.get(0).fail("unknown");
    system.get(0).complete(FOUND);
    assertThat(call.result()).isEqualTo(FOUND);
  }
}
