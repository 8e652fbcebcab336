package io.gossip.soak;

import io.gossip.harness.ChildProcess;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/** The commands of one {@link SoakNode} or {@link SoakMember}. */
final class NodeProcess extends ChildProcess {
  /** For the nodes whose template enables the HTTP API. */
  static final int WEB_PORT = 8080;

  private final Network.Address address;

  NodeProcess(String name, Network.Address address, Path log) throws IOException {
    super(name, log, address.ip() + ":" + WEB_PORT);
    this.address = address;
  }

  /** A call may fail, but one that hangs fails the test. */
  private JsonObject call(String command, Object... args) throws IOException {
    try {
      return call(Cluster.TIMEOUT_SECONDS, command, args);
    } catch (InterruptedIOException e) {
      throw new AssertionError(e.getMessage(), e);
    }
  }

  /** Writes a range of keys concurrently, and fails if any write fails. */
  void put(int first, int count, long version, int bytes) throws IOException {
    call("put", first, count, version, bytes);
  }

  /** Reads a range of keys and returns the versions of their values. */
  long[] get(int first, int count, int bytes) throws IOException {
    JsonArray versions = call("get", first, count, bytes).getJsonArray("result");
    return IntStream.range(0, count).mapToLong(versions::getLong).toArray();
  }

  /** Runs a command that takes no arguments and returns a number. */
  long number(String command) throws IOException {
    return call(command).getLong("result");
  }

  boolean ready() throws IOException {
    return call("ready").getBoolean("result");
  }

  JsonObject voting() throws IOException {
    return call("voting").getJsonObject("result");
  }

  void decommission() throws IOException {
    call("decommission");
  }

  /** See {@link VisitCounter#visit}. */
  JsonObject visit(String cookie) throws IOException {
    return call("visit", cookie).getJsonObject("result");
  }

  /** Starts the {@link Services}. */
  void startServices() throws IOException {
    call("services", name());
  }

  void startRequests() throws IOException {
    call("load");
  }

  /** See {@link Services#answers}. */
  JsonObject answers() throws IOException {
    return call("answers").getJsonObject("result");
  }

  /** See {@link Services#requests}. */
  List<JsonObject> requests(long from, long to) throws IOException {
    return objects(call("requests", from, to));
  }

  private static List<JsonObject> objects(JsonObject response) {
    return response.getJsonArray("result").stream().map(JsonObject.class::cast).toList();
  }

  /** See {@link Services#owners}. */
  JsonArray owners() throws IOException {
    return call("owners").getJsonArray("result");
  }

  /** Starts the {@link Accounts}. */
  void startAccounts(JsonObject database) throws IOException {
    call("accounts", name(), database);
  }

  List<JsonObject> takeJournal() throws IOException {
    return objects(call("journal"));
  }

  Network.Address address() {
    return address;
  }
}
