package io.gossip.cli.debug;

import io.gossip.cli.common.AgentApi;
import io.gossip.cli.common.Answer;
import io.gossip.cli.common.CommandFailed;
import io.gossip.cli.common.DurationText;
import io.gossip.config.SettingText;
import io.gossip.config.input.SecretFile;
import io.gossip.config.input.TextFile;
import io.gossip.member.internal.Printable;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code gossip debug}: writes a support bundle without secrets. */
@Command(
    name = "debug",
    description = {
      "Write a support bundle for a bug report.",
      "The ZIP file contains the agent's version, settings, health, metrics, members and history. It contains no keys, tokens, passwords, tag values, shared state values or event payloads. It does contain names and addresses."
    },
    mixinStandardHelpOptions = true)
public final class DebugCommand implements Callable<Integer> {
  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

  @Mixin private AgentApi agent = new AgentApi();
  @Mixin private Answer answer = new Answer();

  @Option(
      names = "--output",
      paramLabel = "FILE",
      description = "File to create (default: gossip-debug-DATE-TIME.zip).")
  private @Nullable String output;

  @Option(
      names = "--history",
      paramLabel = "TIME",
      defaultValue = "24h",
      converter = DurationText.class,
      description = "How much history to include (default: ${DEFAULT-VALUE}).")
  private Duration history = Duration.ZERO;

  @Option(
      names = "--include-tag",
      paramLabel = "NAME",
      description = "Include the values of this tag, such as zone. Can be repeated.")
  private List<String> tags = new ArrayList<>();

  @Override
  public Integer call() throws CommandFailed, InterruptedException {
    Instant now = Instant.now();
    Path file =
        SettingText.file(output == null ? "gossip-debug-" + STAMP.format(now) + ".zip" : output);
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new CommandFailed(file + " already exists; choose another file with --output");
    }
    SupportBundle bundle = new SupportBundle(agent, new Redaction(Set.copyOf(tags)));
    Map<String, String> entries = bundle.collect(now, history);
    write(file, entries);
    StringBuilder text = new StringBuilder("Wrote " + file + ". Review it before you share it.");
    bundle
        .omitted()
        .forEach(
            (name, why) ->
                text.append(System.lineSeparator())
                    .append(Printable.of("Omitted " + name + ": " + why)));
    answer.print(
        new JsonObject()
            .put("file", file.toString())
            .put("entries", new JsonArray(List.copyOf(entries.keySet())))
            .put("omitted", new JsonObject(Map.<String, Object>copyOf(bundle.omitted()))),
        text.toString());
    return 0;
  }

  private static void write(Path file, Map<String, String> entries) throws CommandFailed {
    try {
      SecretFile.create(file);
      try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
        for (Map.Entry<String, String> entry : entries.entrySet()) {
          zip.putNextEntry(new ZipEntry(entry.getKey()));
          zip.write(entry.getValue().getBytes(StandardCharsets.UTF_8));
        }
      } catch (IOException e) {
        Files.deleteIfExists(file);
        throw e;
      }
    } catch (IOException e) {
      throw new CommandFailed("cannot write " + file + ": " + TextFile.reason(file, e), e);
    }
  }
}
