package io.gossip.shareddata.postgres;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.sqlclient.SqlConnection;
import io.vertx.sqlclient.Tuple;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connections that the backend opens itself, so that it can close those that are silent.
 *
 * <p>A slow statement is as silent as a host that is gone. To tell them apart, a further connection
 * asks which server is behind the address. A silent connection to another server is closed at once;
 * one to the same server only after the deadline of its statement.
 */
final class OwnConnections implements Connections {
  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.GossipClusterManager");
  private static final long SILENCE_MILLIS = 3_000;
  private static final long CHECK_MILLIS = 500;

  /** An idle connection is tested this often, so that no write is the first to find it dead. */
  private static final long IDLE_MILLIS = 5_000;

  /** Differs between the servers of a replicated database, unlike its system identifier. */
  private static final String SERVER =
      "SELECT extract(epoch FROM pg_postmaster_start_time())::text";

  private final Sockets sockets;
  private final Transactions transactions;
  private final PostgresThread thread;
  private final int maxConnections;
  private final long timeoutMillis;
  private final Consumer<Throwable> cannotGrow;
  private final List<Link> links = new ArrayList<>();
  private final Deque<Link> idle = new ArrayDeque<>();
  private final SequencedSet<Promise<SqlConnection>> waiting = new LinkedHashSet<>();

  /** The server that was identified last. */
  private String server = "";

  private long openedAt;
  private long growthResumesAt = PostgresThread.now();
  private boolean checking;
  private boolean lending;

  /** One connection, from the first attempt to connect until it is closed. */
  private static final class Link {
    final Sockets.Socket socket;
    @Nullable SqlConnection connection;
    String server = "";
    @Nullable Promise<?> response;
    long sentAt;

    Link(Sockets.Socket socket) {
      this.socket = socket;
    }

    boolean isOpening() {
      return connection == null;
    }

    long millisSinceSent() {
      return PostgresThread.now() - sentAt;
    }

    boolean isSilent() {
      return response != null && millisSinceSent() >= SILENCE_MILLIS;
    }

    /** Whether it will soon be free for a call that waits. */
    boolean isWorking() {
      return !isOpening() && response != null && !isSilent();
    }
  }

  /**
   * Opens no connection before the first is borrowed.
   *
   * @param cannotGrow receives a failure to connect that fails no call, as others still work
   */
  OwnConnections(
      Sockets sockets,
      Transactions transactions,
      PostgresThread thread,
      int maxConnections,
      long timeoutMillis,
      Consumer<Throwable> cannotGrow) {
    this.sockets = sockets;
    this.transactions = transactions;
    this.thread = thread;
    this.maxConnections = maxConnections;
    this.timeoutMillis = timeoutMillis;
    this.cannotGrow = cannotGrow;
  }

  @Override
  public Future<SqlConnection> borrow(Future<?> call) {
    Promise<SqlConnection> lent = Promise.promise();
    waiting.add(lent);
    call.onComplete(_ -> waiting.remove(lent));
    lend();
    return lent.future();
  }

  @Override
  public <T> Future<T> send(SqlConnection connection, Supplier<Future<T>> statements) {
    Link link = linkOf(connection);
    return link == null
        ? Future.failedFuture(new IOException("the connection is closed"))
        : await(link, statements);
  }

  @Override
  public void giveBack(SqlConnection connection) {
    Link link = linkOf(connection);
    if (link != null) {
      // A silent connection may never return, so one more is kept in its place.
      int limit = maxConnections + (count(Link::isSilent) > 0 ? 1 : 0);
      if (link.server.equals(server) && links.size() - count(Link::isOpening) <= limit) {
        idle.push(link);
      } else {
        close(link, "it is not needed");
      }
    }
    lend();
  }

  @Override
  public int capacity() {
    return maxConnections;
  }

  @Override
  public Future<Void> close() {
    waiting.clear();
    links.forEach(link -> link.response = null);
    List.copyOf(links).forEach(link -> close(link, "the node has left"));
    return thread.adopt(sockets::close);
  }

  /** Serves the calls that wait. A call may give its connection back before this returns. */
  private void lend() {
    if (lending) {
      return;
    }
    lending = true;
    try {
      while (!waiting.isEmpty() && !idle.isEmpty()) {
        waiting.removeFirst().complete(idle.pop().connection);
      }
      while (links.size() < maxConnections
          && waiting.size() > count(Link::isOpening)
          && mayGrow()) {
        open();
      }
    } finally {
      lending = false;
    }
  }

  private boolean mayGrow() {
    return PostgresThread.now() >= growthResumesAt || !canServe();
  }

  private void open() {
    Link link = new Link(sockets.open());
    links.add(link);
    openedAt = PostgresThread.now();
    Future<SqlConnection> connected = link.socket.connection();
    await(link, () -> connected.compose(this::identify))
        .onComplete(
            reached -> opened(link, connected.result(), reached), failure -> failed(link, failure));
  }

  private Future<String> identify(SqlConnection connection) {
    return transactions
        .run(connection, "", SERVER, Tuple.tuple())
        .map(rows -> rows.iterator().next().getString(0));
  }

  private void opened(Link link, SqlConnection connection, String reached) {
    link.connection = connection;
    connection.closeHandler(_ -> thread.execute(() -> closedByServer(link)));
    for (Link other : List.copyOf(links)) {
      if (other.isOpening() && link.sentAt - other.sentAt >= SILENCE_MILLIS) {
        other.response = null;
        close(other, "a later login has overtaken it");
      }
    }
    identified(link, reached);
    giveBack(connection);
  }

  private void test(Link link) {
    SqlConnection connection = Objects.requireNonNull(link.connection);
    idle.remove(link);
    await(link, () -> identify(connection))
        .onSuccess(reached -> identified(link, reached))
        .onComplete(_ -> giveBack(connection));
  }

  private void identified(Link link, String reached) {
    link.server = reached;
    server = reached;
    idle.stream()
        .filter(other -> !other.server.equals(reached))
        .toList()
        .forEach(other -> close(other, "its server has been replaced"));
    closeSilent();
  }

  private void failed(Link link, Throwable failure) {
    close(link, "the login failed");
    if (canServe()) {
      growthResumesAt = PostgresThread.now() + SILENCE_MILLIS;
      cannotGrow.accept(failure);
    } else {
      refuseWaiting(failure);
    }
  }

  private boolean canServe() {
    return !idle.isEmpty() || count(Link::isWorking) > 0;
  }

  private void refuseWaiting(Throwable failure) {
    List<Promise<SqlConnection>> refused = List.copyOf(waiting);
    waiting.clear();
    refused.forEach(call -> call.fail(failure));
  }

  /** A statement in progress fails by itself, with the server's reason. */
  private void closedByServer(Link link) {
    if (link.response == null) {
      close(link, "the server has closed it");
      lend();
    }
  }

  private <T> Future<T> await(Link link, Supplier<Future<T>> statements) {
    Promise<T> response = Promise.promise();
    link.response = response;
    link.sentAt = PostgresThread.now();
    scheduleCheck();
    thread
        .adopt(statements)
        .onComplete(
            outcome -> {
              if (link.response != null) {
                link.response = null;
                if (outcome.failed() && PostgresFailures.endsConnection(outcome.cause())) {
                  close(link, "it is broken");
                }
                response.handle(outcome);
              }
            });
    return response.future();
  }

  private void scheduleCheck() {
    if (!checking) {
      checking = true;
      thread.schedule(CHECK_MILLIS, this::check);
    }
  }

  private void check() {
    checking = false;
    closeSilent();
    if (count(link -> link.isOpening() && link.isSilent()) > 0 && !canServe()) {
      // The calls then wait as in any other outage, which health reports.
      refuseWaiting(new IOException("the server does not respond"));
    }
    lend();
    if (count(Link::isSilent) > 0 && PostgresThread.now() - openedAt >= SILENCE_MILLIS) {
      open();
    }
    idle.stream()
        .filter(link -> link.millisSinceSent() >= IDLE_MILLIS)
        .toList()
        .forEach(this::test);
    if (!links.isEmpty()) {
      scheduleCheck();
    }
  }

  private void closeSilent() {
    for (Link link : links.stream().filter(Link::isSilent).toList()) {
      boolean replaced = !link.isOpening() && !link.server.equals(server);
      // The server itself cancels a statement at its deadline, and gets time to say so.
      if (replaced || link.millisSinceSent() >= timeoutMillis + SILENCE_MILLIS) {
        String reason =
            replaced
                ? "the server is silent, and another has taken over its address"
                : "the server did not respond within timeoutMillis (" + timeoutMillis + " ms)";
        if (!link.isOpening()) {
          LOG.warn("Closed a connection to PostgreSQL: {}", reason);
        }
        close(link, reason);
      }
    }
  }

  /** Fails the awaited response, which the client of Vert.x 5.0 leaves open. */
  private void close(Link link, String reason) {
    if (links.remove(link)) {
      idle.remove(link);
      sockets.close(link.socket);
      Promise<?> response = link.response;
      link.response = null;
      if (response != null) {
        response.fail(new IOException(reason));
      }
    }
  }

  private @Nullable Link linkOf(SqlConnection connection) {
    for (Link link : links) {
      if (Objects.equals(link.connection, connection)) {
        return link;
      }
    }
    return null;
  }

  private int count(Predicate<Link> condition) {
    int count = 0;
    for (Link link : links) {
      count += condition.test(link) ? 1 : 0;
    }
    return count;
  }
}
