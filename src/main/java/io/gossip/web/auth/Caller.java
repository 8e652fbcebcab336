package io.gossip.web.auth;

/**
 * An authenticated person or program.
 *
 * @param name the name in the users file, or from the proxy or application
 * @param role the current role
 * @param hash the hash of the verified password or token; empty if a proxy or the application has
 *     authenticated the caller
 */
record Caller(String name, Role role, String hash) {
  /**
   * Whether a proxy or the application has authenticated the caller, who then has no session to
   * end.
   */
  boolean byProxy() {
    return hash.isEmpty();
  }
}
