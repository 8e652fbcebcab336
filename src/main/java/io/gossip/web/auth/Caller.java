package io.gossip.web.auth;

/**
 * Who asks, a person or a program.
 *
 * @param name as the file of users or the proxy names them
 * @param role what they may do now
 * @param hash that they have proven to know; empty for whom a proxy has logged in
 */
record Caller(String name, Role role, String hash) {
  /** Whether there is no session of ours to end. */
  boolean byProxy() {
    return hash.isEmpty();
  }
}
