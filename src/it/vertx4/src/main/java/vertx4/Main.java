package vertx4;

import io.vertx.config.ConfigRetriever;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;

/** Makes Vert.x 4 load both service providers of the library, and uses its file resolver. */
public final class Main {
  private Main() {}

  public static void main(String[] arguments) throws Exception {
    Vertx vertx = Vertx.vertx();
    try {
      ConfigRetriever.create(vertx)
          .getConfig()
          .toCompletionStage()
          .toCompletableFuture()
          .get(60, TimeUnit.SECONDS);
      String version =
          vertx.fileSystem().readFileBlocking("META-INF/vertx/vertx-version.txt").toString();
      System.out.println("result: Vert.x " + version.strip() + ", configuration loaded");
    } finally {
      vertx.close();
    }
  }
}
