/**
 * The one record of a member's calls, and the rule that turns lasting failure into a problem. It
 * has no clock and does no I/O: times are milliseconds of the caller's monotonic clock. All classes
 * are thread-safe.
 *
 * <p>This package is internal and may change in any release.
 */
@NullMarked
package io.gossip.services.calls;

import org.jspecify.annotations.NullMarked;
