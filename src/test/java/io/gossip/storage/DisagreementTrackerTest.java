package io.gossip.storage;

import static io.gossip.Futures.await;
import static io.gossip.bus.SampleMembers.event;
import static io.gossip.bus.SampleMembers.plain;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.bus.Schemas;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.Disagreement;
import io.gossip.bus.internal.Film;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.MemberJson;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The periods in which a member's view differed, derived from samples of the peer's reports. */
class DisagreementTrackerTest {
  private final Vertx vertx = Vertx.vertx();
  private final AtomicLong now = new AtomicLong(100);
  @TempDir Path folder;

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  @Test
  void aDifferenceInASingleSampleIsIgnored() {
    DisagreementTracker watch = new DisagreementTracker();
    assertEquals(List.of(), watch.look(5, List.of("a", "b")));
    assertEquals(List.of(new Disagreement("a", 5, 10)), watch.look(10, List.of("a")));
    assertEquals(List.of(new Disagreement("a", 5, 15)), watch.look(15, List.of("a", "b")));
    assertEquals(List.of(), watch.look(20, List.of()));
    assertEquals(List.of(), watch.look(25, List.of("a")), "it begins anew");
  }

  @Test
  void theNumberOfTrackedMembersIsLimited() {
    DisagreementTracker watch = new DisagreementTracker();
    List<String> many = IntStream.range(0, 1_000).mapToObj(i -> "m" + i).toList();
    watch.look(5, many);
    assertEquals(DisagreementTracker.MOST, watch.look(10, many).size());
    List<String> others = new ArrayList<>(many.subList(50, 1_000));
    Collections.reverse(others);
    assertEquals(DisagreementTracker.MOST - 50, watch.look(15, others).size());
    assertEquals(DisagreementTracker.MOST, watch.look(20, others).size());
  }

  @Test
  void disagreementsSurviveARestart() throws Exception {
    LocalBus bus = new LocalBus(vertx);
    JsonObject agreement = new JsonObject().put("differing", new JsonArray().add("b"));
    bus.serve(Addresses.DEFAULT.agreement(), body -> Future.succeededFuture(agreement));
    Keeper keeper = keeper();
    keeper.heard(
        MemberJson.encode(event("r", 1, MemberEventType.JOIN, plain("b", MemberState.ALIVE, 1))));
    await(keeper.lookAtViews());
    now.set(7_000);
    await(keeper.lookAtViews());
    now.set(9_000);
    agreement.put("differing", new JsonArray());
    await(keeper.lookAtViews());
    await(keeper.stop());
    Keeper next = keeper();
    JsonObject film = await(next.film(new JsonObject()));
    await(next.stop());
    Schemas.assertValid("film", film);
    assertEquals(List.of(new Disagreement("b", 100, 7_000)), Film.ofJson(film).disagreements());
    assertEquals(film, Film.ofJson(film).toJson());
  }

  private Keeper keeper() throws Exception {
    StorageOptions options = StorageRig.options(folder.resolve("gossip.db"));
    return await(
        new StoreOpener(vertx, options)
            .open()
            .compose(opened -> Keeper.of(vertx, options, opened, now::get)));
  }
}
