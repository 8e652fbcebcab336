package io.gossip.node.runtime;

import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.SetupAddresses;
import io.gossip.core.peer.Peer;
import io.gossip.core.peer.PendingReplacements;
import io.gossip.member.Member;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import io.gossip.member.internal.Printable;
import io.gossip.member.internal.SomeNames;
import io.gossip.node.GossipOptions;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records in the store how a peer is configured, so that what an earlier run has stored never
 * overrides a changed configuration, and what the stored members do not show: whether it has left,
 * and which have been replaced. Used on the node's context only.
 */
@NullMarked
final class PeerSetup {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.node.GossipNode");
  private static final long STORE_MILLIS = 10_000;
  private static final int MOST_NAMES = 8;

  private final GossipOptions options;
  private final SetupAddresses addresses;

  /** Null if there is no store that keeps the record. */
  private @Nullable LocalBus bus;

  /** The seeds of the stored members. A store of 0.5.0 has none, so they count as unchanged. */
  private List<String> seeds;

  private List<MemberAddress> ignored = List.of();

  /** Whether this run or an earlier one was given its name. */
  private boolean nameConfigured;

  private boolean leftBefore;
  private boolean left;
  private List<String> replaced = List.of();
  private PendingReplacements probations = PendingReplacements.NONE;

  private boolean keepTags;
  private Map<String, String> tags;
  private Future<?> tagsStored = Future.succeededFuture();

  PeerSetup(GossipOptions options, @Nullable LocalBus bus) {
    this.options = options;
    this.addresses = new SetupAddresses(options.getAddress());
    this.bus = bus;
    this.seeds = options.getSeeds();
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
    seeds = setup.containsKey("seeds") ? texts(setup, "seeds") : seeds;
    ignored = texts(setup, "ignored").stream().map(MemberAddress::parse).toList();
    nameConfigured |= setup.getBoolean("nameConfigured", false);
    leftBefore |= setup.getBoolean("left", false);
    replaced = texts(setup, "replaced");
    probations = ReplacementsJson.decode(setup.getJsonObject("trials", new JsonObject()));
    keepTags = reply.getBoolean("keepTags");
    if (keepTags && setup.containsKey("tags")) {
      tags = KeptTags.restore(setup.getJsonObject("tags"), options);
    }
  }

  private static List<String> texts(JsonObject json, String field) {
    return json.getJsonArray(field, new JsonArray()).stream().map(String::valueOf).toList();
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

  /** Records this peer's own leave and its return. */
  void changed(Member member) {
    if (member.self() && left != (member.state() == MemberState.LEFT)) {
      left = !left;
      save();
    }
  }

  private void replacedChanged(List<String> current) {
    Set<String> known = Set.copyOf(replaced);
    List<String> added = current.stream().filter(name -> !known.contains(name)).toList();
    if (!added.isEmpty()) {
      LOG.info("A new member has replaced {}", Printable.of(SomeNames.of(added, MOST_NAMES)));
    }
    Set<String> still = Set.copyOf(current);
    List<String> withdrawn =
        replaced.stream().filter(name -> !still.contains(name) && onProbation(name)).toList();
    if (!withdrawn.isEmpty()) {
      LOG.info(
          "The cluster has shrunk again, which withdraws the replacement of {}",
          Printable.of(SomeNames.of(withdrawn, MOST_NAMES)));
    }
    replaced = current;
    save();
  }

  /** Tells a withdrawal from the return or removal of the member, which ends its probation. */
  private boolean onProbation(String name) {
    return probations.probations().containsKey(name);
  }

  private void probationsChanged(PendingReplacements current) {
    probations = current;
    save();
  }

  /** Tells a peer that is about to start what has changed, and updates the record. */
  void prepare(Peer peer, NodeKeys keys) {
    if (!Set.copyOf(seeds).equals(Set.copyOf(options.getSeeds()))
        && !options.getSeeds().isEmpty()) {
      LOG.info("The seeds have changed from {} to {}", seeds, options.getSeeds());
    }
    // A member without the key responds to unencrypted traffic too.
    boolean labeled =
        !options.getLabel().isEmpty() || (keys.encrypted() && options.isVerifyOutgoing());
    peer.ignore(ignored);
    peer.resumeReplaced(replaced, this::replacedChanged);
    peer.resumeProbations(probations, this::probationsChanged);
    if (leftBefore) {
      peer.leftBefore();
    }
    // The old seeds stay on record until it has settled, or a restart would mix both clusters.
    peer.resume(
        seeds,
        labeled,
        abandoned -> {
          seeds = options.getSeeds();
          ignored = abandoned;
          save();
        });
    save();
  }

  /** A store that cannot write reports that itself, and tries again. */
  private Future<?> save() {
    JsonObject setup =
        new JsonObject()
            .put("nameConfigured", nameConfigured)
            .put("left", left)
            .put("replaced", new JsonArray(replaced))
            .put("trials", ReplacementsJson.encode(probations))
            .put("seeds", new JsonArray(seeds))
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
