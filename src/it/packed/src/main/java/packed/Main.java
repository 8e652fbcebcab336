package packed;

import io.gossip.app.Gossip;
import io.gossip.client.GossipClient;
import io.gossip.web.WebOptions;
import io.gossip.web.WebVerticle;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Starts the peer, the store and the dashboard, and throws an exception if one does not respond.
 */
public final class Main {
  private Main() {}

  /** The argument names the packaging, and is printed on success. */
  public static void main(String[] arguments) throws Exception {
    Path folder = Files.createTempDirectory("packed");
    run(folder.resolve("new.db"), List.of());
    Path released = folder.resolve("released.db");
    writeReleased(released);
    run(released, List.of("load"));
    String module = GossipClient.class.getModule().getName();
    System.out.printf(
        "packed as %s: all answer, module %s, Vert.x %s%n", arguments[0], module, vertxVersion());
  }

  private static String vertxVersion() throws Exception {
    try (InputStream file =
        Main.class.getClassLoader().getResourceAsStream("META-INF/vertx/vertx-version.txt")) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8).strip();
    }
  }

  private static void run(Path file, List<String> storedKeys) throws Exception {
    Vertx vertx = Vertx.vertx();
    // The relocated YAML parser must work in every packaging.
    Path yaml = file.resolveSibling("peer.yaml");
    Files.writeString(
        yaml, "gossip: {name: ann, host: 127.0.0.1, port: 0}\nstorage: {file: '" + file + "'}\n");
    System.setProperty("vertx.gossip.config", yaml.toString());
    WebVerticle web =
        new WebVerticle(new WebOptions().setReading("open").setHost("127.0.0.1").setPort(0));
    try {
      Gossip.start(vertx)
          .compose(member -> vertx.deployVerticle(web))
          .await(60, TimeUnit.SECONDS);
      HttpClient http = vertx.createHttpClient();
      for (String path : List.of("/", "/lib/vue.js", "/docs/", "/api/v1/members", "/api/v1/film")) {
        int status =
            http.request(HttpMethod.GET, web.actualPort(), "127.0.0.1", path)
                .compose(request -> request.send())
                .map(HttpClientResponse::statusCode)
                .await(20, TimeUnit.SECONDS);
        if (status != 200) {
          throw new IllegalStateException(path + " answers " + status);
        }
      }
      String health =
          http.request(HttpMethod.GET, web.actualPort(), "127.0.0.1", "/api/v1/health")
              .compose(request -> request.send().compose(HttpClientResponse::body))
              .await(20, TimeUnit.SECONDS)
              .toString();
      if (health.contains("vertx-modules")) {
        throw new IllegalStateException("compatible modules are reported: " + health);
      }
      for (String key : storedKeys) {
        // Fails with NOT_FOUND unless the store has recorded it.
        GossipClient.create(vertx).state().get(key).await(20, TimeUnit.SECONDS);
      }
      int members =
          GossipClient.create(vertx).members().await(20, TimeUnit.SECONDS).members().size();
      if (members != 1 || Files.size(file) == 0) {
        throw new IllegalStateException(members + " members, " + Files.size(file) + " bytes kept");
      }
    } finally {
      vertx.close().await(20, TimeUnit.SECONDS);
    }
  }

  /** The store must find its migrations in every kind of packaging. */
  private static void writeReleased(Path file) throws Exception {
    try (InputStream dump = Main.class.getResourceAsStream("/schema-3.sql");
        Connection database = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = database.createStatement()) {
      statement.executeUpdate(new String(dump.readAllBytes(), StandardCharsets.UTF_8));
    }
  }
}
