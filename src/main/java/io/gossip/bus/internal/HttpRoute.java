package io.gossip.bus.internal;

import java.util.Arrays;
import java.util.List;

/**
 * How an {@link Operation} is offered over HTTP. Path and query parameters become request fields of
 * the same name.
 *
 * @param path the path below {@code /api/v1/}; a segment such as {@code :name} is a parameter
 * @param queryParameters the optional query parameters
 * @param coalesced whether concurrent identical {@code GET} requests share one response
 * @param maxBodyBytes the body limit of a {@code POST}
 * @param timeoutMillis how long the HTTP server waits for the peer
 * @param auditField the request field that the audit log records as the target; empty for none
 */
public record HttpRoute(
    String path,
    Access access,
    List<String> queryParameters,
    boolean coalesced,
    long maxBodyBytes,
    long timeoutMillis,
    String auditField) {

  /** The default body limit. */
  public static final long MAX_BODY_BYTES = 64 * 1024;

  /** Fits a state value of 64 KiB in which every character is escaped. No limit may be larger. */
  public static final long MAX_STATE_BYTES = 6 * 64 * 1024 + 1024;

  /** The longest wait that a client may request. Connections are closed after an idle minute. */
  public static final long MAX_WAIT_MILLIS = 50_000;

  private static final long DEFAULT_TIMEOUT_MILLIS = 30_000;
  private static final long REPLY_MARGIN_MILLIS = 5_000;

  /** The privilege that a route requires, which also determines its method. */
  public enum Access {
    /** A {@code GET} for anyone who may view the dashboard. Not audited. */
    READER,
    /** An audited {@code POST} that requires permission to run actions. */
    OPERATOR,
    /** An audited {@code POST} that requires the admin role or the owner token. */
    ADMIN
  }

  static HttpRoute read(String path, String... queryParameters) {
    return new HttpRoute(
        path, Access.READER, List.of(queryParameters), false, 0, DEFAULT_TIMEOUT_MILLIS, "");
  }

  static HttpRoute operatorAction(String path) {
    return action(path, Access.OPERATOR);
  }

  static HttpRoute adminAction(String path) {
    return action(path, Access.ADMIN);
  }

  private static HttpRoute action(String path, Access access) {
    return new HttpRoute(
        path, access, List.of(), false, MAX_BODY_BYTES, DEFAULT_TIMEOUT_MILLIS, "");
  }

  /** Adds a query parameter, for an action whose released body schema allows no further field. */
  HttpRoute withQuery(String parameter) {
    return new HttpRoute(
        path, access, List.of(parameter), coalesced, maxBodyBytes, timeoutMillis, auditField);
  }

  HttpRoute coalescing() {
    return new HttpRoute(
        path, access, queryParameters, true, maxBodyBytes, timeoutMillis, auditField);
  }

  HttpRoute withLargeBody() {
    return new HttpRoute(
        path, access, queryParameters, coalesced, MAX_STATE_BYTES, timeoutMillis, auditField);
  }

  /** For an operation that waits for other members for up to {@link #MAX_WAIT_MILLIS}. */
  HttpRoute withLongTimeout() {
    long millis = MAX_WAIT_MILLIS + REPLY_MARGIN_MILLIS;
    return new HttpRoute(
        path, access, queryParameters, coalesced, maxBodyBytes, millis, auditField);
  }

  HttpRoute auditing(String field) {
    return new HttpRoute(
        path, access, queryParameters, coalesced, maxBodyBytes, timeoutMillis, field);
  }

  /** The names of the parameters in the path. */
  public List<String> pathParameters() {
    return Arrays.stream(path.split("/"))
        .filter(segment -> segment.startsWith(":"))
        .map(segment -> segment.substring(1))
        .toList();
  }

  /** Whether this is an action at the given path, with or without its trailing parameters. */
  boolean isActionAt(String requested) {
    int parameters = path.indexOf("/:");
    return access != Access.READER
        && (parameters < 0
            ? requested.equals(path)
            : (requested + "/").startsWith(path.substring(0, parameters + 1)));
  }
}
