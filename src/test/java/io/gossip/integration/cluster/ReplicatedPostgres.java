package io.gossip.integration.cluster;

import static io.gossip.Futures.await;

import io.gossip.harness.Poll;
import io.gossip.harness.Processes;
import io.gossip.node.LoopbackDns;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.pgclient.PgConnectOptions;
import java.time.Duration;
import java.util.concurrent.TimeoutException;

/**
 * A PostgreSQL primary, its synchronous standby, and a DNS name that leads to one of them. It needs
 * a network namespace of its own, in which resolv.conf names 127.0.0.1.
 */
final class ReplicatedPostgres implements AutoCloseable {
  private static final String NAME = "database.test";
  private static final String FIRST_HOST = "127.0.0.2";
  private static final String SECOND_HOST = "127.0.0.3";
  private static final int PORT = 5432;
  private static final Poll POLL = new Poll(Duration.ofSeconds(30), 20);

  /** The primary before the failover. */
  final PostgresServer first = new PostgresServer(FIRST_HOST, PORT, command -> command);

  /** The primary after the failover. */
  final PostgresServer second = new PostgresServer(SECOND_HOST, PORT, command -> command);

  private final Vertx vertx = Vertx.vertx();
  private final Context dnsContext = vertx.getOrCreateContext();
  private final LoopbackDns dns;

  ReplicatedPostgres() throws Exception {
    dns = new LoopbackDns(vertx, "127.0.0.1", 53).host(NAME, FIRST_HOST);
  }

  void open() throws Exception {
    first.open();
    second.openAsStandbyOf(first);
    requireStandby("*");
    awaitTrue(first, "EXISTS (SELECT FROM pg_stat_replication WHERE sync_state = 'sync')");
  }

  /** Connects by name. */
  PgConnectOptions database() {
    return first.database().setHost(NAME);
  }

  /**
   * Lets commits reach the standby but withholds their responses, and returns once some are
   * waiting. A client that repeats such a write after the failover applies it twice.
   */
  void withholdCommitResponses() throws Exception {
    requireStandby("absent");
    awaitTrue(first, "count(*) >= 2 FROM pg_stat_activity WHERE wait_event = 'SyncRep'");
  }

  /** Drops all packets from and to the first host. */
  void silenceFirstHost() throws Exception {
    String rules =
        """
        table ip silence {
          chain in { type filter hook input priority 0; ip saddr %1$s drop; ip daddr %1$s drop; }
        }"""
            .formatted(FIRST_HOST);
    Processes.runChecked(new ProcessBuilder("nft", rules), 20);
  }

  /** Starts the stopped first server as a standby that applies no further changes. */
  void returnFirstAsLaggingStandby() throws Exception {
    first.startAsStandbyOf(second);
    first.sql("SELECT pg_wal_replay_pause()");
    awaitTrue(first, "pg_get_wal_replay_pause_state() = 'paused'");
  }

  /** Points the name to the second host, between two DNS queries. */
  void moveName() throws TimeoutException {
    Promise<Void> moved = Promise.promise();
    dnsContext.runOnContext(
        _ -> {
          try {
            dns.forget(NAME);
            dns.host(NAME, SECOND_HOST);
            moved.complete();
          } catch (Exception e) {
            moved.fail(e);
          }
        });
    await(moved.future());
  }

  private void requireStandby(String name) throws TimeoutException {
    first.sql("ALTER SYSTEM SET synchronous_standby_names = '" + name + "'");
    first.sql("SELECT pg_reload_conf()");
  }

  private static void awaitTrue(PostgresServer server, String condition) throws Exception {
    POLL.untilEqual(
        condition, true, () -> server.sql("SELECT " + condition).iterator().next().getBoolean(0));
  }

  @Override
  public void close() throws TimeoutException {
    try (first;
        second) {
      await(vertx.close());
    }
  }
}
