package io.gossip.client;

import io.gossip.bus.FailureCode;
import io.gossip.bus.QueryAnswers;
import io.gossip.bus.internal.DirectRequest;
import io.gossip.isolation.UserJson;
import io.gossip.member.Bytes;
import io.gossip.member.Member;
import io.gossip.member.internal.Printable;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Assigns keys to the current members of a {@link LiveGroup}. Lookups are local and can be made
 * from any thread. No key has an owner until the group is {@linkplain LiveGroup#ready ready}.
 * Closing the group stops the updates.
 *
 * <p>A failure moves keys at once. Further failures in quick succession are applied in batches, at
 * most three seconds late, so the owners can briefly include members that the group has removed.
 *
 * <p>Ownership follows this peer's view of the cluster and is not a lock. While their views differ,
 * such as just after a join or during a network partition, two members can both consider themselves
 * the owner of a key.
 *
 * <p>This class is for applications that shard a cache or other work themselves. To have the state
 * of each key loaded and handed over, use {@link GossipClient#keyed}.
 */
public final class KeyOwnership {
  private static final Logger LOG = LoggerFactory.getLogger(KeyOwnership.class);

  private final BusGossipClient client;
  private final LiveGroup group;
  private final OwnershipOptions options;
  private volatile Cached cached;

  private record Cached(List<Member> members, KeyAssignment assignment) {}

  KeyOwnership(BusGossipClient client, LiveGroup group, OwnershipOptions options) {
    this.client = client;
    this.group = group;
    this.options = new OwnershipOptions(options);
    this.cached = new Cached(List.of(), KeyAssignment.of(List.of(), options));
  }

  /** Returns the owner of a key. See {@link KeyAssignment#owner}. */
  public Optional<Member> owner(String key) {
    return assignment().owner(key);
  }

  /** Returns the first owners of a key, spread over zones. See {@link KeyAssignment#owners}. */
  public List<Member> owners(String key, int count) {
    return assignment().owners(key, count);
  }

  /** Returns whether this peer is the owner of a key. */
  public boolean isSelfOwner(String key) {
    return assignment().isSelfOwner(key);
  }

  /** Returns a snapshot, for several lookups against the same members. */
  @SuppressWarnings("ReferenceEquality") // The group replaces its immutable list on each change.
  public KeyAssignment assignment() {
    Cached last = cached;
    return last.members == group.owners() ? last.assignment : rebuild();
  }

  /**
   * Registers a handler that is called once the group has an owner for its keys, and again whenever
   * a member is added, is removed, or changes its weight or zone. Calls are made sequentially on
   * the group's event loop.
   */
  public KeyOwnership onChange(Handler<OwnershipChange> handler) {
    Objects.requireNonNull(handler, "handler must not be null");
    KeyAssignment[] reported = {KeyAssignment.of(List.of(), options)};
    group.onOwnersChange(
        members -> {
          KeyAssignment current = assignment();
          KeyAssignment previous = reported[0];
          if (!current.equivalentTo(previous)) {
            reported[0] = current;
            handler.handle(new OwnershipChange(previous, current));
          }
        });
    return this;
  }

  /** Sends a JSON request to the owner of a key, with a timeout of five seconds. */
  public Future<QueryAnswers.Response> request(String key, String name, JsonObject payload) {
    Buffer encoded = UserJson.buffer(Objects.requireNonNull(payload, "payload must not be null"));
    return request(key, name, encoded, DirectRequest.DEFAULT_TIMEOUT_MILLIS);
  }

  /**
   * Sends a request to the owner of a key, which may be this peer. The owner handles it with {@link
   * GossipClient#onRequest} in any one of its verticle instances. The key itself is not sent;
   * include it in the payload if the handler needs it.
   *
   * @param name the name of the handler
   * @return the response. Fails with NOT_FOUND if the key has no owner, and otherwise as {@link
   *     GossipClient#request(String, String, JsonObject)} does
   */
  public Future<QueryAnswers.Response> request(
      String key, String name, Buffer payload, long timeoutMillis) {
    Objects.requireNonNull(name, "name must not be null");
    Bytes bytes =
        Bytes.wrap(Objects.requireNonNull(payload, "payload must not be null").getBytes());
    Optional<Member> owner = owner(key);
    if (owner.isEmpty()) {
      String cause =
          group.ready().isComplete()
              ? "the group has no live member with a positive weight"
              : "the group has no members yet; wait for LiveGroup.ready()";
      return Future.failedFuture(
          FailureCode.NOT_FOUND.failure("request " + name + " has no recipient: " + cause));
    }
    return client.request(new DirectRequest(owner.get().name(), name, bytes, timeoutMillis));
  }

  @SuppressWarnings("ReferenceEquality")
  private synchronized KeyAssignment rebuild() {
    List<Member> members = group.owners();
    Cached last = cached;
    if (last.members == members) {
      return last.assignment;
    }
    KeyAssignment next = KeyAssignment.of(members, options);
    cached = new Cached(members, next);
    next.invalidWeights()
        .forEach(
            (name, value) -> {
              if (!value.equals(last.assignment.invalidWeights().get(name))) {
                LOG.warn(
                    "Using weight 1 for member {}: its tag {} must {}, was \"{}\"",
                    Printable.of(name),
                    options.getWeightTag(),
                    KeyAssignment.WEIGHT_RULE,
                    Printable.of(value));
              }
            });
    return next;
  }
}
