package io.gossip.integration.discovery;

import io.gossip.bus.StateJson;
import io.gossip.client.GossipClient;
import io.gossip.client.MemberFollower;
import io.gossip.client.MemberView;
import io.gossip.client.Registration;
import io.gossip.client.StateClient;
import io.gossip.isolation.Contexts;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.StateEntry;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.servicediscovery.Record;
import io.vertx.servicediscovery.spi.ServiceExporter;
import io.vertx.servicediscovery.spi.ServicePublisher;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exports the records published in a {@code ServiceDiscovery} to the cluster. Each record becomes a
 * state key of this peer ({@code record.ID}). An HTTP endpoint at the peer's own address is also
 * announced as {@code service.NAME=PORT}. Records are announced again when the peer restarts, and
 * disappear with the peer or with the verticle that registered the exporter. Records imported from
 * gossip are not exported.
 *
 * <p>It deletes unknown keys under its prefix, so a second exporter for the same peer is refused.
 * Configure it with {@link DiscoveryOptions}. All records of a peer must fit in its 64 KiB of
 * state; a record that does not fit is logged and skipped.
 */
public final class GossipServiceExporter implements ServiceExporter, MemberFollower {
  private static final Logger LOG = LoggerFactory.getLogger(GossipServiceExporter.class);

  /** By registration. */
  private final Map<String, Record> records = new HashMap<>();

  private Context context;
  private OwnKeys keys;
  private StateClient state;
  private Rounds rounds;
  private Registration following;
  private Member self;
  private Claim claim;
  private Runnable removeHook = () -> {};
  private boolean closed;

  @Override
  public void init(
      Vertx vertx, ServicePublisher from, JsonObject configuration, Promise<Void> ready) {
    DiscoveryOptions options;
    try {
      options = new DiscoveryOptions(configuration);
      claim = new Claim(vertx, this, options);
    } catch (IllegalArgumentException | IllegalStateException refused) {
      ready.fail(refused);
      return;
    }
    GossipClient client = GossipClient.create(vertx, options.getAddress());
    context = Contexts.detached(vertx); // it withdraws the records after its verticle has ended
    keys = new OwnKeys(options);
    state = client.state();
    rounds = new Rounds(context, this::round);
    context.runOnContext(started -> following = client.follow(this));
    removeHook =
        Contexts.onUndeploy(
            vertx.getOrCreateContext(), () -> Future.<Void>future(ended -> close(ended::complete)));
    ready.complete();
  }

  @Override
  public void onPublish(Record record) {
    announce(record);
  }

  @Override
  public void onUpdate(Record record) {
    announce(record);
  }

  private void announce(Record record) {
    if (!RecordJson.imported(record)) {
      Record copy = new Record(record);
      changed(() -> records.put(copy.getRegistration(), copy));
    }
  }

  @Override
  public void onUnpublish(String registration) {
    changed(() -> records.remove(registration));
  }

  private void changed(Runnable change) {
    context.runOnContext(
        now -> {
          if (!closed) {
            change.run();
            rounds.request();
          }
        });
  }

  /** Synchronizes the announcements after the peer starts or restarts. */
  @Override
  public void listed(MemberView view) {
    self = view.members().stream().filter(Member::self).findFirst().orElse(null);
    rounds.request();
  }

  @Override
  public void changed(MemberEvent event, MemberView view) {
    boolean back = event.type() == MemberEventType.JOIN; // after a leave, when it took no key
    if (event.member().self() && (back || !event.member().address().equals(self.address()))) {
      listed(view);
    }
  }

  /** Withdraws all announcements. */
  @Override
  public void close(Handler<Void> done) {
    if (context == null) {
      done.handle(null);
      return;
    }
    Context caller = context.owner().getOrCreateContext();
    context.runOnContext(
        stopped -> {
          closed = true;
          records.clear();
          rounds
              .request()
              .compose(over -> following.close())
              .onComplete(
                  ended -> {
                    claim.release();
                    removeHook.run();
                    self = null; // a second close must not delete the keys of a later exporter
                    caller.runOnContext(done);
                  });
        });
  }

  /** Brings the peer's own keys to what is wanted. */
  private Future<?> round() {
    if (self == null) {
      return Future.succeededFuture(); // there is no peer yet
    }
    Member announcing = self;
    return state
        .list()
        .map(
            list ->
                list.of(announcing.name()).entries().stream().filter(key -> !key.gone()).toList())
        .compose(own -> bring(announcing, own));
  }

  private Future<?> bring(Member announcing, List<StateEntry> own) {
    Map<String, Object> wanted = keys.wanted(records, announcing.address().host());
    Map<String, Object> standing =
        own.stream()
            .collect(
                Collectors.toMap(
                    StateEntry::key, entry -> StateJson.bytes(StateJson.value(entry.value()))));
    List<Future<?>> steps = new ArrayList<>();
    keys.leftOver(own, wanted).forEach(key -> steps.add(state.delete(key)));
    wanted.forEach(
        (key, value) -> {
          if (!StateJson.bytes(value).equals(standing.get(key))) {
            steps.add(
                state
                    .set(key, value)
                    .onFailure(why -> LOG.warn("Cannot announce {}: {}", key, why.getMessage())));
          }
        });
    return Future.join(steps);
  }
}
