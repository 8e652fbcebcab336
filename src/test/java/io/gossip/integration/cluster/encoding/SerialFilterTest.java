package io.gossip.integration.cluster.encoding;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.WrittenPage;
import io.gossip.harness.Processes;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the filter that the manual recommends, in its own JVM because it can be set only once. */
class SerialFilterTest {
  private static final Pattern FILTER = Pattern.compile("-Djdk.serialFilter='[^']+'");

  @Test
  void allowsNumbersAndRejectsOtherClasses() throws Exception {
    Matcher filter = FILTER.matcher(Files.readString(WrittenPage.file("security")));
    assertTrue(filter.find());
    assertTrue(Files.readString(WrittenPage.file("cluster-production")).contains(filter.group()));

    ProcessBuilder java =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            filter.group().replace("'", ""),
            "-cp",
            System.getProperty("java.class.path"),
            Decoder.class.getName());
    String output = Processes.run(java, 120).output();

    assertTrue(output.contains("accepted [1.5, 2.5, 3, 4, c, 5.50, 6, {}]"), output);
    assertTrue(output.contains("filter status: REJECTED"), output);
  }

  static final class Decoder {
    private Decoder() {}

    public static void main(String[] args) {
      Stream<Object> allowed =
          Stream.of(
              1.5,
              2.5f,
              (short) 3,
              (byte) 4,
              'c',
              new BigDecimal("5.50"),
              new BigInteger("6"),
              new JsonObject());
      System.out.println("accepted " + allowed.map(Decoder::stored).toList());
      try {
        System.out.println("accepted " + stored(UUID.randomUUID()));
      } catch (IllegalStateException e) {
        System.out.println(e.getMessage());
      }
    }

    private static Object stored(Object value) {
      return Values.decode(Values.encode(value));
    }
  }
}
