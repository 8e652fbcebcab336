/**
 * The tables of published papers, measured again: SWIM, Lifeguard and Rapid with our real peers on
 * virtual time, Demers' rumours with small models of the papers' mechanisms.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.sim.experiment;
