/** Turns the keys and values of an application into bytes, for all backends. Internal. */
package io.gossip.shareddata.encoding;
