/**
 * The configuration store that Vert.x Config loads as a service.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.integration.config.internal;
