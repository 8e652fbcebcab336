package io.gossip.integration.cluster;

import static io.gossip.Futures.within;

import io.gossip.app.Gossip;
import io.gossip.integration.cluster.DataMembers.Member;
import io.gossip.testing.FakeGossip;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.spi.cluster.ClusteredNode;
import java.util.ArrayList;
import java.util.List;

/** The ways in which members get their shared data. */
enum EveryBackend {
  RAFT,
  POSTGRES,
  MANAGER,

  /** An agreement of the application, which implements none of the optional methods. */
  OWN,

  FAKE;

  /** Starts three members with the same data, or three shares of one fake. */
  List<Member> start(DataMembers members, PostgresServer postgres) throws Exception {
    List<Member> started = new ArrayList<>();
    while (started.size() < 3) {
      started.add(
          switch (this) {
            case RAFT -> members.start(members.inMemory(3));
            case MANAGER ->
                share(members.startManager(new GossipClusterManager(members.inMemory(3))));
            case POSTGRES, OWN ->
                members.start(
                    members.vertx(), members.managers.withoutRaft(), () -> agreement(postgres));
            case FAKE -> share(started.isEmpty() ? fake(members) : started.getFirst().vertx());
          });
    }
    return started;
  }

  private static Member share(Vertx vertx) throws Exception {
    return new Member(vertx, within(30, Gossip.start(vertx)));
  }

  private static Vertx fake(DataMembers members) {
    Vertx vertx = members.vertx();
    FakeGossip.create(vertx);
    return vertx;
  }

  private Agreement agreement(PostgresServer postgres) {
    Agreement database = new PostgresAgreement(postgres.database());
    return this == OWN ? new Own(database) : database;
  }

  private record Own(Agreement database) implements Agreement {
    @Override
    public void joined(Vertx vertx, ClusteredNode node) {
      database.joined(vertx, node);
    }

    @Override
    public <K, V> Future<AsyncMap<K, V>> map(String name) {
      return database.map(name);
    }

    @Override
    public Future<Lock> lock(String name, long timeoutMillis) {
      return database.lock(name, timeoutMillis);
    }

    @Override
    public Future<Counter> counter(String name) {
      return database.counter(name);
    }

    @Override
    public Future<Void> leave() {
      return database.leave();
    }
  }
}
