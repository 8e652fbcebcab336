/** Internal. Observes the calls of the application to maps, locks and counters of any backend. */
package io.gossip.shareddata.calls;
