package io.gossip.shareddata.encoding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.gossip.ChildJvm;
import io.gossip.Slow;
import io.gossip.harness.Processes;
import io.gossip.member.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which classes a map accepts. A filter needs its own JVM, because it can be set only once. */
class SerialFilterTest {
  private static final Cart CART = new Cart(new ArrayList<>(List.of(new Item(1.5))), Size.SMALL);

  private enum Size {
    SMALL
  }

  private record Item(Double price) implements Serializable {}

  private record Cart(List<Item> items, Size size) implements Serializable {}

  /** Only its proxy is written, but a filter also checks what that resolves to. */
  private record Proxied() implements Serializable {
    private Object writeReplace() {
      return new Proxy();
    }
  }

  private record Proxy() implements Serializable {
    private Object readResolve() {
      return new Proxied();
    }
  }

  private static final class Unexpected implements Serializable {
    static final AtomicBoolean READ = new AtomicBoolean();
    private static final long serialVersionUID = 1;

    private void readObject(ObjectInputStream in) {
      READ.set(true);
    }
  }

  @Test
  void acceptsTheValueTypesOfTheJdk() {
    List<Object> values =
        List.of(
            List.of(1.5, 2.5f, (short) 3, (byte) 4, 'c', 5, 6L, true, "text"),
            List.of(new BigDecimal("5.50"), BigInteger.TEN, new UUID(1, 2), URI.create("a:b")),
            List.of(Instant.EPOCH, Duration.ZERO, new Timestamp(1), Locale.ROOT),
            ZonedDateTime.parse("2020-01-01T00:00+01:00[Europe/Paris]"),
            new int[][] {{1}},
            new Object[] {new String[] {"a"}},
            Arrays.asList(Set.of(1), Set.of(1, 2, 3), Map.of(1, 2), Map.of(1, 2, 3, 4), null),
            Stream.of(1, 2, 3).toList(),
            Collections.unmodifiableMap(new LinkedHashMap<>(Map.of(1, Collections.emptyList()))),
            Collections.synchronizedSet(new LinkedHashSet<>(Collections.singleton(1))),
            new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER),
            new TreeSet<Integer>(Comparator.naturalOrder()),
            new EnumMap<>(Map.of(DayOfWeek.MONDAY, EnumSet.of(DayOfWeek.FRIDAY))),
            new ConcurrentHashMap<>(Map.of(1, new CopyOnWriteArraySet<>(Set.of(2)))),
            new ConcurrentSkipListSet<>(Set.of(1)));
    for (Object value : values) {
      assertThat(Values.<Object>decode(Values.encode(value))).isEqualTo(value);
    }
  }

  @Test
  void aWriteNamesEveryClassThatIsNotAllowed() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Values.encode(Map.of("carts", new Object[] {CART, new Proxied()})))
        .withMessageContaining(
            flag(Cart.class, Item.class, Size.class, Proxy.class, Proxied.class));
  }

  @Test
  void aReadRunsNoCodeOfAClassThatIsNotAllowed() throws IOException {
    Bytes entry = unchecked(List.of(new Unexpected()));
    Unexpected.READ.set(false);
    assertThatIllegalStateException()
        .isThrownBy(() -> Values.decode(entry))
        .withMessageContaining(flag(Unexpected.class));
    assertThat(Unexpected.READ).isFalse();
  }

  @Test
  @Slow
  void theRemedyOpensStoredValuesAndAllowsNothingElse() throws Exception {
    String output = run(remedy(run("-Dno.filter")));
    assertThat(output)
        .contains("write: " + CART, "read: " + CART, "other: Cannot deserialize")
        .contains("does not allow " + Unexpected.class.getName());
  }

  @Test
  @Slow
  void theRemedyKeepsAStricterFilter() throws Exception {
    String strict = "java.lang.*;java.math.*;!*";
    String remedy = remedy(run("-Djdk.serialFilter=" + strict));
    assertThat(remedy).contains("java.util.ArrayList").endsWith(";" + strict);
    assertThat(run(remedy)).contains("write: " + CART, "read: " + CART, "other: Cannot");
  }

  @Test
  @Slow
  void theLimitsOfTheFilterApply() throws Exception {
    assertThat(run("-Djdk.serialFilter=maxdepth=1;io.gossip.**"))
        .contains("write: Cannot serialize", "read: Cannot deserialize")
        .doesNotContain("does not allow");
  }

  private static String flag(Class<?>... types) {
    return "-Djdk.serialFilter='%s'"
        .formatted(String.join(";", Stream.of(types).map(Class::getName).toList()));
  }

  private static String remedy(String output) {
    Pattern flag = Pattern.compile("-Djdk.serialFilter='[^']+'");
    return flag.matcher(output).results().findFirst().orElseThrow().group().replace("'", "");
  }

  private static String run(String flag) throws Exception {
    String classPath = System.getProperty("java.class.path");
    return Processes.runChecked(
        ChildJvm.process(flag, "-cp", classPath, Application.class.getName()), 120);
  }

  /** Encodes a value as a node does that allows its class. */
  private static Bytes unchecked(Object value) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.write(8);
    try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
      out.writeObject(value);
    }
    return Bytes.wrap(bytes.toByteArray());
  }

  static final class Application {
    private Application() {}

    public static void main(String[] args) throws Exception {
      print("write", () -> Values.decode(Values.encode(CART)));
      print("read", () -> Values.decode(unchecked(CART)));
      print("other", () -> Values.decode(unchecked(new Unexpected())));
    }

    private static void print(String step, Callable<Object> action) throws Exception {
      try {
        System.out.println(step + ": " + action.call());
      } catch (IllegalArgumentException | IllegalStateException e) {
        System.out.println(step + ": " + e.getMessage());
      }
    }
  }
}
