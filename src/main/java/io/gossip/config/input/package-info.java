/**
 * Reads text, JSON, YAML and secret files, and words the errors of bad values.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.config.input;
