package io.gossip.web.auth;

import io.vertx.core.Future;
import io.vertx.ext.auth.User;
import io.vertx.ext.web.RoutingContext;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The user that an application has authenticated for one request, and that user's role. */
public final class ApplicationLogin {
  private static final String KEY = "gossip.applicationLogin";
  private static final String UNNAMED = "unnamed";

  /** Streams are checked every 5 s, so each ends within the minute that the manual states. */
  private static final long STREAM_NANOS = TimeUnit.SECONDS.toNanos(50);

  private final String name;
  private final Future<Caller> caller;

  private ApplicationLogin(String name, Future<Caller> caller) {
    this.name = name;
    this.caller = caller;
  }

  /**
   * Calls the application's function. Use the application's context, which owns the user.
   *
   * @param onFailure receives an exception that the function throws
   */
  public static ApplicationLogin of(
      @Nullable User user, Function<User, Optional<Role>> roles, Consumer<Exception> onFailure) {
    if (user == null) {
      return refused("", LoginFailure.noApplicationUser());
    }
    String name = nameOf(user);
    try {
      return roles
          .apply(user)
          .map(
              role ->
                  new ApplicationLogin(name, Future.succeededFuture(new Caller(name, role, ""))))
          .orElseGet(() -> refused(name, LoginFailure.noRole(name)));
    } catch (Exception e) { // Other JVM languages throw checked exceptions without declaring them.
      onFailure.accept(e);
      return refused(name, LoginFailure.roleUnknown(name));
    }
  }

  private static ApplicationLogin refused(String name, LoginFailure failure) {
    return new ApplicationLogin(name, Future.failedFuture(failure));
  }

  /** Never uses the whole principal, which can contain a token. */
  private static String nameOf(User user) {
    Stream<@Nullable Object> claims =
        Stream.of("sub", "preferred_username", "email", "name").map(user::get);
    return Stream.concat(Stream.ofNullable(subjectOf(user)), claims)
        .map(value -> Objects.toString(value, ""))
        .filter(text -> !text.isBlank())
        .findFirst()
        .orElse(UNNAMED);
  }

  private static @Nullable String subjectOf(User user) {
    try {
      return user.subject();
    } catch (ClassCastException e) {
      return null; // Some issuers use a number as the subject.
    }
  }

  /** Applies to the dashboard's own routing context, which no other mount can see. */
  public void attachTo(RoutingContext rc) {
    rc.put(KEY, this);
    Audit.who(rc, name);
  }

  /** Fails with a {@link LoginFailure} unless the request has a user with a role. */
  static Future<Caller> callerOf(RoutingContext rc) {
    return Objects.requireNonNull(rc.<ApplicationLogin>get(KEY)).caller;
  }

  /**
   * Whether a stream that begins now may continue. Only the application's handlers know whether a
   * login still holds, and they run only when the client reconnects.
   */
  static Supplier<Future<Boolean>> streamLease() {
    long opened = System.nanoTime();
    return () -> Future.succeededFuture(System.nanoTime() - opened < STREAM_NANOS);
  }
}
