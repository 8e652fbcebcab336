package io.gossip.integration.discovery;

import io.gossip.client.GossipClient;
import io.gossip.client.internal.GroupFeed;
import io.gossip.isolation.Contexts;
import io.gossip.member.internal.Printable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.servicediscovery.Record;
import io.vertx.servicediscovery.spi.ServiceImporter;
import io.vertx.servicediscovery.spi.ServicePublisher;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Imports the services that members announce into a {@code ServiceDiscovery}: complete records from
 * a {@link GossipServiceExporter}, and HTTP endpoints for tags or state keys of the form {@code
 * service.NAME=PORT}. A record is out of service while its member is leaving or in maintenance, and
 * is removed when the member has left or failed. The {@code gossip.member} metadata entry holds the
 * member's name.
 *
 * <p>A second importer for the same peer is refused. The records disappear with the verticle that
 * registered the importer. Configure it with {@link DiscoveryOptions}. Startup completes once the
 * initial records are imported. It also succeeds if no peer is running yet, in which case records
 * are imported when the peer starts.
 */
public final class GossipServiceImporter implements ServiceImporter {
  private static final Logger LOG = LoggerFactory.getLogger(GossipServiceImporter.class);

  /** What stands, by what announces it: the record as it was wanted, and its registration. */
  private final Map<String, Published> published = new HashMap<>();

  private Context context;
  private ServicePublisher publisher;
  private Announcements announcements;
  private Rounds rounds;
  private GroupFeed feed;
  private Claim claim;
  private Runnable removeHook = () -> {};
  private boolean closed;

  private record Published(Record wanted, String registration) {}

  @Override
  public void start(
      Vertx vertx, ServicePublisher to, JsonObject configuration, Promise<Void> started) {
    DiscoveryOptions options;
    try {
      options = new DiscoveryOptions(configuration);
      claim = new Claim(vertx, this, options);
    } catch (IllegalArgumentException | IllegalStateException refused) {
      started.fail(refused);
      return;
    }
    publisher = to;
    context = vertx.getOrCreateContext();
    rounds = new Rounds(context, this::round);
    announcements = new Announcements(options, () -> rounds.request(), started::tryComplete);
    feed = new GroupFeed(context, GossipClient.create(vertx, options.getAddress()), announcements);
    removeHook =
        Contexts.onUndeploy(context, () -> Future.<Void>future(ended -> close(ended::complete)));
    feed.filled()
        .onSuccess(
            full ->
                context.runOnContext(
                    then -> rounds.request().onSuccess(done -> started.tryComplete())));
  }

  /** Unpublishes all imported records. */
  @Override
  public void close(Handler<Void> done) {
    if (feed == null) {
      done.handle(null);
      return;
    }
    feed.close();
    context.runOnContext(
        stopped -> {
          closed = true;
          rounds
              .request()
              .onComplete(
                  over -> {
                    claim.release();
                    removeHook.run();
                    done.handle(null);
                  });
        });
  }

  /** Brings what stands to what is wanted. */
  private Future<?> round() {
    Map<String, Record> wanted = closed ? Map.of() : announcements.records();
    List<Future<?>> steps = new ArrayList<>();
    for (String id : List.copyOf(published.keySet())) {
      if (!wanted.containsKey(id)) {
        // Whoever else has removed it has done our work.
        steps.add(publisher.unpublish(published.remove(id).registration()));
      }
    }
    wanted.forEach(
        (id, record) -> {
          Published standing = published.get(id);
          if (standing == null) {
            steps.add(publish(id, record));
          } else if (!standing.wanted().equals(record)) {
            steps.add(update(id, record, standing.registration()));
          }
        });
    return Future.join(steps);
  }

  private Future<?> publish(String id, Record record) {
    return publisher
        .publish(new Record(record))
        .onSuccess(done -> published.put(id, new Published(record, done.getRegistration())))
        .onFailure(
            why ->
                LOG.warn(
                    "Cannot publish service record {}: {}",
                    Printable.of(String.valueOf(record.getName())),
                    why.toString()));
  }

  private Future<?> update(String id, Record record, String registration) {
    return publisher
        .update(new Record(record).setRegistration(registration))
        .onSuccess(done -> published.put(id, new Published(record, registration)))
        .onFailure(
            why ->
                LOG.warn(
                    "Cannot update service record {}: {}",
                    Printable.of(String.valueOf(record.getName())),
                    why.toString()));
  }
}
