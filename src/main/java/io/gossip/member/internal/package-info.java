/**
 * Value types and text helpers that all layers share.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.member.internal;
