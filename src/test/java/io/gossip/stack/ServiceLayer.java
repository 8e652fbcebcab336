package io.gossip.stack;

import io.gossip.assembly.LocalMember;
import io.gossip.assembly.MemberCalls;
import io.gossip.assembly.MemberClock;
import io.gossip.assembly.MemberPeer;
import io.gossip.assembly.RunningServices;
import io.gossip.assembly.ServiceLink;
import io.gossip.member.Bytes;
import io.gossip.member.MemberEvent;
import io.gossip.member.StateEntry;
import io.gossip.node.runtime.NodeListener;
import io.gossip.services.KeyListing;
import io.gossip.services.Loop;
import io.gossip.services.SeedSearch;
import io.gossip.shareddata.raft.model.Endpoint;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** A simulated process and its peer, as the production wiring of the services uses them. */
final class ServiceLayer implements RunningServices.Platform, MemberPeer, MemberCalls {
  private final AppProcess process;
  private final GossipLayer gossip;
  private final Map<String, Endpoint> endpoints = new HashMap<>();

  ServiceLayer(AppProcess process) {
    this.process = process;
    this.gossip = process.gossip;
  }

  /** Connects the member, before its peer starts. */
  RunningServices connect(LocalMember member) {
    member.sharesData(process.node == null ? null : process.node.services());
    member.useCalls(this);
    ServiceLink link = member.connect(this);
    gossip.listen(
        new NodeListener() {
          @Override
          public void changed(MemberEvent event) {
            link.changed(event);
          }

          @Override
          public void stateChanged(StateEntry entry) {
            link.changed(entry);
          }
        });
    return member.addServices(this);
  }

  @Override
  public Loop newLoop() {
    return process.loop();
  }

  /** It is compared only with the times of members, which the model leaves on the peer's clock. */
  @Override
  public MemberClock clock() {
    return gossip::now;
  }

  @Override
  public long random() {
    return process.cluster.noise.nextLong();
  }

  @Override
  public boolean stopping() {
    return process.vertxClosing;
  }

  @Override
  public Future<?> read(String key, Consumer<KeyListing> reader) {
    return Future.future(
        done ->
            gossip.afterEvents(
                () -> {
                  reader.accept(new KeyListing(gossip.members(), gossip.entries(key)));
                  done.complete();
                }));
  }

  @Override
  public Future<?> set(String key, Bytes value) {
    return gossip.set(key, value);
  }

  @Override
  public Future<?> delete(String key) {
    return gossip.delete(key);
  }

  @Override
  public Future<List<String>> everywhere(long timeoutMillis) {
    return gossip.everywhere(timeoutMillis);
  }

  /** The start of a node has already waited. */
  @Override
  public Future<?> catchUp() {
    return process.node == null ? gossip.catchUp() : Future.succeededFuture();
  }

  @Override
  public SeedSearch seedSearch() {
    return process.seedSearch();
  }

  @Override
  public Future<Bytes> call(String member, String endpoint, Bytes payload, long timeoutMillis) {
    return forward(process, member, endpoint, payload, timeoutMillis);
  }

  @Override
  public Future<Bytes> relay(
      String via, String member, String endpoint, Bytes payload, long timeoutMillis) {
    return process.cluster.network.call(
        process,
        via,
        timeoutMillis,
        relay -> forward(relay, member, endpoint, payload, timeoutMillis));
  }

  private Future<Bytes> forward(
      AppProcess from, String member, String endpoint, Bytes payload, long timeoutMillis) {
    return process.cluster.network.call(
        from,
        member,
        timeoutMillis,
        other -> {
          Endpoint handler = other.serviceLayer.endpoints.get(endpoint);
          return handler == null
              ? Network.notDelivered()
              : handler.handle(process.name(), payload, timeoutMillis);
        });
  }

  @Override
  public Runnable serve(String endpoint, Endpoint handler) {
    endpoints.put(endpoint, handler);
    return () -> endpoints.remove(endpoint);
  }
}
