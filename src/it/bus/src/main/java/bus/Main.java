package bus;

import io.gossip.integration.cluster.GossipClusterManager;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.SharedData;
import io.vertx.core.spi.cluster.ClusterManager;
import java.util.Scanner;
import java.util.concurrent.TimeUnit;

/**
 * Replies at its own address, and runs commands from standard input: {@code ask ADDRESS},
 * {@code put KEY VALUE}, {@code get KEY}, {@code count} or {@code lock}. Its argument is its name.
 */
public final class Main {
  private Main() {}

  /** Migrating from {@code new HazelcastClusterManager()} changes only this line. */
  private static ClusterManager manager() {
    return new GossipClusterManager();
  }

  public static void main(String[] arguments) throws Exception {
    Vertx vertx =
        Vertx.builder()
            .with(
                new VertxOptions()
                    .setEventBusOptions(new EventBusOptions().setHost("127.0.0.1")))
            .withClusterManager(manager())
            .buildClustered()
            .await(30, TimeUnit.SECONDS);
    vertx
        .eventBus()
        .consumer(arguments[0], question -> question.reply(arguments[0] + " is here"))
        .completion()
        .await(10, TimeUnit.SECONDS);
    System.out.println("ready");
    try (Scanner lines = new Scanner(System.in)) {
      while (lines.hasNextLine()) {
        answer(vertx, lines.nextLine().split(" "))
            .onComplete(System.out::println, problem -> System.out.println(problem.getMessage()));
      }
    }
    vertx.close().await(20, TimeUnit.SECONDS);
  }

  private static Future<?> answer(Vertx vertx, String[] words) {
    SharedData shared = vertx.sharedData();
    Future<AsyncMap<String, String>> map = shared.getAsyncMap("stock");
    return switch (words[0]) {
      case "put" -> map.compose(stock -> stock.put(words[1], words[2])).map("done");
      case "get" -> map.compose(stock -> stock.get(words[1]));
      case "count" -> shared.getCounter("orders").compose(Counter::incrementAndGet);
      case "lock" -> shared.getLockWithTimeout("import", 1_000).map("mine");
      default ->
          vertx
              .eventBus()
              .<String>request(words[1], "", new DeliveryOptions().setSendTimeout(1_000))
              .map(Message::body);
    };
  }
}
