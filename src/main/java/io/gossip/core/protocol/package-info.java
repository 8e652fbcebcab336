/**
 * SWIM with the Lifeguard extensions, as a state machine that turns inputs into effects. One event
 * loop owns each instance, so there is no locking.
 *
 * <p>{@link Swim} accepts every input, and {@link LayerDoor} serves the {@link Layer} that shares
 * its packets. All output goes to {@link Effects}, including requests for a later {@link Wakeup}.
 *
 * <h2>Implementation</h2>
 *
 * <p>Only {@code Swim} and {@code LayerDoor} use the subpackages.
 *
 * <ol>
 *   <li>{@code dispatch} routes inputs to their handlers.
 *   <li>{@code detection} probes members and confirms crashes.
 *   <li>{@code sync} joins, reconnects and repairs differences between member lists.
 *   <li>{@code broadcast} disseminates updates.
 *   <li>{@code membership} applies state transitions.
 *   <li>{@code context} holds what the handlers share.
 *   <li>{@code queue} holds the updates that wait to be sent.
 *   <li>{@code table} holds the members.
 * </ol>
 *
 * <h2>Settings</h2>
 *
 * <p>{@link ProtocolConfig} holds all values, and {@link Setting} their names and ranges. {@link
 * Detection}, {@link Departures}, {@link Spreading}, {@link Operations} and {@link Lifeguard}
 * enable individual features.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.core.protocol;
