package io.gossip.isolation;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.impl.VertxThread;
import io.vertx.core.internal.VertxBootstrap;
import io.vertx.core.spi.VertxThreadFactory;
import io.vertx.core.transport.Transport;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Creates the library's own Vert.x instances. They load no service provider or verticle factory:
 * those belong to the application, and an instance closes the executors that they supply.
 */
public final class PrivateVertx {
  private PrivateVertx() {}

  /**
   * Creates an instance whose threads are named {@code gossip-NAME-*}.
   *
   * @param transport {@code null} for NIO
   */
  public static Vertx create(String name, VertxOptions options, @Nullable Transport transport) {
    // The file cache would add a directory and a shutdown hook.
    FileSystemOptions noCache =
        new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false);
    VertxOptions own = new VertxOptions(options).setFileSystemOptions(noCache);
    VertxBootstrap bootstrap = VertxBootstrap.create();
    try {
      bootstrap
          .options(own)
          .serviceProviders(List.of())
          .verticleFactories(List.of())
          .transport((transport == null ? Transport.NIO : transport).implementation())
          .threadFactory(new NamedThreads("gossip-" + name + "-"));
    } catch (NoSuchMethodError olderVertx) {
      // Vert.x 5.0.10 has no way to omit providers. src/it/packed runs on that version.
      return Vertx.builder().with(own).withTransport(transport).build();
    }
    return bootstrap.init().vertx();
  }

  private record NamedThreads(String prefix) implements VertxThreadFactory {
    @Override
    public VertxThread newVertxThread(
        Runnable task, String name, boolean worker, long maxTime, TimeUnit unit) {
      return VertxThreadFactory.super.newVertxThread(
          task, name.replace("vert.x-", prefix), worker, maxTime, unit);
    }
  }
}
