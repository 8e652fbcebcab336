package io.gossip.bus.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.FailureCode;
import io.gossip.bus.Schemas;
import io.gossip.bus.StateJson;
import io.gossip.bus.StateList;
import io.gossip.member.Bytes;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StateRequestsTest {
  private static final Map<String, Consumer<Object>> READERS =
      Map.of(
          "state-set-request", StateRequests::set,
          "state-set-all-request", StateRequests::setAll,
          "state-delete-request", StateRequests::delete,
          "state-get-request", StateRequests::get,
          "state-list-request", StateRequests::listing);

  private static final StateEntry ENTRY =
      new StateEntry(
          "a",
          "load",
          Bytes.ofText("{\"cpu\":0.5}"),
          new StateVersion(1_764_236_327_000L, 3),
          7,
          OptionalLong.of(9),
          "ops",
          true);

  /** One member's odd value must not make the state of the whole group unreadable. */
  @Test
  void aValueThatIsNestedTooDeeplyIsRefusedAndShownAsText() {
    JsonObject body = new JsonObject().put("key", "k").put("value", nested(100));
    assertEquals(100, JsonDepth.of(StateRequests.set(body).value()));
    ReplyException refusal =
        assertThrows(ReplyException.class, () -> StateRequests.set(body.put("value", nested(101))));
    assertEquals("value must be nested at most 100 levels deep, was 101", refusal.getMessage());
    assertEquals(1, JsonDepth.of(Bytes.ofText("[\"[[\\\"[\"]")));

    String deep = "[".repeat(999) + "]".repeat(999);
    StateEntry ofAnother =
        new StateEntry(
            "b", "k", Bytes.ofText(deep), StateVersion.ZERO, 1, OptionalLong.empty(), "", false);
    JsonObject list = new StateList(Map.of(), List.of(ofAnother, ENTRY)).toJson();
    assertEquals(
        deep,
        new JsonObject(list.encode()).getJsonArray("entries").getJsonObject(0).getValue("value"));
  }

  private static JsonArray nested(int levels) {
    JsonArray value = new JsonArray();
    for (int i = 1; i < levels; i++) {
      value = new JsonArray().add(value);
    }
    return value;
  }

  @Test
  void anyJsonIsAValueAndCountsAsItIsWritten() {
    for (Object value :
        Arrays.asList(
            "ä", 1, -2.5, true, null, new JsonObject("{\"a\":1}"), new JsonArray("[1]"))) {
      JsonObject body = new JsonObject().put("key", "k").put("value", value);
      Schemas.assertValid("state-set-request", body);
      Bytes bytes = StateRequests.set(body).value();
      assertEquals(value, StateJson.value(bytes));
    }
    assertEquals(4, StateJson.bytes("ä").length(), "two quotes and two bytes of UTF-8");
    assertEquals(
        new StateSetRequest("k", Bytes.ofText("1"), 5, "c"),
        StateRequests.set(
            new JsonObject("{\"key\":\"k\",\"value\":1,\"ttlMillis\":5,\"channel\":\"c\"}")));
    assertEquals(
        new StateListRequest("b", ""), StateRequests.listing(new JsonObject("{\"peer\":\"b\"}")));
  }

  @Test
  void whatIsNoJsonIsShownAsText() {
    assertEquals("{oops", StateJson.value(Bytes.ofText("{oops")));
    assertEquals("[".repeat(60_000), StateJson.value(Bytes.ofText("[".repeat(60_000))));
  }

  @Test
  void entriesAndListsFitTheirSchemasAndComeBack() {
    StateEntry gone =
        new StateEntry(
            "a", "old", Bytes.EMPTY, ENTRY.version(), 7, OptionalLong.empty(), "", false);
    for (StateEntry entry : List.of(ENTRY, gone)) {
      Schemas.assertValid("state", StateJson.encode(entry));
      assertEquals(entry, StateJson.decode(StateJson.encode(entry)));
    }
    StateList list = new StateList(Map.of("a", ENTRY.version()), List.of(ENTRY));
    Schemas.assertValid("state-list-answer", list.toJson());
    assertEquals(list, StateList.ofJson(list.toJson()));
    assertEquals(0, list.of("b").entries().size());
    assertEquals(list, new StateListRequest("", ENTRY.key()).select(list));
    StateList others = new StateListRequest("", "another").select(list);
    assertEquals(0, others.entries().size());
    assertEquals(list.peers(), others.peers(), "who holds no such key is known all the same");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '\0',
      value = {
        "state-set-request|{\"key\":\"k\"}|value",
        "state-set-request|{\"value\":1}|key",
        "state-set-request|{\"key\":\"\",\"value\":1}|key",
        "state-set-request|{\"key\":\"k\",\"value\":1,\"ttlMillis\":0}|ttlMillis",
        "state-set-request|{\"key\":\"k\",\"value\":1,\"ttlMillis\":\"5s\"}|ttlMillis",
        "state-set-request|{\"key\":\"k\",\"value\":1,\"channel\":\"\"}|channel",
        "state-set-request|{\"key\":\"k\",\"value\":1,\"peer\":\"b\"}|peer",
        "state-set-all-request|{}|values",
        "state-set-all-request|{\"values\":{}}|values",
        "state-delete-request|{}|key",
        "state-delete-request|{\"key\":1}|key",
        "state-get-request|{\"peer\":\"b\"}|key",
        "state-get-request|{\"key\":\"k\",\"peer\":\"\"}|peer",
        "state-list-request|{\"key\":\"\"}|key"
      })
  void badRequestsFailBothAndNameTheField(String schema, String body, String field) {
    assertFalse(Schemas.accepts(schema, new JsonObject(body)));
    ReplyException failure =
        assertThrows(ReplyException.class, () -> READERS.get(schema).accept(new JsonObject(body)));
    assertEquals(FailureCode.BAD_REQUEST.code(), failure.failureCode());
    assertTrue(failure.getMessage().startsWith(field), failure.getMessage());
  }
}
