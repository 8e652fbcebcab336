package io.gossip.web.auth;

import io.gossip.web.http.AccessFailure;
import java.nio.file.Path;
import java.util.Optional;

/** Why somebody is not logged in, as HTTP tells it. */
final class LoginFailure extends AccessFailure {
  private static final int UNAUTHORIZED = 401;
  private static final int FORBIDDEN = 403;
  private static final int TOO_MANY = 429;
  private static final int UNAVAILABLE = 503;

  private LoginFailure(int status, String text, long retryAfterSeconds) {
    this(status, text, retryAfterSeconds, "");
  }

  private LoginFailure(int status, String text, long retryAfterSeconds, String tokenFile) {
    super(status, text, retryAfterSeconds, tokenFile);
  }

  /**
   * Nobody has said who they are.
   *
   * @param text what needs that
   */
  static LoginFailure needed(String text) {
    return new LoginFailure(UNAUTHORIZED, text, 0);
  }

  /** Somebody is known and may not do that. */
  static LoginFailure notAllowed(Caller caller, Role needed) {
    return new LoginFailure(FORBIDDEN, why(caller, needed), 0);
  }

  /** Why somebody may not do what needs a role. */
  static String why(Caller caller, Role needed) {
    return "This requires the %s role, but %s has the %s role."
        .formatted(needed.text(), caller.name(), caller.role().text());
  }

  /** Not 401, which requires a challenge that only the application's handler knows. */
  static LoginFailure noApplicationUser() {
    return new LoginFailure(
        FORBIDDEN,
        "Log in to the application first. If you have, its authentication handler does not run before the dashboard.",
        0);
  }

  static LoginFailure noRole(String user) {
    return new LoginFailure(FORBIDDEN, "The application gives " + user + " no dashboard role.", 0);
  }

  static LoginFailure roleUnknown(String user) {
    return new LoginFailure(
        FORBIDDEN,
        "The application's role function failed for " + user + ". See the member's log.",
        0);
  }

  static LoginFailure wrongToken() {
    return new LoginFailure(UNAUTHORIZED, "The token is invalid, revoked or expired.", 0);
  }

  /** The proxy in front lets pass what a client has sent. */
  static LoginFailure wrongHeader(String header) {
    return new LoginFailure(
        UNAUTHORIZED,
        "The proxy must send " + header + " exactly once, with a user name that contains no colon.",
        0);
  }

  /**
   * Only the user who runs the peer may do that.
   *
   * @param file with what proves it; empty if there is none
   */
  static LoginFailure notTheOwner(Optional<Path> file) {
    String where =
        file.map(path -> ": send the token in " + path + " (Authorization: Bearer)")
            .orElse(
                ", which could not be written to any directory: make java.io.tmpdir writable, or log in with a users file");
    return new LoginFailure(
        UNAUTHORIZED,
        "This requires the owner token" + where + ".",
        0,
        file.map(Path::toString).orElse(""));
  }

  static LoginFailure wrongPassword() {
    return new LoginFailure(UNAUTHORIZED, "Invalid user name or password.", 0);
  }

  static LoginFailure slow(long millis) {
    long seconds = (millis + 999) / 1000;
    return new LoginFailure(
        TOO_MANY,
        "Too many failed logins from this address. Try again in " + seconds + " s.",
        seconds);
  }

  static LoginFailure busy() {
    return new LoginFailure(UNAVAILABLE, "Too many concurrent logins. Try again in a second.", 1);
  }

  static LoginFailure full() {
    return new LoginFailure(UNAVAILABLE, "Too many active sessions. Try again later.", 60);
  }

  static LoginFailure unusable() {
    return new LoginFailure(
        UNAVAILABLE,
        "Login is unavailable because the users file is invalid or unreadable. See the peer's log.",
        0);
  }

  /** The same failure with further advice, if the client has to say who it is. */
  LoginFailure with(String advice) {
    return wrong() && !advice.isEmpty()
        ? new LoginFailure(UNAUTHORIZED, getMessage() + " " + advice, 0, tokenFile())
        : this;
  }

  /** Whether it counts as a guess. */
  boolean wrong() {
    return status() == UNAUTHORIZED;
  }
}
