package io.gossip.cli;

import io.gossip.cli.common.AgentApi;
import io.gossip.cli.common.Answer;
import io.gossip.cli.common.CommandFailed;
import io.gossip.cli.common.EventFeed;
import io.gossip.cli.common.WrongUsage;
import io.gossip.isolation.JsonFormat;
import io.gossip.member.internal.Printable;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code gossip monitor}: shows what happens as a running agent sees it, until Ctrl-C. */
@Command(
    name = "monitor",
    description = {
      "Stream member events and user events from an agent.",
      "Runs until interrupted and reconnects automatically. After a reconnection, missed"
          + " member events are replayed, but missed user events are not."
    },
    mixinStandardHelpOptions = true)
final class MonitorCommand implements Callable<Integer> {
  private static final long LONGEST_WAIT_MILLIS = 10_000;

  @Mixin private AgentApi agent;
  @Spec private CommandSpec command;

  @Option(names = "--json", description = "Print each event as one line of JSON.")
  private boolean json;

  @Option(names = "--count", paramLabel = "N", description = "Exit after this many events.")
  private Long count;

  private String place = "";
  private String problem = "";
  private long printed;
  private boolean connected;
  private boolean unread;
  private int failures;

  @Override
  public Integer call() throws Exception {
    if (count != null && count < 1) {
      throw new WrongUsage("--count must be 1 or more, was " + count);
    }
    agent.check();
    while (!done()) {
      try (EventFeed feed = agent.events(place)) {
        connected();
        follow(feed);
      } catch (IOException e) {
        lost(e);
      }
    }
    return 0;
  }

  private boolean done() {
    return unread || (count != null && printed >= count);
  }

  private void follow(EventFeed feed) throws IOException {
    while (!done()) {
      EventFeed.Said said = feed.next();
      failures = 0;
      try {
        if (!feed.place().isEmpty()) {
          place = feed.place();
        }
        show(said.type(), JsonFormat.exactObject(said.data()));
      } catch (DecodeException | ClassCastException e) {
        note("ignoring an invalid event from the agent: " + e.getMessage());
      }
    }
  }

  private void show(String type, JsonObject data) {
    switch (type) {
      case "now" -> told(data);
      case "relist" -> note("some events were missed; run gossip members for the current list");
      default -> {
        JsonObject event = type.isEmpty() ? data : typed(type, data);
        print(json ? Answer.json(event) : EventLine.of(event));
      }
    }
  }

  /** A partition has a type of its own, which says whether it begins or is over. */
  private static JsonObject typed(String type, JsonObject data) {
    JsonObject event = data.copy();
    Object own = event.getValue("type");
    return (own == null ? event : event.put("change", own)).put("type", type);
  }

  /** The agent itself says every few seconds whether it sees its peer: only news is shown. */
  private void told(JsonObject data) {
    String now = data.getString("problem", "");
    if (!now.equals(problem)) {
      note(now.isEmpty() ? "the peer is available again" : now);
    }
    problem = now;
    String run = data.getString("run", "");
    if (!run.isEmpty()) {
      place = run + ":" + data.getLong("seq");
    }
  }

  private void connected() {
    if (connected) {
      note("reconnected");
    }
    connected = true;
  }

  /** Whoever starts this before the agent wants to know; whoever watches already can wait. */
  private void lost(IOException why) throws CommandFailed, InterruptedException {
    if (!connected) {
      throw agent.nobody(why);
    }
    if (failures == 0) {
      note("connection lost (" + why.getMessage() + "), reconnecting");
    }
    failures = Math.min(failures + 1, 10);
    TimeUnit.MILLISECONDS.sleep(Math.min(LONGEST_WAIT_MILLIS, 500L << failures));
  }

  private void print(String line) {
    PrintWriter out = command.commandLine().getOut();
    out.println(line);
    // Whoever read it has ended, as head and grep -m do; a PrintStream below keeps that to itself.
    unread = out.checkError() || System.out.checkError();
    printed++;
  }

  private void note(String line) {
    PrintWriter err = command.commandLine().getErr();
    err.println("gossip monitor: " + Printable.of(line));
    err.flush();
  }
}
