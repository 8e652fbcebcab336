/**
 * Asks a running peer for its members from outside the cluster, in one UDP or TCP exchange. It
 * never joins.
 */
package io.gossip.remote;
