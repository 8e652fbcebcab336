package io.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.StreamReadConstraints;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.Setting;
import io.gossip.core.state.StateConfig;
import io.vertx.core.http.HttpServerOptions;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The table of limits matches the code. */
class LimitsTest {
  private static final Path PAGE = Path.of("src/main/asciidoc/limits.adoc");

  @ParameterizedTest
  @CsvSource({
    "Member name,bus.internal.Requests,MAX_NAME_BYTES",
    "Name of a singleton verticle,client.SingletonOffer,MAX_NAME_BYTES",
    "Tags per member,node.GossipOptions,MAX_TAG_BYTES",
    "Seeds contacted concurrently,core.protocol.sync.Rejoiner,MAX_OPEN",
    "Addresses per `join` request,bus.internal.Requests,MAX_ADDRESSES",
    "Addresses per `join` request,node.tracking.Joins,MAX_CONCURRENT",
    "'User event, name and payload',core.serf.SerfConfig,EVENT_BYTES",
    "Query including filters,core.serf.SerfConfig,QUERY_BYTES",
    "Query response,core.serf.SerfConfig,QUERY_BYTES",
    "Unsent user events or broadcast messages,core.peer.Outbox,MAX_BROADCASTS",
    "User events kept for repair,core.serf.EventBuffer,WINDOW",
    "Message to one member,core.peer.Messages,MAX_BYTES",
    "'Request to one member, or its response',bus.internal.DirectRequest,MAX_PAYLOAD_BYTES",
    "Request timeout,bus.internal.DirectRequest,MAX_TIMEOUT_MILLIS",
    "Unanswered requests per peer,node.runtime.DirectRequests,MAX_PENDING",
    "Unsent requests and messages,node.transport.OutboundCalls,MAX_QUEUED_BYTES",
    "Unsent requests and messages,node.transport.OutboundCalls,MAX_QUEUED_BYTES_PER_MEMBER",
    "Requests in progress at a member,node.transport.Endpoints,MAX_IN_PROGRESS_BYTES",
    "Unsent responses,node.transport.InboundCalls,MAX_UNWRITTEN_BYTES",
    "Unsent queries,core.protocol.queue.Lanes,MAX_DEPTH",
    "Broadcast messages kept for resending,core.protocol.queue.Rumours,MAX_HEARD",
    "'Concurrent loads, releases, or timers of one queue',services.keyed.Pace,MIN_CALLS",
    "'Concurrent loads, releases, or timers of one queue',services.keyed.Pace,MAX_CALLS",
    "Unanswered shared data calls per node,integration.cluster.GossipClusterOptions,DEFAULT_MAX_QUEUED_CALLS",
    "'Name of a map, lock or counter; map key',shareddata.encoding.LengthLimit,MAX_BYTES",
    "Key of a request,services.keyed.Settings,MAX_KEY_BYTES",
    "'Keyed request with its headers, or its response',services.keyed.Settings,MAX_PAYLOAD_BYTES",
    "Unanswered keyed requests of a sender,services.keyed.Settings,MAX_REQUESTS",
    "Requests that wait at a server,services.keyed.Settings,MAX_BYTES",
    "Active keys,client.KeyedOptions,DEFAULT_MAX_ACTIVE_KEYS",
    "Keys per peer,core.state.Quota,MAX_KEYS",
    "State size per peer,core.state.Quota,MAX_BYTES",
    "Subscription state per node,core.state.Quota,MAX_CLUSTER_BYTES",
    "`vertx.` state keys per node,core.state.Quota,MAX_CLUSTER_KEYS",
    "Key or channel name,bus.internal.StateRequests,MAX_TEXT_BYTES",
    "Nesting depth of a value,bus.internal.StateRequests,MAX_DEPTH",
    "Request body,bus.internal.HttpRoute,MAX_BODY_BYTES",
    "Request body,bus.internal.HttpRoute,MAX_STATE_BYTES",
    "Live streams,web.WebOptions,DEFAULT_MAX_STREAMS",
    "Events buffered for resuming a stream,web.WebOptions,DEFAULT_EVENTS_KEPT",
    "Concurrent history reads,storage.HistoryReadQueue,MAX_OPEN",
    "Events per recording,bus.internal.Film,MAX_EVENTS",
    "Request body,web.ExplainRoute,MAX_BYTES",
    "Upload time for `film/explain`,web.ExplainRoute,UPLOAD_SECONDS",
    "Recording sent to `film/explain`,web.Explanation,MAX_MEMBERS",
    "Recording sent to `film/explain`,web.Explanation,MAX_EVENTS",
    "Resources for `film/explain`,web.Explanation,MAX_SECONDS",
    "Members in the latency matrix,web.api.RttTable,MAX_MEMBERS",
    "'Configuration, keyring or scenario file',config.input.TextFile,MAX_BYTES",
    "Users file,web.auth.UsersFile,MAX_BYTES",
    "Payload from stdin,cli.common.Payload,MAX_BYTES",
    "Peers in `demo`,cli.DemoCommand,MAX_PEERS",
    "Peers in `demo`,cli.DemoCommand,MAX_SIMULATED",
    "Peers in a scenario,cli.sim.ScenarioJson,MAX_PEERS",
    "Retained events,storage.StorageOptions,DEFAULT_HISTORY_MAX_EVENTS",
    "Retained events,storage.StorageOptions,DEFAULT_HISTORY_DAYS",
    "Queued writes,storage.StorageOptions,DEFAULT_QUEUE_LIMIT",
    "Recording sent to `film/explain`,web.Explanation,MAX_DISAGREEMENTS",
    "Retained departed members,storage.store.PeerStore,MAX_PEERS",
    "Connections for xref:internals/detection.adoc#tcp[packets over TCP],node.transport.PacketLinks,MAX_LINKS",
    "'User event, name and payload',core.wire.WireLimits,SERF_TEXT",
    "Requests in progress at a member,node.transport.Endpoints,CALL_BYTES",
    "Unanswered keyed requests of a sender,services.keyed.Settings,MAX_BYTES",
    "Requests that wait at a server,services.keyed.Settings,MAX_REQUESTS",
    "Unsent requests and responses to one member,services.keyed.Settings,MAX_BYTES",
    "Recording sent to `film/explain`,monitoring.health.history.HistoryNote,MAX_LISTED",
  })
  void eachLimitMatchesItsConstant(String what, String type, String constant) throws Exception {
    assertListed(what, constant(type, constant), "");
  }

  @ParameterizedTest
  @CsvSource({
    "UDP receive buffer,node.transport.PacketSocket,KERNEL_BUFFER,1024,KiB",
    "Unsent user events or broadcast messages,core.peer.Outbox,MAX_BYTES,1024,KiB",
    "User events kept for repair,core.serf.EventBuffer,HISTORY_MILLIS,1000,s",
    "User events kept for repair,core.serf.EventBuffer,MAX_BYTES,1048576,MiB",
    "Events and messages held during a start,node.runtime.Deliveries,MAX_HELD_BYTES,1048576,MiB",
    "Events and messages held during a start,node.runtime.Deliveries,MAX_HOLD_SECONDS,1,s",
    "Maintenance window (`away`),bus.internal.Requests,MAX_AWAY_MILLIS,86400000,days",
    "Query timeout,bus.QueryRequest,MAX_TIMEOUT_MILLIS,3600000,hour",
    "Query timeout,bus.internal.HttpRoute,MAX_WAIT_MILLIS,1000,s",
    "Time to live,bus.internal.StateRequests,MAX_TTL_MILLIS,86400000,days",
    "'Map value in Raft, or the value that a write expects',shareddata.DataOptions,MAX_VALUE_BYTES,1048576,MiB",
    "Response time,bus.internal.HttpRoute,DEFAULT_TIMEOUT_MILLIS,1000,s",
    "Resources for `film/explain`,web.ExplainRoute,MAX_BYTES,1048576,MiB",
    "Time to open the store,node.runtime.Store,TIMEOUT_MILLIS,60000,minutes",
  })
  void eachLimitInALargerUnitMatchesItsConstant(
      String what, String type, String constant, long factor, String unit) throws Exception {
    long value = constant(type, constant);
    assertEquals(0, value % factor, what);
    assertListed(what, value / factor, " " + unit);
  }

  @Test
  void theDefaultsOfOptionsMatch() throws Exception {
    assertListed("Known members", ProtocolConfig.lan().memory().maxMembers(), "");
    assertListed("Total state of all peers", StateConfig.DEFAULT.maxBytes() >> 20, " MiB");
  }

  @Test
  void theLimitsOfVertxAndJacksonMatch() throws Exception {
    assertListed("Path and query string", HttpServerOptions.DEFAULT_MAX_INITIAL_LINE_LENGTH, "");
    assertListed("Request headers", HttpServerOptions.DEFAULT_MAX_HEADER_SIZE, "");
    StreamReadConstraints json = StreamReadConstraints.builder().build();
    assertListed("JSON nesting depth, digits per number", json.getMaxNestingDepth(), "");
    assertListed("JSON nesting depth, digits per number", json.getMaxNumberLength(), "");
  }

  @Test
  void theLimitOfInboundPacketLinksMatches() throws Exception {
    Object kind = staticField("node.transport.LinkKind", "PACKETS");
    int limit = (int) field(kind.getClass(), "maxAccepted").get(kind);
    assertListed(
        "Connections for xref:internals/detection.adoc#tcp[packets over TCP]", limit, " inbound");
  }

  @Test
  void theLongestServiceNameMatches() throws Exception {
    Pattern valid = (Pattern) staticField("bus.internal.KeyedAnnouncement", "SERVICE");
    long longest =
        IntStream.range(1, 1_000).filter(n -> valid.matcher("a".repeat(n)).matches()).count();
    assertListed("Service name", longest, " letters");
  }

  @ParameterizedTest
  @CsvSource({"MAX_BYTES,1048576,MiB", "MAX_MEMBERS,1,members", "MAX_EVENTS,1,events"})
  void theLimitsOfTheDashboardMatch(String constant, long factor, String unit) throws Exception {
    Matcher product =
        Pattern.compile("const " + constant + " = ([\\d_ *]+);")
            .matcher(Files.readString(Path.of("src/main/page/film.js")));
    assertTrue(product.find(), constant);
    long value = 1;
    for (String number : product.group(1).split("\\*", -1)) {
      value *= Long.parseLong(number.replace("_", "").strip());
    }
    assertListed("Recording opened in the dashboard", value / factor, " " + unit);
  }

  @Test
  void theNumbersOutsideTheLimitColumnMatch() throws Exception {
    long maxMembers = field(Setting.class, "max").getLong(Setting.MAX_MEMBERS);
    assertStated("`maxMembers`, up to %,d ", maxMembers);
    assertStated("queued after %d s", constant("node.tracking.Joins", "BATCH_MILLIS") / 1_000);
    assertStated("repair only the latest %d events", constant("core.serf.EventBuffer", "WINDOW"));
  }

  @Test
  void theLimitsOfLargerClustersMatch() throws Exception {
    Path page = WrittenPage.file("internals/measuring");
    assertStated(page, "limit of %,d owners", constant("core.wire.WireLimits", "STATE_OWNERS"));
    assertStated(page, "leave %d bytes per member", StateConfig.DEFAULT.maxBytes() / 100_000);
    assertStated(
        page, "the %,d that are kept", constant("core.protocol.queue.Rumours", "MAX_HEARD"));
  }

  private static void assertStated(String format, long number) throws IOException {
    assertStated(PAGE, format, number);
  }

  private static void assertStated(Path page, String format, long number) throws IOException {
    String text = String.format(Locale.ROOT, format, number);
    assertTrue(Files.readString(page).replace('\n', ' ').contains(text), text);
  }

  private static long constant(String type, String name) throws ReflectiveOperationException {
    return ((Number) staticField(type, name)).longValue();
  }

  private static Object staticField(String type, String name) throws ReflectiveOperationException {
    return field(Class.forName("io.gossip." + type), name).get(null);
  }

  private static Field field(Class<?> type, String name) throws NoSuchFieldException {
    Field field = type.getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  private static void assertListed(String what, long number, String unit) throws IOException {
    String value = String.format(Locale.ROOT, "%,d", number) + unit;
    List<String> rows =
        Files.readAllLines(PAGE).stream()
            .filter(line -> line.startsWith("|" + what + " |"))
            .toList();
    assertEquals(1, rows.size(), what);
    String limit = rows.get(0).split("\\|", -1)[2];
    assertTrue(limit.matches(".*(?<![\\d,])" + value + "(?![\\d,]\\d).*"), limit + " is " + value);
  }

  /** Each limit has one row, so that two rows cannot disagree. */
  @Test
  void noLimitIsListedTwice() throws Exception {
    List<String> rows =
        Files.readAllLines(PAGE).stream()
            .filter(line -> !line.startsWith("|Item "))
            .filter(line -> line.startsWith("|") && line.chars().filter(c -> c == '|').count() > 3)
            .map(line -> line.split("\\|", -1)[1])
            .toList();
    assertTrue(rows.size() > 30, rows.toString());
    assertEquals(rows.size(), rows.stream().distinct().count(), rows.toString());
  }
}
