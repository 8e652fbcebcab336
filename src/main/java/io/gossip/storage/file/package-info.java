/** The file store, which keeps one JSON record per line. Internal; not exported. */
package io.gossip.storage.file;
