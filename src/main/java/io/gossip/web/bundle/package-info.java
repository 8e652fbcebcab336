/**
 * The build step that bundles the dashboard's modules.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.web.bundle;
