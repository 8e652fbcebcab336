/**
 * The command line: {@code main}, a file per sub-command, and the layering of their options. The
 * only room that writes to the console or ends the JVM.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.cli;
