package io.gossip.cli;

import io.gossip.cli.common.AgentApi;
import io.gossip.cli.common.Answer;
import io.gossip.cli.common.WrongUsage;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gossip services}: the data of the dashboard's Services page. */
@NullMarked
@Command(
    name = "services",
    description =
        "Show the keyed services, singletons and jobs. Lists where each runs, with its request rate,"
            + " errors, latency and last error.",
    mixinStandardHelpOptions = true)
final class ServicesCommand implements Callable<Integer> {
  @Mixin private final AgentApi agent = new AgentApi();
  @Mixin private final Answer answer = new Answer();

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "NAME",
      description = "Show only this keyed service, singleton or job, with each of its servers.")
  private @Nullable String name;

  @Option(
      names = "--key",
      paramLabel = "KEY",
      description =
          "Show the owner of this key of NAME and whether it is active, without loading it."
              + " Requires the operator role.")
  private @Nullable String key;

  @Option(
      names = "--busiest",
      description = "Show the busiest keys of NAME. Requires the operator role.")
  private boolean busiest;

  @Option(
      names = "--member",
      paramLabel = "MEMBER",
      description = "Show the services, singletons, locks and event bus addresses of a member.")
  private @Nullable String member;

  @Override
  public Integer call() throws Exception {
    if (key != null && busiest) {
      throw new WrongUsage("--key and --busiest cannot be combined");
    }
    if (name == null && (key != null || busiest)) {
      throw new WrongUsage((busiest ? "--busiest" : "--key") + " requires the NAME of a service");
    }
    if (member != null && name != null) {
      throw new WrongUsage("--member and NAME cannot be combined");
    }
    if (member != null) {
      JsonObject json = agent.getOfMember(member, "services", Map.of());
      answer.print(json, ServicesText.member(json));
    } else if (name != null && key != null) {
      JsonObject json = agent.post("services/locate", JsonObject.of("service", name, "key", key));
      answer.print(json, ServicesText.location(json));
    } else if (name != null && busiest) {
      JsonObject json = agent.get("services/keys", Map.of("service", name));
      answer.print(json, ServicesText.busiest(json));
    } else {
      JsonObject json = agent.get("services", Map.of("activity", "true"));
      if (name != null) {
        ServicesText.keepOnly(json, name);
      }
      answer.print(json, ServicesText.services(json, name != null));
    }
    return 0;
  }
}
