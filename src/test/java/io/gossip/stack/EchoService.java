package io.gossip.stack;

import io.gossip.assembly.LocalKeyed;
import io.gossip.client.KeyedOptions;
import io.gossip.client.SimulatedOptions;
import io.gossip.member.Bytes;
import io.gossip.services.Failure;
import io.gossip.services.keyed.KeyedHost;
import io.gossip.services.keyed.Result;
import io.gossip.services.keyed.Settings;
import io.gossip.services.keyed.Task;
import java.util.function.Consumer;

/** A further keyed service, which shares its member, links and shared data with the carts. */
final class EchoService implements KeyedHost {
  private static final long TIMEOUT_MILLIS = 10_000;

  private final AppProcess process;
  private final String name;
  private final LocalKeyed local;

  EchoService(AppProcess process, String name) {
    this.process = process;
    this.name = name;
    KeyedOptions options = new KeyedOptions().setExclusive(false);
    local =
        process.services.keyed(
            name, SimulatedOptions.settings(options), _ -> this, (_, _, _) -> {});
    if (process.machine.server) {
      Settings settings =
          SimulatedOptions.settings(options.setExclusive(process.cluster.setup.exclusive()));
      local.run(() -> local.member().addWorker(1, settings, _ -> {}));
    }
  }

  /** Sends a request, which must succeed. */
  void check() {
    Bytes body = Bytes.ofText(process.run);
    Consumer<Result> ended =
        result -> {
          if (result.kind() != Result.Kind.SUCCEEDED || !result.payload().equals(body)) {
            process.cluster.journal.broken(
                Rule.KEYS_SERVED, process + " gets " + result + " from " + name);
          }
        };
    local.run(() -> local.member().request(process.name(), body, TIMEOUT_MILLIS, null, ended));
  }

  @Override
  public void load(Task task, Consumer<Object> loaded, Consumer<Failure> failed) {
    local.run(() -> loaded.accept(null));
  }

  @Override
  public void handle(Task task, Bytes request, Consumer<Result> done) {
    local.run(() -> done.accept(Result.success(request)));
  }

  @Override
  public void release(Task task, Consumer<Failure> done) {
    local.run(() -> done.accept(null));
  }

  @Override
  public void noteRelease() {}

  @Override
  public long lastRelease() {
    return Long.MIN_VALUE;
  }
}
