/**
 * What several commands share: talking with an agent over HTTP, reading what was typed, printing
 * answers.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.cli.common;
