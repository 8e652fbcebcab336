/**
 * Failure detection: finds members that have stopped responding.
 *
 * <p>{@link Prober} pings the members in turn, and {@link Relays} pings on behalf of other members.
 * {@link RoundTrips} derives timeouts from measured round-trip times. {@link Watches} keeps idle
 * monitoring connections to the next members of the {@link Ring}. When one closes, {@link Inquests}
 * confirms the crash with the help of {@link Witnesses}. {@link CutDetector} probes members that
 * were lost together in parallel. {@link ResponsivenessProber} checks the members in use more
 * often, for routing only.
 *
 * <p>This package is internal.
 */
package io.gossip.core.protocol.detection;
