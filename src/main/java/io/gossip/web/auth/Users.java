package io.gossip.web.auth;

import io.gossip.config.input.SecretFile;
import io.gossip.isolation.Workers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.ext.auth.User;
import io.vertx.ext.auth.authentication.AuthenticationProvider;
import io.vertx.ext.auth.authentication.Credentials;
import io.vertx.ext.auth.authentication.UsernamePasswordCredentials;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks passwords and tokens against the file of users, which is looked at each time: a change
 * needs no restart. One password is checked at a time, so that guesses never take more than one
 * core, and few may wait.
 */
public final class Users implements AuthenticationProvider {
  /** Attribute of a user: the line of the file that the password fitted. */
  static final String HASH = "hash";

  public static final int MAX_WAITING = 8;

  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.web.Users");
  private static final int MAX_PASSWORD = 1_024;
  private static final String NO_LOGINS = "Logins and API tokens are unavailable: ";

  private final Vertx vertx;
  private final @Nullable UsersFile file;
  private final WorkerExecutor worker;
  private int waiting;
  private Set<String> repeated = Set.of();
  private Optional<String> reported = Optional.empty();

  /**
   * Shares its thread with nobody; {@link #close} ends it.
   *
   * @param path {@code null} if all come by a proxy
   */
  Users(Vertx vertx, @Nullable Path path) {
    this.vertx = vertx;
    this.file = path == null ? null : new UsersFile(path);
    this.worker = vertx.createSharedWorkerExecutor("gossip-login-" + UUID.randomUUID(), 1);
  }

  /** How many there are; fails if the file cannot be used; blocks. */
  int check() {
    if (file == null) {
      return 0;
    }
    int count = file.read().size();
    if (count == 0) {
      throw new IllegalArgumentException(empty(file));
    }
    SecretFile.restrictIfPublic(file.path(), LOG::warn);
    return count;
  }

  private static String empty(UsersFile file) {
    return "users: the file " + file.path() + " must contain at least one user or token";
  }

  /** Invalid lines are skipped, so that a mistake in one entry does not lock out the others. */
  private Map<String, UsersFile.Entry> read() {
    if (file == null) {
      return Map.of();
    }
    UsersFile.Contents contents = file.contents();
    if (contents.users().isEmpty() && !contents.errors().isEmpty()) {
      throw new IllegalArgumentException(contents.errors().get(0));
    }
    return contents.users();
  }

  /** What is currently wrong with the file. Each change is logged once. */
  Future<Optional<String>> problem() {
    return Workers.FILES.run(vertx, this::inspect);
  }

  private synchronized Optional<String> inspect() {
    if (file == null) {
      return Optional.empty();
    }
    Optional<String> problem;
    try {
      UsersFile.Contents contents = file.contents();
      if (!contents.repeated().equals(repeated) && !contents.repeated().isEmpty()) {
        LOG.warn(
            "The users file {} has several lines for {}. The last line applies; delete the others",
            file.path(),
            String.join(", ", contents.repeated()));
      }
      repeated = contents.repeated();
      Optional<String> error = contents.errors().stream().findFirst();
      problem =
          contents.users().isEmpty()
              ? Optional.of(NO_LOGINS + error.orElse(empty(file)))
              : error.map(cause -> "Some users cannot log in, and a restart would fail: " + cause);
    } catch (IllegalArgumentException e) {
      problem = Optional.of(NO_LOGINS + e.getMessage());
    }
    if (!problem.equals(reported)) {
      problem.ifPresentOrElse(
          LOG::warn, () -> LOG.info("The users file {} is valid again", file.path()));
      reported = problem;
    }
    return problem;
  }

  /** Whether another password can be taken in now. */
  boolean busy() {
    return waiting >= MAX_WAITING;
  }

  /** The user, or a failure with a {@link LoginFailure}. */
  @Override
  public Future<User> authenticate(Credentials credentials) {
    UsernamePasswordCredentials given = (UsernamePasswordCredentials) credentials;
    waiting++;
    return worker
        .executeBlocking(() -> known(given.getUsername(), given.getPassword()))
        .onComplete(done -> waiting--)
        .transform(
            known -> {
              if (known.failed()) {
                return unusable(known.cause());
              }
              if (known.result().isEmpty()) {
                return Future.failedFuture(LoginFailure.wrongPassword());
              }
              User user = User.fromName(given.getUsername());
              user.attributes().put(HASH, known.result().get());
              return Future.succeededFuture(user);
            });
  }

  /**
   * What somebody may do who logged in with this hash; empty if the file does not say that of them
   * any more: they may have been taken out, or their password changed. No password is checked, so
   * this waits for nobody.
   */
  Future<Optional<Role>> still(String name, String hash) {
    return asked(
        users ->
            Optional.ofNullable(users.get(name))
                .filter(entry -> entry.hash().equals(hash) && !TokenHash.over(hash))
                .map(UsersFile.Entry::role));
  }

  /** Whose token that is; empty if it is nobody's, or its time is over. */
  Future<Optional<Caller>> ofToken(String token) {
    String sum = TokenHash.sum(token);
    return asked(
        users ->
            users.entrySet().stream()
                .filter(
                    user ->
                        TokenHash.of(user.getValue().hash())
                            .filter(hash -> hash.fits(sum))
                            .isPresent())
                .findFirst()
                .map(
                    user ->
                        new Caller(user.getKey(), user.getValue().role(), user.getValue().hash())));
  }

  /** What somebody may do whom a proxy names; who is in no file only reads. */
  Future<Role> ofProxy(String name) {
    return asked(users -> users.containsKey(name) ? users.get(name).role() : Role.READER);
  }

  private <T> Future<T> asked(Function<Map<String, UsersFile.Entry>, T> question) {
    return Workers.FILES.run(vertx, () -> question.apply(read())).recover(Users::unusable);
  }

  private static <T> Future<T> unusable(Throwable problem) {
    LOG.debug("Cannot authenticate a request", problem); // inspect() logs the cause once.
    return Future.failedFuture(LoginFailure.unusable());
  }

  Future<Void> close() {
    return worker.close();
  }

  /** A name that nobody has takes as long as one that somebody has. */
  private Optional<String> known(String name, String password) {
    Map<String, UsersFile.Entry> users = read();
    Optional<String> hash =
        Optional.ofNullable(users.get(name))
            .map(UsersFile.Entry::hash)
            .filter(PasswordHash::wellFormed);
    Optional<String> checked =
        hash.or(
            () ->
                users.values().stream()
                    .map(UsersFile.Entry::hash)
                    .filter(PasswordHash::wellFormed)
                    .findFirst());
    boolean fits =
        password.length() <= MAX_PASSWORD
            && checked.isPresent()
            && PasswordHash.fits(checked.get(), password);
    return fits ? hash : Optional.empty();
  }
}
