/**
 * HTTP building blocks that know nothing about the peer: error responses, request and response
 * bodies, compression, security headers and client addresses. Internal; not exported.
 *
 * <p>May import {@code bus}, {@code member} and vertx-web; never the rest of {@code web}.
 */
package io.gossip.web.http;
