package io.gossip.cli.common;

import io.gossip.isolation.JsonFormat;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** What a command says on stdout: words for people or, with {@code --json}, one document. */
public final class Answer {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(names = "--json", description = "Print the result as JSON.")
  private boolean json;

  public void print(JsonObject document, String words) {
    PrintWriter out = command.commandLine().getOut();
    out.println(json ? json(document) : words);
    out.flush();
    if (Boolean.FALSE.equals(document.getValue("stored"))) {
      PrintWriter err = command.commandLine().getErr();
      err.println("Warning: the agent's store cannot write, so a restart may undo this change");
      err.flush();
    }
  }

  /** Escapes characters outside ASCII only where it must, so that a text search finds them. */
  public static String json(Object value) {
    boolean utf8 =
        Charset.defaultCharset().equals(StandardCharsets.UTF_8)
            && "UTF-8".equals(System.getProperty("native.encoding"));
    return utf8 ? JsonFormat.text(value) : JsonFormat.ascii(value);
  }
}
