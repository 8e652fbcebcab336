package io.gossip.config;

import io.gossip.node.GossipOptions;
import io.gossip.storage.StorageOptions;
import io.gossip.web.WebOptions;
import org.jspecify.annotations.Nullable;

/**
 * The options of a member's three verticles.
 *
 * @param storage {@code null} for no store
 * @param web {@code null} for no dashboard
 */
public record Sections(
    GossipOptions gossip, @Nullable StorageOptions storage, @Nullable WebOptions web) {}
