package configured;

import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.jackson.DatabindCodec;
import java.util.concurrent.CountDownLatch;

/** Unusual settings for everything that an application shares with the library. */
final class Settings {
  private Settings() {}

  static void applyToJvm() {
    System.setProperty("vertx.jackson.defaultReadMaxNestingDepth", "2");
    System.setProperty("vertx.cwd", "elsewhere");
    System.setProperty("vertx.disableFileCPResolving", "true");
    System.setProperty("vertx.disableTCCL", "true");
    DatabindCodec.mapper()
        .enable(SerializationFeature.INDENT_OUTPUT)
        .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
        .enable(SerializationFeature.WRITE_SINGLE_ELEM_ARRAYS_UNWRAPPED)
        .enable(JsonWriteFeature.WRITE_NUMBERS_AS_STRINGS.mappedFeature())
        .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
        .enable(DeserializationFeature.USE_BIG_INTEGER_FOR_INTS)
        .enable(DeserializationFeature.USE_JAVA_ARRAY_FOR_JSON_ARRAY)
        .setDefaultPropertyInclusion(Include.NON_EMPTY)
        .setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
        .registerModule(
            new SimpleModule().addSerializer(Boolean.class, ToStringSerializer.instance));
  }

  static void applyTo(Vertx vertx) throws InterruptedException {
    vertx
        .eventBus()
        .codecSelector(body -> "unregistered")
        .addOutboundInterceptor(
            delivery -> {
              delivery.message().headers().set("tenant", "shop");
              delivery.next();
            })
        .addInboundInterceptor(delivery -> vertx.runOnContext(later -> delivery.next()));
    blockWorkers(vertx);
  }

  /** Occupies every worker until Vert.x is closed, as a database that hangs would. */
  private static void blockWorkers(Vertx vertx) throws InterruptedException {
    CountDownLatch blocked = new CountDownLatch(VertxOptions.DEFAULT_WORKER_POOL_SIZE);
    for (int i = 0; i < VertxOptions.DEFAULT_WORKER_POOL_SIZE; i++) {
      vertx.executeBlocking(
          () -> {
            blocked.countDown();
            new CountDownLatch(1).await();
            return null;
          },
          false);
    }
    blocked.await();
  }
}
