/**
 * The types of the event bus contract that applications use: requests, responses and the codes of
 * failures.
 */
package io.gossip.bus;
