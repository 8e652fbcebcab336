/**
 * The contract on the event bus: addresses, the JSON of members and events, what requests may say,
 * and the codes of failures.
 */
package io.gossip.bus;
