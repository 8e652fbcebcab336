/**
 * The file store, which keeps one JSON record per line. Internal; not exported.
 *
 * <p>May import {@code storage.store}, {@code bus} and {@code member}.
 */
package io.gossip.storage.file;
