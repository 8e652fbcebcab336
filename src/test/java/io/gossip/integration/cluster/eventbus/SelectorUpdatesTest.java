package io.gossip.integration.cluster.eventbus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SelectorUpdatesTest {
  private final List<String> applied = new ArrayList<>();
  private final List<Runnable> background = new ArrayList<>();
  private final SelectorUpdates updates =
      new SelectorUpdates(
          new RegistrationListener() {
            @Override
            public void registrationsUpdated(RegistrationUpdateEvent event) {
              applied.add(event.address() + " at " + event.registrations().get(0).nodeId());
            }

            @Override
            public boolean wantsUpdatesFor(String address) {
              return false;
            }
          },
          background::add);

  private void update(String address, String node) {
    updates.registrationsUpdated(
        new RegistrationUpdateEvent(address, List.of(new RegistrationInfo(node, 0, false))));
  }

  @Test
  void peerNeverCallsTheSelectorAndOnlyTheLatestListIsApplied() {
    update("a", "old");
    update("a", "new");
    assertEquals(List.of(), applied);
    assertTrue(updates.wantsUpdatesFor("a"), "a pending list must not become stale");

    background.forEach(Runnable::run);

    assertEquals(List.of("a at new"), applied);
    assertFalse(updates.wantsUpdatesFor("a"));
  }

  @Test
  void senderAppliesThePendingUpdateOfItsAddressFirst() {
    update("a", "x");
    update("b", "y");

    updates.beforeSending("b");
    assertEquals(List.of("b at y"), applied);

    background.forEach(Runnable::run);
    assertEquals(List.of("b at y", "a at x"), applied);
  }
}
