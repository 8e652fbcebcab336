package io.gossip.integration.cluster;

import static io.gossip.Futures.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.gossip.Slow;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.ClusterSerializable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An entry whose class has changed since it was written. */
@Slow
public class UnreadableValueTest {
  /** Reads more than it has written. */
  public static final class Changed implements ClusterSerializable {
    @Override
    public void writeToBuffer(Buffer buffer) {
      buffer.appendInt(1);
    }

    @Override
    public int readFromBuffer(int position, Buffer buffer) {
      return position + (int) buffer.getLong(position);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"RAFT", "POSTGRES", "FAKE"})
  void theErrorNamesTheMapTheKeyAndTheEffect(EveryBackend backend) throws Exception {
    try (PostgresServer postgres = new PostgresServer();
        DataMembers members = new DataMembers()) {
      if (backend == EveryBackend.POSTGRES) {
        postgres.open();
      }
      AsyncMap<Object, Object> map =
          within(30, backend.start(members, postgres).getFirst().data().getAsyncMap("carts"));
      within(30, map.put("ada", new Changed()));
      String unchanged = "The call has changed nothing";
      assertUnreadable(map.get("ada"), unchanged);
      assertUnreadable(map.putIfAbsent("ada", 1), unchanged);
      assertUnreadable(map.putIfAbsent("ada", 1, 60_000), unchanged);
      assertUnreadable(map.values(), unchanged);
      assertUnreadable(map.entries(), unchanged);
      assertThat(within(30, map.replaceIfPresent("ada", 1, 2))).isFalse();
      assertThat(within(30, map.removeIfPresent("ada", 1))).isFalse();
      assertThat(within(30, map.keys())).containsExactly("ada");

      assertUnreadable(map.replace("ada", new Changed(), 600_000), "The new value was stored");
      assertUnreadable(map.replace("ada", 1), "The new value was stored");
      assertThat(within(30, map.get("ada"))).isEqualTo(1);

      within(30, map.put("ada", new Changed()));
      assertUnreadable(map.remove("ada"), "The entry was removed");
      assertThat(within(30, map.size())).isZero();

      within(30, map.put(new Changed(), 1));
      assertThatIllegalStateException()
          .isThrownBy(() -> within(30, map.keys()))
          .withMessageStartingWith("Cannot read a key in map \"carts\"");
    }
  }

  private static void assertUnreadable(Future<?> call, String effect) {
    assertThatIllegalStateException()
        .isThrownBy(() -> within(30, call))
        .withMessageStartingWith("Cannot read the value of key \"ada\" in map \"carts\". " + effect)
        .withCauseInstanceOf(IndexOutOfBoundsException.class);
  }
}
