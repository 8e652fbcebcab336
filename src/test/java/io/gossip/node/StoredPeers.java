package io.gossip.node;

import static io.gossip.Futures.within;

import io.gossip.bus.internal.LocalBus;
import io.gossip.storage.StorageOptions;
import io.gossip.storage.StorageVerticle;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Starts and stops peers that each have a real store, named after their event bus address. */
public final class StoredPeers {
  public final LoopbackPeers peers = new LoopbackPeers();
  private final Path folder;
  private final StorageOptions storage;
  private final Map<String, String> stores = new HashMap<>();
  private final Map<String, GossipVerticle> running = new HashMap<>();

  /** Later changes to the storage options apply to the stores that start afterwards. */
  public StoredPeers(Path folder, StorageOptions storage) {
    this.folder = folder;
    this.storage = storage;
  }

  public static GossipOptions options(String name, GossipVerticle... seeds) {
    return LoopbackPeers.quick(name)
        .setStorage(true)
        .setSeeds(Stream.of(seeds).map(seed -> "127.0.0.1:" + seed.actualPort()).toList());
  }

  Path file(String address) {
    return folder.resolve(address);
  }

  void startStore(String address) throws Exception {
    StorageOptions options =
        new StorageOptions(storage).setAddress(address).setFile(file(address).toString());
    stores.put(address, within(30, peers.vertx().deployVerticle(new StorageVerticle(options))));
  }

  public GossipVerticle start(GossipOptions options) throws Exception {
    startStore(options.getAddress());
    GossipVerticle peer = peers.start(options);
    running.put(options.getAddress(), peer);
    return peer;
  }

  public void stop(String address) throws Exception {
    within(30, peers.vertx().undeploy(running.remove(address).deploymentID()));
    within(30, peers.vertx().undeploy(stores.remove(address)));
  }

  JsonObject request(String address, JsonObject body) throws Exception {
    return within(30, new LocalBus(peers.vertx()).request(address, body));
  }

  <T> T until(Supplier<Future<T>> question, Predicate<T> fits) throws Exception {
    return Waiting.until(peers.vertx(), 30, question, fits);
  }
}
