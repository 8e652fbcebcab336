package io.gossip.integration.cluster;

import static io.gossip.Futures.await;
import static io.gossip.Futures.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Slow;
import io.gossip.app.Gossip;
import io.gossip.integration.cluster.DataMembers.Member;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.pgclient.PgBuilder;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Two members that pass a {@link PostgresAgreement} to {@code Gossip.start}. */
@Category(Slow.class)
public class MemberPostgresTest {
  @ClassRule public static final PostgresServer POSTGRES = new PostgresServer();

  /** Longer than the test, so that only a release frees a lock. */
  private static final long LEASE_MILLIS = 600_000;

  /** A lock that is not renewed while Vert.x closes expires within the wait for the verticles. */
  private static final long SHORT_LEASE_MILLIS = 5_000;

  @Rule public final DataMembers members = new DataMembers();

  private final AtomicInteger created = new AtomicInteger();

  private Supplier<Agreement> agreement(Vertx vertx) {
    return () -> {
      created.incrementAndGet();
      var pool = PgBuilder.pool().connectingTo(POSTGRES.database()).using(vertx).build();
      return new PostgresAgreement(pool).leaseMillis(LEASE_MILLIS);
    };
  }

  private Member start() throws Exception {
    Vertx vertx = members.vertx();
    return members.start(vertx, members.managers.withoutRaft(), agreement(vertx));
  }

  @Test
  public void aPoolOfTheSupplierOutlastsTheLocksOfAClosingVertx() throws Exception {
    Member first = start();
    Member second = start();
    FencedLock held = (FencedLock) within(30, first.data().getLock("report"));

    first.close();

    FencedLock next = (FencedLock) within(30, second.data().getLock("report"));
    assertThat(next.fence()).isGreaterThan(held.fence());
    assertThat(second.stats().containsKey("notReady")).isFalse();
  }

  @Test
  public void aLockOutlastsTheStopOfAVerticleWithoutAShare() throws Exception {
    Vertx vertx = members.vertx();
    Supplier<Agreement> shortLeases =
        () -> ((PostgresAgreement) agreement(vertx).get()).leaseMillis(SHORT_LEASE_MILLIS);
    Member first = members.start(vertx, members.managers.withoutRaft(), shortLeases);
    Member second = start();
    FencedLock lock = (FencedLock) within(30, first.data().getLock("job"));
    Promise<Boolean> heldAtTheEnd = Promise.promise();
    VerticleBase job =
        new VerticleBase() {
          @Override
          public Future<?> stop() {
            return vertx
                .timer(SHORT_LEASE_MILLIS + 1_000)
                .compose(_ -> lock.held())
                .onComplete(heldAtTheEnd);
          }
        };
    await(vertx.deployVerticle(job));
    Future<Boolean> takenAfterTheJob =
        second
            .data()
            .getLockWithTimeout("job", 60_000)
            .map(_ -> heldAtTheEnd.future().isComplete());

    first.close();

    assertThat(await(heldAtTheEnd.future())).isTrue();
    assertThat(within(30, takenAfterTheJob)).isTrue();
  }

  @Test
  public void laterCallersShareTheFirstAgreement() throws Exception {
    Member member = start();

    await(Gossip.start(member.vertx(), agreement(member.vertx())));
    Member plain = new Member(member.vertx(), await(Gossip.start(member.vertx())));

    assertThat(member.increment() + 1).isEqualTo(plain.increment());
    assertThat(created).hasValue(1);
  }
}
