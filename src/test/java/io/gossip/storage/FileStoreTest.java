package io.gossip.storage;

import static io.gossip.Futures.await;
import static io.gossip.bus.SampleMembers.plain;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.bus.internal.AuditEntry;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberState;
import io.gossip.storage.file.LineFile;
import io.gossip.storage.store.Batch;
import io.gossip.storage.store.Identity;
import io.gossip.storage.store.PeerRow;
import io.gossip.storage.store.PeerStore;
import io.vertx.core.Promise;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
class FileStoreTest extends PeerStoreContract {
  private static final AuditEntry DONE =
      new AuditEntry(5, "ada", "::1", "", "leave", "", "done", 200);

  @TempDir Path folder;

  private StorageOptions options() {
    return StorageRig.options(folder.resolve("sub/gossip.json"))
        .setKind(StorageOptions.FILE)
        .setHistoryMaxEvents(1000);
  }

  private Path file() {
    return folder.resolve("sub/gossip.json");
  }

  @Override
  PeerStore openStore() throws Exception {
    return await(new StoreOpener(vertx, options()).open()).store();
  }

  @Test
  void everythingIsThereAfterAReopen() throws Exception {
    List<MemberEvent> events = joins(3);
    await(
        store.write(
            new Batch(
                Optional.of(new Identity("a", 7, "")), List.of(row(remembered("b"))), events)));
    await(store.keep(List.of(DONE)));
    await(store.close(1));
    assertThrows(IOException.class, () -> await(store.write(Batch.of(new Identity("a", 8, "")))));
    store = openStore();
    assertEquals(List.of(DONE), await(store.audit(0, 9, 9)));
    assertEquals(Optional.of(new Identity("a", 7, "")), await(store.identity()));
    assertEquals(List.of(remembered("b")), await(store.peers()));
    assertEquals(events, await(store.history(10)));
  }

  @Test
  void cutOffAnywhereItOpensWithAllWholeBatches() throws Exception {
    for (int i = 1; i <= 3; i++) {
      await(
          store.write(
              new Batch(
                  Optional.of(new Identity("a", i, "")),
                  List.of(row(plain("p" + i, MemberState.ALIVE, i))),
                  List.of())));
    }
    byte[] whole = Files.readAllBytes(file());
    await(store.close(1));
    int head = new String(whole, StandardCharsets.UTF_8).indexOf('\n') + 1;
    int seen = 0;
    for (int length = head; length <= whole.length; length += length == head ? 1 : 97) {
      Files.write(file(), Arrays.copyOf(whole, length));
      store = openStore();
      int peers = await(store.peers()).size();
      assertEquals(peers == 0, await(store.identity()).isEmpty(), "cut at " + length);
      assertEquals(peers, await(store.identity()).map(Identity::reserved).orElse(0L));
      assertTrue(peers >= seen, "cut at " + length);
      seen = peers;
      await(store.write(Batch.of(new Identity("a", 9, ""))));
      await(store.close(1));
    }
    assertTrue(seen >= 2, "the last cuts leave whole batches");
    store = openStore();
    assertEquals(9, await(store.identity()).orElseThrow().reserved());
  }

  @Test
  void aDamagedFileIsSetAsideWhole() throws Exception {
    write(row(remembered("b")));
    await(store.close(1));
    String good = Files.readString(file());
    for (String bad : List.of(good + "{\"peers\":7}\n" + good, good + "\0\0\0\n")) {
      Files.writeString(file(), bad);
      StoreOpener.Opened opened = await(new StoreOpener(vertx, options()).open());
      assertEquals("", opened.problem());
      assertTrue(
          opened.setAside().contains("renamed it to gossip.json.damaged-"), opened.setAside());
      assertEquals(List.of(), await(opened.store().peers()));
      await(opened.store().close(1));
      try (Stream<Path> files = Files.list(file().getParent())) {
        assertTrue(files.anyMatch(aside -> !aside.equals(file()) && holds(aside, bad)), bad);
      }
    }
    store = openStore();
  }

  /** One peer so many times: of all these rows the last one counts. */
  private void replaceRows(int number) throws Exception {
    write(Collections.nCopies(number, row(remembered("b"))).toArray(PeerRow[]::new));
  }

  @Test
  void manyLinesBecomeOneWhenOldEventsGo() throws Exception {
    await(store.write(Batch.of(new Identity("a", 1, ""))));
    replaceRows(500);
    replaceRows(399);
    await(store.keep(Collections.nCopies(100, DONE)));
    await(store.prune(0, 10));
    assertEquals(5, Files.readAllLines(file()).size(), "a thousand rows are not worth it");
    replaceRows(1);
    await(store.prune(0, 10));
    assertEquals(3, Files.readAllLines(file()).size(), "what somebody did has its own");
    await(store.write(Batch.of(new Identity("a", 5000, ""))));
    await(store.close(1));
    store = openStore();
    assertEquals(5000, await(store.identity()).orElseThrow().reserved());
    assertEquals(List.of(remembered("b")), await(store.peers()));
  }

  @Test
  void whatIsBeingWrittenWhenTheFileIsWrittenAnewIsThereAfterwards() throws Exception {
    replaceRows(2_000);
    Promise<Void> kept = Promise.promise();
    Promise<Void> pruned = Promise.promise();
    vertx.runOnContext(
        now -> {
          store.keep(List.of(DONE)).onComplete(kept);
          store.prune(0, 10).onComplete(pruned);
        });
    await(kept.future());
    await(pruned.future());
    assertEquals(List.of(DONE), await(store.audit(0, 9, 9)));
    await(store.close(1));
    store = openStore();
    assertEquals(List.of(DONE), await(store.audit(0, 9, 9)));
  }

  /** Else an agent that is told to stop does not end in time. */
  @Test
  void aLongHistoryIsNotWrittenAnewEachTime() throws Exception {
    write(joins(900));
    write(joins(900));
    FileTime before =
        Files.getLastModifiedTime(
            Files.setLastModifiedTime(file(), FileTime.fromMillis(1_000_000_000_000L)));
    await(store.prune(0, 1_000));
    await(store.close(1));
    assertEquals(before, Files.getLastModifiedTime(file()));
    store = openStore();
    write(joins(900));
    await(store.prune(0, 100)); // most of the file is forgotten
    assertEquals(2, Files.readAllLines(file()).size());
    assertEquals(joins(900).subList(800, 900), await(store.history(1_000)));
  }

  @Test
  void aFileThatIsWrittenAnewHasLinesOfBoundedLength() throws Exception {
    write(joins(1_200));
    await(store.keep(List.of(DONE)));
    await(store.write(Batch.of(new Identity("a", 7, ""))));
    replaceRows(2_000);
    await(store.prune(0, 1_000));
    assertEquals(5, Files.readAllLines(file()).size(), "a baseline event begins another line");
    await(store.close(1));
    store = openStore();
    assertEquals(joins(1_200).subList(200, 1_200), await(store.history(2_000)));
    assertEquals(7, await(store.identity()).orElseThrow().reserved());
    assertEquals(List.of(remembered("b")), await(store.peers()));
    assertEquals(List.of(DONE), await(store.audit(0, 9, 9)));
  }

  @Test
  void whatCannotBeWrittenIsNotKeptEither() throws Exception {
    await(store.write(Batch.of(new Identity("a", 5, ""))));
    LineFile file = LineFile.open(folder.resolve("lines"), "head");
    file.read(line -> {});
    file.append("one");
    file.close();
    assertThrows(IOException.class, () -> file.append("two"));
    assertEquals("head\none\n", Files.readString(folder.resolve("lines")));
  }

  @Test
  void aWriterThatWasInterruptedIsNotTheLast() throws Exception {
    LineFile file = LineFile.open(folder.resolve("lines"), "head");
    file.read(line -> {});
    file.append("one");
    Thread.currentThread().interrupt();
    assertThrows(IOException.class, () -> file.append("two"));
    assertTrue(Thread.interrupted());
    file.append("three");
    file.append("four");
    file.reopen();
    file.append("five");
    file.close();
    assertEquals("head\none\nthree\nfour\nfive\n", Files.readString(folder.resolve("lines")));
  }

  private static boolean holds(Path file, String content) {
    try {
      return Files.readString(file).equals(content);
    } catch (IOException e) {
      return false; // another file, of bytes that are no text
    }
  }
}
