/**
 * The command line: {@code main}, a file per sub-command, and the layering of their options. The
 * only room that writes to the console or ends the JVM.
 *
 * <p>May import {@code config node storage web client remote sim bench bus member}, and {@code
 * integration.cluster} for snapshot files; never {@code protocol message wire}.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.cli;
