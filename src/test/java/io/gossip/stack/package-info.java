/**
 * One seeded simulation of the whole stack, judged as an application and its operator would.
 *
 * <ul>
 *   <li>{@code Setup} and {@code Accidents} are what a seed draws, and {@code StackRun} plays them.
 *   <li>{@code Cluster} holds the machines. An {@code AppProcess} runs the production code of each
 *       layer, connected by a {@code *Layer} class in place of Vert.x.
 *   <li>{@code Network}, {@code Store} and {@code Database} model the environment, and {@code
 *       Carts}, {@code Writers}, {@code Singletons} and {@code ScheduledJobs} the application. A
 *       {@code Browser} uses its sessions.
 *   <li>The {@code *Oracle} classes compare what the application saw with the {@code Faults} that
 *       were injected.
 * </ul>
 */
package io.gossip.stack;
