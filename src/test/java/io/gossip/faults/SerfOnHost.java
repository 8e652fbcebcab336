package io.gossip.faults;

import io.gossip.harness.OnHost;
import io.gossip.harness.Processes;
import io.gossip.interop.SerfProgram;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A real Serf agent on the same host but in a separate cluster, observed through its log. */
final class SerfOnHost implements Watched {
  static final int PORT = 8946;
  private static final Pattern CHANGE =
      Pattern.compile("serf: EventMember(Join|Failed|Leave|Reap): (\\S+)");
  private static final Pattern EVENT = Pattern.compile("Received event: user-event: (\\S+)");
  private static final Map<String, String> STATES =
      Map.of("Join", "alive", "Failed", "failed", "Leave", "left", "Reap", "gone");

  private final FaultyNetwork network;
  private final String name;
  private final List<String> seeds;
  private final OnHost process = new OnHost();
  private final Timeline timeline = new Timeline();
  private final List<String> userEvents = new CopyOnWriteArrayList<>();

  SerfOnHost(FaultyNetwork network, String name, List<String> seeds) {
    this.network = network;
    this.name = name;
    this.seeds = List.copyOf(seeds);
  }

  @Override
  public void start() throws IOException {
    timeline.shows(Map.of());
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "agent",
                "-node=" + name,
                "-bind=" + network.address(name) + ":" + PORT,
                "-rpc-addr=127.0.0.1:7373"));
    seeds.forEach(seed -> arguments.add("-retry-join=" + network.address(seed) + ":" + PORT));
    Process started =
        process.start(network.on(name, SerfProgram.process(arguments)).redirectErrorStream(true));
    Thread reader = new Thread(() -> read(started), "serf-" + name);
    reader.setDaemon(true);
    reader.start();
  }

  private void read(Process agent) {
    try (BufferedReader lines = agent.inputReader()) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        Matcher change = CHANGE.matcher(line);
        Matcher event = EVENT.matcher(line);
        if (change.find()) {
          timeline.shows(change.group(2), STATES.getOrDefault(change.group(1), "unknown"));
          if (change.group(1).equals("Failed")) {
            timeline.failed(change.group(2), System.currentTimeMillis());
          }
        } else if (event.find()) {
          userEvents.add(event.group(1));
        }
      }
    } catch (IOException | UncheckedIOException ended) {
      // The process is gone, and so is its log.
    }
  }

  void sendEvent(String event) throws IOException, InterruptedException {
    Processes.runChecked(
        network.on(name, SerfProgram.process(List.of("event", "-rpc-addr=127.0.0.1:7373", event))),
        120);
  }

  List<String> userEvents() {
    return List.copyOf(userEvents);
  }

  @Override
  public OnHost process() {
    return process;
  }

  @Override
  public Timeline timeline() {
    return timeline;
  }

  @Override
  public void close() {
    process.end();
  }
}
