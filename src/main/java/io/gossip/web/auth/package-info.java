/**
 * Login, users, roles, request guards and the audit log. Internal; not exported.
 *
 * <p>May import {@code web.tls}, {@code web.api}, {@code web.http}, {@code WebOptions}, {@code
 * PasswordHash}, {@code bus} and vertx-web.
 */
package io.gossip.web.auth;
