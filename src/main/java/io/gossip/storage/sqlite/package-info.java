/**
 * The SQLite store: its file, migrations, integrity check and rows. Internal; not exported.
 *
 * <p>Logs under the category {@code io.gossip.storage.StorageVerticle}.
 */
package io.gossip.storage.sqlite;
