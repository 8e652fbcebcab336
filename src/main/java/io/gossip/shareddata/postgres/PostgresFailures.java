package io.gossip.shareddata.postgres;

import io.gossip.services.calls.Cause;
import io.gossip.shareddata.postgres.Transactions.ReadOnlyServer;
import io.vertx.core.http.ConnectionPoolTooBusyException;
import io.vertx.sqlclient.DatabaseException;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Classifies the client's failures, and translates them into the exceptions that Raft uses. */
final class PostgresFailures {
  static final String NOT_APPLIED = "; the operation was not applied";
  static final String UNKNOWN = "; the outcome of the operation is unknown";

  /** A setting that an operator must correct. The message quotes no key or value. */
  static class Misconfigured extends IllegalStateException {
    private static final long serialVersionUID = 1;

    final String problem;
    final String advice;

    Misconfigured(String problem, String advice, @Nullable Throwable cause) {
      super(problem + ". " + advice, cause);
      this.problem = problem;
      this.advice = advice;
    }
  }

  private PostgresFailures() {}

  /** Returns the SQLSTATE, or an empty string if the failure did not come from the server. */
  static String sqlState(Throwable failure) {
    return failure instanceof DatabaseException reported
        ? Objects.requireNonNullElse(reported.getSqlState(), "")
        : "";
  }

  /** Whether the failure has ended its connection: by the network, a proxy or a shutdown. */
  static boolean endsConnection(Throwable failure) {
    return sqlState(failure).isEmpty() || hasState(failure, "08", "57P0", "25P03");
  }

  /** Adds rollbacks, insufficient resources, cancellations and lock timeouts. */
  static boolean isTransient(Throwable failure) {
    return !(failure instanceof Misconfigured)
        && (endsConnection(failure) || hasState(failure, "40", "53", "57", "55P03"));
  }

  /** Returns a {@link Misconfigured} if the failure to get a connection will not pass by itself. */
  static Throwable ofLogin(Throwable failure) {
    // The client reports invalid options and a closed pool without a type of its own.
    boolean lasts =
        !isTransient(failure)
            || failure instanceof IllegalArgumentException
            || "Pool closed".equals(failure.getMessage());
    return lasts
        ? new Misconfigured(
            "Cannot connect to PostgreSQL: " + text(failure),
            "Correct the connection options or the pool, or give the role access to the database",
            failure)
        : failure;
  }

  /** Returns a {@link Misconfigured} if the statement lacks a privilege or a table. */
  static Throwable ofStatement(Throwable failure) {
    return hasState(failure, "42", "3F")
        ? new Misconfigured(
            "PostgreSQL refuses a statement: " + text(failure),
            "Check that gossip_map, gossip_counter and gossip_lock exist, and grant the role SELECT,"
                + " INSERT, UPDATE and DELETE on them and USAGE on their schema",
            failure)
        : failure;
  }

  /** The exception for a caller whose call is not repeated. */
  static Exception forCaller(Throwable failure) {
    if (failure instanceof Misconfigured misconfigured) {
      return misconfigured;
    }
    String refused = "PostgreSQL refused the call: " + failure.getMessage() + NOT_APPLIED;
    if (failure instanceof ConnectionPoolTooBusyException || hasState(failure, "53")) {
      return new RejectedExecutionException(refused, failure);
    }
    if (hasState(failure, "22", "54")) {
      return new IllegalArgumentException(refused, failure);
    }
    return isTransient(failure)
        ? timeout("PostgreSQL did not complete the call", failure, UNKNOWN)
        : new IllegalStateException(refused, failure);
  }

  /** Creates a timeout that quotes its cause, and ends with {@link #NOT_APPLIED} or the like. */
  static TimeoutException timeout(String what, @Nullable Throwable cause, String outcome) {
    var timeout = new TimeoutException(what + (cause == null ? "" : ": " + text(cause)) + outcome);
    timeout.initCause(cause);
    return timeout;
  }

  /** What health and the log say about a failure that no retry has overcome yet. */
  static String problem(Throwable failure) {
    return switch (failure) {
      case Misconfigured misconfigured -> misconfigured.problem;
      case ReadOnlyServer _ -> "Cannot use PostgreSQL: " + text(failure);
      default -> "Cannot connect to PostgreSQL: " + text(failure);
    };
  }

  static String advice(Throwable failure) {
    return failure instanceof Misconfigured misconfigured
        ? misconfigured.advice
        : "Check that the database runs, and that its address leads to the primary";
  }

  private static String text(Throwable failure) {
    return failure instanceof Misconfigured misconfigured
        ? misconfigured.problem
        : Cause.ofMessage(failure).text().replaceFirst("\\.$", "");
  }

  private static boolean hasState(Throwable failure, String... prefixes) {
    return Stream.of(prefixes).anyMatch(sqlState(failure)::startsWith);
  }
}
