package io.gossip.cli;

import io.gossip.cli.common.Answer;
import io.vertx.core.json.JsonObject;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code gossip keygen}: a key for {@code --encrypt}. */
@Command(
    name = "keygen",
    description =
        "Generate a cluster key for --encrypt. The key is 32 random bytes, encoded in Base64.",
    mixinStandardHelpOptions = true)
final class KeygenCommand implements Callable<Integer> {
  private static final int BYTES = 32;

  @Mixin private Answer answer;

  @Override
  public Integer call() {
    byte[] key = new byte[BYTES];
    new SecureRandom().nextBytes(key);
    String text = Base64.getEncoder().encodeToString(key);
    answer.print(new JsonObject().put("key", text), text);
    return 0;
  }
}
