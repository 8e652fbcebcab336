package io.gossip.services;

import java.util.function.Consumer;

/** Holds a keyed service or a singleton back until its member knows who else may run it. */
public final class Arrival {
  /**
   * The limit of {@link ServiceHost#catchUp}. It also gives seeds that refuse connections the time
   * to start.
   */
  public static final long CATCH_UP_MILLIS = 5_000;

  private static final long POLL_MILLIS = 100;

  private final ServiceHost host;
  private final MinorityWait wait;
  private final Consumer<String> log;

  /**
   * Creates the arrival of one service.
   *
   * @param log receives warnings that lack their subject, the service
   */
  public Arrival(ServiceHost host, MinorityWait wait, Consumer<String> log) {
    this.host = host;
    this.wait = wait;
    this.log = log;
  }

  /**
   * Waits until the member is no longer {@linkplain Standing#SEEKING seeking}.
   *
   * @param done receives false if the member goes on without the state of its cluster
   */
  public void await(Consumer<Boolean> done) {
    host.catchUp(
        caughtUp -> {
          if (seeking()) {
            log.accept(
                "waits up to %d ms before it starts here (takeoverDelayMillis): %s"
                    .formatted(wait.waitMillis(host.now()), wait.describe()));
            poll(done);
          } else {
            done.accept(caughtUp);
          }
        });
  }

  private boolean seeking() {
    return wait.standing(host.now()) == Standing.SEEKING;
  }

  private void poll(Consumer<Boolean> done) {
    if (seeking()) {
      host.after(POLL_MILLIS, () -> poll(done));
    } else if (host.seedSearch().open()) {
      log.accept("starts without the cluster: " + wait.describe());
      done.accept(false);
    } else {
      host.catchUp(done);
    }
  }
}
