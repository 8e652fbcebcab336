package io.gossip.storage;

import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.member.MemberEvent;
import io.gossip.storage.file.BatchJson;
import io.gossip.storage.store.Batch;
import io.gossip.storage.store.PeerStore;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The samples hold the same data, written through differently configured mappers of
 * jackson-databind 2.18.2. NON_DEFAULT gives the same file as NON_NULL.
 */
@Slow
class MapperSamplesTest {
  private final Vertx vertx = Vertx.vertx();
  @TempDir private Path folder;

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  private static String sample(String name) throws IOException {
    return Files.readString(Path.of("src/test/resources/released/mapper", name + ".jsonl"));
  }

  private static String records(String name) throws IOException {
    return sample(name).substring(sample(name).indexOf('\n') + 1);
  }

  private StoreOpener.Opened open(String text) throws Exception {
    Path file = Files.writeString(folder.resolve("store"), text);
    return await(
        new StoreOpener(vertx, StorageRig.options(file).setKind(StorageOptions.FILE)).open());
  }

  private List<Object> contents(String text) throws Exception {
    StoreOpener.Opened opened = open(text);
    PeerStore store = opened.store();
    try {
      assertEquals("", opened.setAside() + opened.problem());
      return List.of(
          await(store.identity()),
          await(store.peers()),
          await(store.history(9)),
          await(store.state()),
          await(store.notes(0, 9, 9)),
          await(store.disagreements(0, 9, 9)),
          await(store.audit(0, 9, 9)));
    } finally {
      await(store.close(1));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "indent",
        "crlf",
        "non-empty",
        "non-null",
        "sorted-escaped",
        "quoted-numbers",
        "unwrapped-arrays"
      })
  void eachSampleIsReadCompletelyEvenAmongPlainRecords(String name) throws Exception {
    assertEquals(contents(sample("plain")), contents(sample(name)));
    assertEquals(
        contents(sample("plain") + records("plain").repeat(2)),
        contents(sample(name) + records("plain") + records(name)));
  }

  /** Within a user's value, a quoted boolean cannot be told from a string. */
  @Test
  void quotedBooleansAreRestoredOutsideOfValues() throws Exception {
    assertEquals(
        contents(sample("plain").replace("\"on\":false", "\"on\":\"false\"")),
        contents(sample("quoted-booleans")));
  }

  @Test
  void anIncompleteIndentedRecordIsCutOff() throws Exception {
    String next = records("indent");
    for (int length : List.of(1, 2, 40, next.indexOf("\n}") + 1, next.indexOf("\n}") + 2)) {
      assertEquals(
          contents(sample("plain")), contents(sample("indent") + next.substring(0, length)));
      assertEquals(sample("indent"), Files.readString(folder.resolve("store")));
    }
  }

  @Test
  void anUnclosedRecordInTheMiddleIsDamage() throws Exception {
    StoreOpener.Opened opened = open(sample("indent") + "{\n" + records("plain"));
    await(opened.store().close(1));
    long line = sample("indent").lines().count() + 1;
    assertTrue(opened.setAside().contains("corrupt at line " + line), opened.setAside());
  }

  @ParameterizedTest
  @ValueSource(strings = {"non-empty", "quoted-numbers", "unwrapped-arrays"})
  void sqliteReadsTheEvidenceColumn(String name) throws Exception {
    Path file = folder.resolve("a.db");
    PeerStore store = await(new StoreOpener(vertx, StorageRig.options(file)).open()).store();
    Batch batch = BatchJson.decode(withEvents("plain"));
    await(store.write(batch));
    Object events = withEvents(name).getValue("events");
    JsonObject event = (JsonObject) (events instanceof JsonArray all ? all.getValue(0) : events);
    StorageRig.rows(
        file,
        "update events set evidence = '" + event.getJsonObject("evidence") + "' returning id");
    List<MemberEvent> read = await(store.history(9));
    await(store.close(1));
    assertEquals(
        List.of(batch.events().get(0).evidence()),
        read.stream().map(MemberEvent::evidence).toList());
  }

  private static JsonObject withEvents(String name) throws IOException {
    return new JsonObject(records(name).lines().toList().get(1));
  }
}
