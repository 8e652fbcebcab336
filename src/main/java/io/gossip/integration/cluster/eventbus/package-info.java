/** The nodes' event bus endpoints and consumers, and routing between them. Internal. */
package io.gossip.integration.cluster.eventbus;
