/** The Prometheus endpoint and the samples for the dashboard's charts. Internal; not exported. */
package io.gossip.web.metrics;
