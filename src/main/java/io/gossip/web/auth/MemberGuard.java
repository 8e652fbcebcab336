package io.gossip.web.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossip.web.http.PathGuard;
import io.gossip.web.http.Problem;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.SecurityPolicyHandler;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Refuses a request that names another member, and says who has responded. Behind a load balancer,
 * an action such as {@code leave} would otherwise affect whichever member received it.
 *
 * <p>It runs before the dashboard's authentication, because the credentials may be valid only at
 * the named member.
 */
public final class MemberGuard implements SecurityPolicyHandler {
  private static final String MEMBER = "X-Gossip-Member";
  private static final String SERVER = "X-Gossip-Server";
  private static final int BAD_REQUEST = 400;
  private static final int CONFLICT = 409;

  /** Lets a client that may not read the names notice that several members respond. */
  private final String server = UUID.randomUUID().toString();

  private final Supplier<String> name;
  private final boolean closed;

  /**
   * Creates a guard.
   *
   * @param name this member's name; empty until it is known
   * @param closed whether reading needs credentials
   */
  public MemberGuard(Supplier<String> name, boolean closed) {
    this.name = name;
    this.closed = closed;
  }

  @Override
  public void handle(RoutingContext rc) {
    rc.response().putHeader(SERVER, server);
    String wanted = rc.request().getHeader(MEMBER);
    if (wanted == null) {
      if (!closed) {
        reveal(rc);
      }
      rc.next();
    } else if (wanted.isEmpty() || !PathGuard.isText(wanted)) {
      Problem.send(
          rc,
          BAD_REQUEST,
          MEMBER + " must be a member name in percent-encoded UTF-8, was \"" + wanted + "\".");
    } else if (URLDecoder.decode(wanted.replace("+", "%2B"), UTF_8).equals(name.get())) {
      reveal(rc);
      rc.next();
    } else {
      Audit.omit(rc); // The client repeats it, and the named member records it once.
      releaseConnection(rc);
      Problem.send(
          rc,
          CONFLICT,
          "The request is for %s (%s), but reached another member, which did nothing. Repeat it, or use the address of %s."
              .formatted(wanted, MEMBER, wanted));
    }
  }

  /** Names this member in the response to a client that may read. */
  public void reveal(RoutingContext rc) {
    String known = name.get();
    if (!known.isEmpty()) {
      rc.response().putHeader(MEMBER, URLEncoder.encode(known, UTF_8).replace("+", "%20"));
    }
  }

  /**
   * A TCP load balancer, such as a Kubernetes Service, chooses a member once per connection, so
   * every further attempt on this connection would arrive here.
   */
  static void releaseConnection(RoutingContext rc) {
    if (rc.request().version() == HttpVersion.HTTP_1_1) {
      rc.response().putHeader("connection", "close");
    }
  }
}
