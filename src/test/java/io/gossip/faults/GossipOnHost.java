package io.gossip.faults;

import io.gossip.Owner;
import io.gossip.cli.Jar;
import io.gossip.harness.OnHost;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** A vertx-gossip agent on a host, observed through its live stream. */
final class GossipOnHost implements Watched {
  static final int PORT = 7946;
  private static final int WEB_PORT = 8080;
  private static final int CONNECT_MILLIS = 2_000;

  /** The stream has a heartbeat every 5 s. */
  private static final int READ_MILLIS = 12_000;

  private final FaultyNetwork network;
  private final String name;
  private final Path folder;
  private final List<String> seeds;
  private final OnHost process = new OnHost();
  private final Timeline timeline = new Timeline();
  private final List<Partition> partitions = new CopyOnWriteArrayList<>();
  private final List<String> userEvents = new CopyOnWriteArrayList<>();
  private volatile boolean closed;

  /** A partition report of the agent. */
  record Partition(long at, boolean healed, List<String> here, List<String> there) {}

  GossipOnHost(FaultyNetwork network, String name, Path folder, List<String> seeds) {
    this.network = network;
    this.name = name;
    this.folder = folder;
    this.seeds = List.copyOf(seeds);
    Thread watcher = new Thread(this::watch, "watch-" + name);
    watcher.setDaemon(true);
    watcher.start();
  }

  @Override
  public void start() throws IOException {
    List<String> options = new ArrayList<>();
    options.add("--name=" + name);
    options.add("--bind=" + network.address(name) + ":" + PORT);
    options.add("--encrypt=none");
    options.add("--web=0.0.0.0:" + WEB_PORT);
    options.add("--db=" + folder.resolve(name + ".db"));
    seeds.forEach(seed -> options.add("--join=" + network.address(seed) + ":" + PORT));
    ProcessBuilder agent = Jar.process(folder, "agent", options.toArray(String[]::new));
    agent.command().add(1, "-Xmx96m");
    File log = folder.resolve(name + ".log").toFile();
    process.start(
        network
            .on(name, agent)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log)));
  }

  @Override
  public OnHost process() {
    return process;
  }

  @Override
  public Timeline timeline() {
    return timeline;
  }

  List<Partition> partitionsSince(long time) {
    return partitions.stream().filter(partition -> partition.at() >= time).toList();
  }

  /** Names of the user events that it has published. */
  List<String> userEvents() {
    return List.copyOf(userEvents);
  }

  /** Queries the agent from the test's port of the switch, which works during a partition too. */
  JsonObject get(String path) throws IOException {
    HttpURLConnection connection = connect(path);
    try (InputStream body = connection.getInputStream()) {
      return new JsonObject(new String(body.readAllBytes(), StandardCharsets.UTF_8));
    } finally {
      connection.disconnect();
    }
  }

  /** Sends a user event. */
  void sendEvent(String event) throws IOException {
    HttpURLConnection connection = connect("/api/v1/event");
    connection.setRequestProperty("content-type", "application/json");
    connection.setDoOutput(true);
    try (OutputStream body = connection.getOutputStream()) {
      body.write(JsonObject.of("name", event).toBuffer().getBytes());
      if (connection.getResponseCode() != 200) {
        throw new IOException(name + " did not take the event: " + connection.getResponseCode());
      }
    } finally {
      connection.disconnect();
    }
  }

  /** How many threads and open files the process has, and its resident memory in KiB. */
  Cost cost() throws IOException {
    return Cost.of(process.process().orElseThrow().pid());
  }

  private HttpURLConnection connect(String path) throws IOException {
    URI uri = URI.create("http://" + network.address(name) + ":" + WEB_PORT + path);
    HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
    connection.setConnectTimeout(CONNECT_MILLIS);
    connection.setReadTimeout(READ_MILLIS);
    connection.setRequestProperty("authorization", Owner.authorization(uri.toString()));
    return connection;
  }

  private void watch() {
    while (!closed) {
      try {
        follow();
      } catch (IOException | RuntimeException down) {
        pause();
      }
    }
  }

  private static void pause() {
    try {
      TimeUnit.MILLISECONDS.sleep(200);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Subscribes before it reads the list, so that an event in between is repeated and not lost. */
  private void follow() throws IOException {
    HttpURLConnection stream = connect("/api/v1/events");
    stream.setRequestProperty("accept", "text/event-stream");
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(stream.getInputStream(), StandardCharsets.UTF_8))) {
      list();
      String type = "";
      for (String line = lines.readLine(); line != null && !closed; line = lines.readLine()) {
        if (line.startsWith("event:")) {
          type = line.substring(6).strip();
        } else if (line.startsWith("data:")) {
          heard(type, new JsonObject(line.substring(5).strip()));
        } else if (line.isEmpty()) {
          type = "";
        }
      }
    } finally {
      stream.disconnect();
    }
  }

  private void list() throws IOException {
    Map<String, String> states = new TreeMap<>();
    JsonArray members = get("/api/v1/members").getJsonArray("members");
    for (int i = 0; i < members.size(); i++) {
      JsonObject member = members.getJsonObject(i);
      states.put(member.getString("name"), member.getString("state"));
      noteFailure(member);
    }
    timeline.shows(states);
  }

  /** Uses the agent's timestamp, because the event may arrive late. */
  private void noteFailure(JsonObject member) {
    if (member.getString("state").equals("failed")) {
      timeline.failed(member.getString("name"), member.getLong("since"));
    }
  }

  private void heard(String type, JsonObject data) throws IOException {
    switch (type) {
      case "" -> {
        JsonObject member = data.getJsonObject("member");
        timeline.shows(member.getString("name"), member.getString("state"));
        noteFailure(member);
      }
      case "relist" -> list();
      case "user-event" -> userEvents.add(data.getString("name"));
      case "partition" ->
          partitions.add(
              new Partition(
                  System.currentTimeMillis(),
                  data.getString("type").equals("healed"),
                  texts(data.getJsonArray("here")),
                  texts(data.getJsonArray("there"))));
      default -> {
        // now, conflict and foreign are not measured here
      }
    }
  }

  private static List<String> texts(JsonArray names) {
    return names.stream().map(String::valueOf).sorted().toList();
  }

  @Override
  public void close() {
    closed = true;
    process.end();
  }
}
