package io.gossip.integration.cluster;

import io.gossip.Slow;
import org.junit.Rule;
import org.junit.experimental.categories.Category;

/** Vert.x's own tests, through {@code Gossip.sharedData()} on PostgreSQL. */
@Category(Slow.class)
public class MemberPostgresAsynchronousLockTest extends PostgresAsynchronousLockTest {
  @Rule public final DataMembers members = new DataMembers();

  @Override
  protected void startNodes(int count) {
    vertices = members.forVertxTests(count, POSTGRES::agreement);
  }
}
