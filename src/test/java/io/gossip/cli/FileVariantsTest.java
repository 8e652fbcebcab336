package io.gossip.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.cli.agent.AgentSettings;
import io.gossip.cli.common.JsonFile;
import io.gossip.cli.sim.ScenarioJson;
import io.gossip.config.SettingLayers;
import io.gossip.config.Variable;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The samples in {@code conf} are read alike, however an editor saves them. */
class FileVariantsTest {
  @TempDir private Path folder;

  static List<Path> samples() throws IOException {
    List<Path> samples = new ArrayList<>();
    for (String folder : List.of("conf", "conf/scenarios")) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(Path.of(folder), "*.json")) {
        files.forEach(samples::add);
      }
    }
    return samples;
  }

  @ParameterizedTest
  @MethodSource("samples")
  void everySampleIsReadAlikeInEveryEncoding(Path sample) throws IOException {
    String text = Files.readString(sample);
    Object expected = read(sample);
    for (Map.Entry<String, byte[]> variant : variants(text).entrySet()) {
      Path file = Files.write(folder.resolve(variant.getKey()), variant.getValue());
      assertEquals(expected, read(file), variant.getKey());
    }
  }

  private static Object read(Path file) {
    JsonObject json = JsonFile.object("--config", file);
    return json.containsKey("peers")
        ? ScenarioJson.decode(json, "")
        : AgentSettings.of(new SettingLayers().agentFile(file, Map.of()).flag(Variable.NAME, "a"))
            .gossip()
            .toJson();
  }

  private static Map<String, byte[]> variants(String text) {
    Map<String, byte[]> variants = new TreeMap<>();
    for (String charset : new String[] {"UTF-8", "UTF-16LE", "UTF-16BE"}) {
      variants.put(charset + "-mark", ("\ufeff" + text).getBytes(Charset.forName(charset)));
    }
    variants.put("UTF-8", text.getBytes(StandardCharsets.UTF_8));
    String windows = text.replace("\n", "\r\n");
    variants.put("windows", windows.getBytes(StandardCharsets.UTF_8));
    variants.put("old-mac", text.replace('\n', '\r').getBytes(StandardCharsets.UTF_8));
    variants.put("no-last-line-end", text.strip().getBytes(StandardCharsets.UTF_8));
    variants.put("one-line", text.replaceAll("\\s*\\n\\s*", " ").getBytes(StandardCharsets.UTF_8));
    variants.put("powershell", ("\ufeff" + windows).getBytes(StandardCharsets.UTF_16LE));
    return variants;
  }
}
