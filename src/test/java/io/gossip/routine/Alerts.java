package io.gossip.routine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossip.harness.Processes;
import io.gossip.interop.InstalledProgram;
import io.gossip.interop.LoopbackPorts;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Prometheus with the project's alerting rules. It evaluates them more often than in production,
 * which finds more.
 */
final class Alerts implements AutoCloseable {
  private static final int INTERVAL_SECONDS = 2;
  private static final String CONFIG =
      """
      global: {scrape_interval: %ds}
      rule_files: [alerts.yml]
      scrape_configs:
        - job_name: gossip-routine
          file_sd_configs: [{files: [targets.json]}]
      """
          .formatted(INTERVAL_SECONDS);

  private final String address = "127.0.0.1:" + LoopbackPorts.next();
  private final Path folder;
  private final Process process;

  Alerts(Path parent) throws IOException {
    this(parent, UnaryOperator.identity());
  }

  Alerts(Path parent, UnaryOperator<String> editRules) throws IOException {
    folder = Files.createDirectories(parent.resolve("prometheus"));
    String rules = editRules.apply(Files.readString(Path.of("deploy/prometheus/alerts.yml")));
    Files.writeString(
        folder.resolve("alerts.yml"),
        rules.replaceFirst("(?m)^( +interval:) .*", "$1 " + INTERVAL_SECONDS + "s"));
    Files.writeString(folder.resolve("prometheus.yml"), CONFIG);
    scrape(List.of());
    process =
        Processes.start(
            new ProcessBuilder(
                    InstalledProgram.assume("prometheus").toString(),
                    "--config.file=prometheus.yml",
                    "--storage.tsdb.path=data",
                    "--web.listen-address=" + address)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile()));
  }

  /** Replaces the targets, as service discovery does. */
  void scrape(List<Member> members) throws IOException {
    JsonArray targets = new JsonArray(members.stream().map(Member::web).toList());
    String text = JsonArray.of(JsonObject.of("targets", targets)).encode();
    Path next = Files.writeString(folder.resolve("targets.next"), text);
    Files.move(next, folder.resolve("targets.json"), StandardCopyOption.ATOMIC_MOVE);
  }

  /** The paging alerts that have fired within this time. */
  List<String> pagedWithin(long seconds) throws IOException {
    String firing = "ALERTS{severity=\"critical\", alertstate=\"firing\"}";
    return query("count_over_time(" + firing + "[" + seconds + "s])", "alertname");
  }

  List<String> firing() throws IOException {
    return query("ALERTS{alertstate=\"firing\"}", "alertname");
  }

  /** The paging alerts that fire, or will if nothing changes. Most wait longer than a step. */
  List<String> active() throws IOException {
    List<String> active = new ArrayList<>(query("ALERTS{severity=\"critical\"}", "alertname"));
    // GossipMembersFailed waits in its expression, so it is not pending meanwhile.
    active.addAll(query("job:gossip_members:missing", "__name__"));
    return active;
  }

  /** The members that deliver metrics, sorted by name. Without them, silence proves nothing. */
  List<String> scraped() throws IOException {
    return query("instance:gossip_member_name:last and on (instance) gossip_up == 1", "member");
  }

  private List<String> query(String expression, String label) throws IOException {
    String response =
        Http.get(address, "/api/v1/query?query=" + URLEncoder.encode(expression, UTF_8));
    return new JsonObject(response)
        .getJsonObject("data").getJsonArray("result").stream()
            .map(series -> ((JsonObject) series).getJsonObject("metric").getString(label))
            .sorted()
            .toList();
  }

  @Override
  public void close() {
    Processes.kill(process);
  }
}
