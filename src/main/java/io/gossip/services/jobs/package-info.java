/**
 * The decisions of scheduled jobs. This package is internal.
 *
 * <p>Each offer of a job has a {@code JobRunner}, which is active while the offer runs the job's
 * singleton. All runners of a job share one {@code JobRecord} and one lock in shared data.
 */
@NullMarked
package io.gossip.services.jobs;

import org.jspecify.annotations.NullMarked;
