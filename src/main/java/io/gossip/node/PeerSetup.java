package io.gossip.node;

import io.gossip.bus.LocalBus;
import io.gossip.bus.internal.SetupAddresses;
import io.gossip.member.MemberAddress;
import io.gossip.member.StateEntry;
import io.gossip.peer.Peer;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records in the store how a peer is configured, so that what an earlier run has stored never
 * overrides a changed configuration. Used on the node's context only.
 */
@NullMarked
final class PeerSetup {
  private static final Logger LOG = LoggerFactory.getLogger(GossipNode.class);
  private static final long STORE_MILLIS = 10_000;

  private final GossipOptions options;
  private final SetupAddresses addresses;

  /** Null if there is no store that keeps the record. */
  private @Nullable LocalBus bus;

  /** The seeds of the cluster to which the stored members belong; null if they are unknown. */
  private @Nullable List<String> seeds;

  private List<MemberAddress> ignored = List.of();

  /** Whether this run or an earlier one was given its name. */
  private boolean nameConfigured;

  private boolean keepTags;
  private Map<String, String> tags;
  private Future<?> tagsStored = Future.succeededFuture();

  PeerSetup(GossipOptions options, @Nullable LocalBus bus) {
    this.options = options;
    this.addresses = new SetupAddresses(options.getAddress());
    this.bus = bus;
    this.tags = options.getTags();
    this.nameConfigured = options.getName() != null;
  }

  /** Reads the record, after the store has been opened. Never fails. */
  Future<Void> load() {
    if (bus == null) {
      return Future.succeededFuture();
    }
    return bus.request(addresses.load(), new JsonObject(), STORE_MILLIS)
        .<Void>map(
            reply -> {
              read(reply);
              return null;
            })
        .otherwise(
            failure -> {
              if (Store.absent(failure)) {
                bus = null;
              } else {
                LOG.warn(
                    "Cannot read the previous configuration from the store: {}",
                    failure.getMessage());
              }
              return null;
            });
  }

  private void read(JsonObject reply) {
    JsonObject setup = reply.getJsonObject("setup");
    seeds = setup.containsKey("seeds") ? texts(setup, "seeds") : null;
    ignored = texts(setup, "ignored").stream().map(MemberAddress::parse).toList();
    nameConfigured |= setup.getBoolean("nameConfigured", false);
    keepTags = reply.getBoolean("keepTags");
    if (keepTags && setup.containsKey("tags")) {
      tags = KeptTags.restore(setup.getJsonObject("tags"), options);
    }
  }

  private static List<String> texts(JsonObject json, String field) {
    return json.getJsonArray(field, new JsonArray()).stream().map(String::valueOf).toList();
  }

  /**
   * Whether the stored members may be in another cluster than the seeds. A list that was only
   * extended or only shortened still names the same cluster.
   */
  private boolean seedsReplaced(Remembered stored) {
    List<String> configured = options.getSeeds();
    return seeds != null
        && !seeds.containsAll(configured)
        && (seeds.isEmpty() || !configured.containsAll(seeds))
        && !(stored.peers().isEmpty() && othersState(stored).isEmpty());
  }

  private static List<StateEntry> othersState(Remembered stored) {
    return stored.state().stream().filter(entry -> !entry.peer().equals(stored.name())).toList();
  }

  /** Whether no user has chosen this name. For a store of 0.5.0 or earlier, only its form tells. */
  boolean generated(String name) {
    return !nameConfigured && DefaultName.matches(name);
  }

  /** Lets the store accept another name. */
  Future<?> rename(String name) {
    return request(addresses.rename(), JsonObject.of("name", name));
  }

  /** The tags to start with. */
  Map<String, String> tags() {
    return tags;
  }

  /** Records tags that were set at run time, and returns them. */
  Map<String, String> tagsChanged(Map<String, String> current) {
    tags = new TreeMap<>(current);
    if (keepTags) {
      tagsStored = save();
    }
    return current;
  }

  /** Completes when the last change of the tags is on disk, or at once if tags are not kept. */
  Future<?> tagsStored() {
    return tagsStored;
  }

  /** The stored state to start with, which omits what may belong to another cluster. */
  List<StateEntry> state(Remembered stored) {
    return seedsReplaced(stored)
        ? stored.state().stream().filter(entry -> entry.peer().equals(stored.name())).toList()
        : stored.state();
  }

  /** Tells a peer that is about to start what has changed, and updates the record. */
  void prepare(Peer peer, Remembered stored, NodeParts parts) {

    peer.ignore(ignored);
    if (seedsReplaced(stored)) {
      LOG.info(
          "The seeds have changed from {} to {}, so the stored members are joined only if no seed responds",
          seeds,
          options.getSeeds());
      // The old seeds stay on record until then, so that a restart does not mix both clusters.
      peer.seedsReplaced(
          (moved, previous) -> {
            if (moved) {
              deleteOthersState(peer, stored, parts);
            }
            seeds = options.getSeeds();
            ignored = previous;
            save();
          });
    } else if (seeds == null || !options.getSeeds().isEmpty()) {
      seeds = options.getSeeds();
    }
    save();
  }

  /** A later run would otherwise restore the previous cluster's state in the new one. */
  private static void deleteOthersState(Peer peer, Remembered stored, NodeParts parts) {
    for (StateEntry entry : othersState(stored)) {
      if (peer.state().get(parts.clock().now(), entry.peer(), entry.key()) == null) {
        parts.listener().stateChanged(entry.deleted());
      }
    }
  }

  /** A store that cannot write reports that itself, and tries again. */
  private Future<?> save() {
    JsonObject setup =
        new JsonObject()
            .put("nameConfigured", nameConfigured)
            .put("seeds", new JsonArray(Objects.requireNonNull(seeds)))
            .put("ignored", new JsonArray(ignored.stream().map(MemberAddress::toString).toList()));
    if (keepTags) {
      setup.put("tags", KeptTags.encode(tags, options));
    }
    return request(addresses.save(), setup);
  }

  private Future<?> request(String address, JsonObject body) {
    return bus == null ? Future.succeededFuture() : bus.request(address, body, STORE_MILLIS);
  }
}
