package io.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The table of limits says what the code does. */
class LimitsTest {
  private static final Path PAGE = Path.of("src/main/asciidoc/limits.adoc");

  @ParameterizedTest
  @CsvSource({
    "Name of a member,bus.Requests,MAX_NAME_BYTES",
    "Tags of a member,node.GossipOptions,MAX_TAG_BYTES",
    "Seeds that are asked at a time,protocol.Rejoiner,MAX_OPEN",
    "Addresses of one `join`,bus.Requests,MAX_ADDRESSES",
    "Addresses of one `join`,node.JoinAll,AT_ONCE",
    "'User event, name and payload',serf.SerfConfig,EVENT_BYTES",
    "Query with its filters,serf.SerfConfig,QUERY_BYTES",
    "Answer to a query,serf.SerfConfig,QUERY_BYTES",
    "User events that wait until a seed has answered,serf.UserEvents,MAX_WAITING",
    "User events that a peer can be behind,serf.UserEvents,SLOTS",
    "Message to one member or a channel,peer.Messages,MAX_BYTES",
    "Keys of a member,state.OwnState,MAX_KEYS",
    "Keys and values of a member,state.OwnState,MAX_BYTES",
    "'Key, name of a channel',bus.StateRequests,MAX_TEXT_BYTES",
    "Levels of arrays and objects in a value,bus.StateJson,MAX_DEPTH",
    "Body of a request,web.ActionRoutes,MAX_BODY_BYTES",
    "Body of a request,web.ActionRoutes,MAX_STATE_BYTES",
    "Live streams,web.WebOptions,DEFAULT_MAX_STREAMS",
    "Events that a cut stream finds again,web.WebOptions,DEFAULT_EVENTS_KEPT",
    "'Recordings, `why` and `members?at=` that are read at a time',storage.Readings,MAX_OPEN",
    "Events of a recording,bus.Film,MAX_EVENTS",
    "Members of the latency matrix,web.RttTable,MAX_MEMBERS",
    "'Configuration, keyring, scenario',bus.TextFile,MAX_BYTES",
    "File of users,web.UsersFile,MAX_BYTES",
    "Payload from stdin,cli.common.Payload,MAX_BYTES",
    "Peers of `demo`,cli.DemoCommand,MAX_PEERS",
    "Peers of `demo`,cli.DemoCommand,MAX_SIMULATED",
    "Peers of a scenario,cli.sim.ScenarioJson,MAX_PEERS",
    "Events that are kept,storage.StorageOptions,DEFAULT_HISTORY_MAX_EVENTS",
    "Members that are gone and still known,storage.PeerStore,MAX_PEERS",
  })
  void aLimitIsThatOfTheCode(String what, String type, String constant) throws Exception {
    Field field = Class.forName("io.gossip." + type).getDeclaredField(constant);
    field.setAccessible(true);
    String value = String.format(Locale.ROOT, "%,d", ((Number) field.get(null)).longValue());
    List<String> rows =
        Files.readAllLines(PAGE).stream()
            .filter(line -> line.startsWith("|" + what + " |"))
            .toList();
    assertEquals(1, rows.size(), what);
    String limit = rows.get(0).split("\\|", -1)[2];
    assertTrue(limit.matches(".*(?<![\\d,])" + value + "(?![\\d,]\\d).*"), limit + " is " + value);
  }

  /** Whoever looks for a limit finds it on one page. */
  @Test
  void noRowStandsTwice() throws Exception {
    List<String> rows =
        Files.readAllLines(PAGE).stream()
            .filter(line -> !line.startsWith("|What "))
            .filter(line -> line.startsWith("|") && line.chars().filter(c -> c == '|').count() > 3)
            .map(line -> line.split("\\|", -1)[1])
            .toList();
    assertTrue(rows.size() > 30, rows.toString());
    assertEquals(rows.size(), rows.stream().distinct().count(), rows.toString());
  }
}
