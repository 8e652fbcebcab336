/**
 * Asks a running peer from outside for its list of members, in one UDP or TCP exchange, or tries
 * the ways to it one by one; never joins.
 */
package io.gossip.remote;
