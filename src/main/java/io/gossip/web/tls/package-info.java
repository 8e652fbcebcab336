/** Loads, checks and reloads the certificates of the HTTP server. Internal; not exported. */
package io.gossip.web.tls;
