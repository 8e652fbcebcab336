/**
 * Loads, checks and reloads the certificates of the HTTP server. Internal; not exported.
 *
 * <p>May import {@code WebOptions}, {@code PemIdentity} and {@code bus}.
 */
package io.gossip.web.tls;
