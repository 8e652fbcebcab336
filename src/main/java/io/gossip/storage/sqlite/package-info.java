/**
 * The SQLite store: its file, migrations, integrity check and rows. Internal; not exported.
 *
 * <p>May import {@code storage.store}, {@code bus}, {@code member} and the SQL client. Logs under
 * the category {@code io.gossip.storage.StorageVerticle}.
 */
package io.gossip.storage.sqlite;
