package spring;

import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.gossip.storage.StorageOptions;
import io.gossip.storage.StorageVerticle;
import io.gossip.web.WebOptions;
import io.gossip.web.WebVerticle;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Deploys the three verticles, then prints what each of the two databases contains. */
@SpringBootApplication
public class Main {
  private static final String TABLES =
      "select table_name from information_schema.tables where table_schema = 'PUBLIC' order by 1";

  public static void main(String[] arguments) throws Exception {
    try (var application = SpringApplication.run(Main.class)) {
      Path file = Files.createTempDirectory(Path.of("target"), "peer").resolve("gossip.db");
      runVerticles(file);
      List<String> tables =
          application.getBean(JdbcTemplate.class).queryForList(TABLES, String.class);
      String peer =
          new JdbcTemplate(new DriverManagerDataSource("jdbc:sqlite:" + file))
              .queryForObject("select name from identity", String.class);
      System.out.println("result: application tables " + tables + ", stored peer " + peer);
    }
  }

  private static void runVerticles(Path file) throws Exception {
    GossipOptions options = new GossipOptions().setName("spring").setHost("127.0.0.1").setPort(0);
    Vertx vertx = Vertx.vertx();
    try {
      WebOptions web = new WebOptions().setPort(0);
      vertx
          .deployVerticle(new StorageVerticle(new StorageOptions().setFile(file.toString())))
          .compose(id -> vertx.deployVerticle(new GossipVerticle(options)))
          .compose(id -> vertx.deployVerticle(new WebVerticle(web)))
          .await(120, TimeUnit.SECONDS);
    } finally {
      vertx.close().await(30, TimeUnit.SECONDS);
    }
  }
}
