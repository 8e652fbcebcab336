package io.gossip.integration.cluster;

import io.gossip.interop.LoopbackPorts;
import io.vertx.core.Vertx;
import io.vertx.ext.web.tests.handler.SessionHandlerTestBase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;

/** Vert.x Web's tests of a session store, against {@code Gossip.sessionStore()} with Raft. */
public class SessionStoreSuite extends SessionHandlerTestBase {
  private final DataMembers members = new DataMembers();

  /** The inherited tests use a fixed port. It is always free in a network namespace. */
  @BeforeAll
  public static void requirePort() {
    Assumptions.assumeTrue(LoopbackPorts.free(8080), "needs port 8080");
  }

  @Override
  @BeforeEach
  public void setUp(Vertx vertx) throws Exception {
    super.setUp(vertx);
    members.start(members.inMemory(2));
    store = members.start(vertx, members.inMemory(2)).gossip().sessionStore();
  }

  @AfterEach
  public void closeMembers() {
    members.close();
  }
}
