package io.gossip.cli;

import io.gossip.bus.internal.MemberJson;
import io.gossip.cli.common.Answer;
import io.gossip.cli.common.CommandFailed;
import io.gossip.cli.common.DurationText;
import io.gossip.cli.common.GroupFlags;
import io.gossip.cli.common.MemberTable;
import io.gossip.cli.common.SmallVertx;
import io.gossip.cli.common.WrongUsage;
import io.gossip.member.HostAndPort;
import io.gossip.remote.RemoteGossipClient;
import io.gossip.remote.RemoteMembers;
import io.gossip.remote.RemoteOptions;
import io.gossip.remote.internal.PlainCall;
import io.gossip.remote.internal.ProbeFailure;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code gossip members}: asks one peer for its list, without joining its group. */
@Command(
    name = "members",
    description =
        "List the members of a cluster. Queries one member on its gossip port, without"
            + " joining the cluster.",
    mixinStandardHelpOptions = true)
final class MembersCommand implements Callable<Integer> {
  private static final int DEFAULT_PORT = 7946;
  private static final long MAX_TIMEOUT_MILLIS = 600_000;

  /** Over UDP a list has many pages, each of which may take the whole timeout. */
  private static final int PATIENCE_MINUTES = 15;

  @Mixin private Answer answer;

  @Option(
      names = "--peer",
      paramLabel = "HOST[:PORT]",
      required = true,
      description = "Gossip address of the member to query (default port: " + DEFAULT_PORT + ").")
  private String peer;

  @ArgGroup(exclusive = true)
  private Transport transport;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      defaultValue = "2s",
      converter = DurationText.class,
      description =
          "Time to wait for the response, or for each page over UDP (default: ${DEFAULT-VALUE}).")
  private Duration timeout;

  @Mixin private GroupFlags group;

  /** One of the two. */
  private static final class Transport {
    @Option(
        names = "--tcp",
        description = "Query over TCP, which all memberlist members support. This is the default.")
    private boolean tcp;

    @Option(names = "--udp", description = "Query over UDP, which only vertx-gossip peers support.")
    private boolean udp;
  }

  @Override
  public Integer call() throws Exception {
    HostAndPort asked = address();
    if (timeout.toMillis() < 1 || timeout.toMillis() > MAX_TIMEOUT_MILLIS) {
      throw new WrongUsage(
          "--timeout must be between 1ms and 10m, was " + DurationText.of(timeout.toMillis()));
    }
    RemoteMembers list;
    try {
      list = ask(asked, group.applyTo(RemoteOptions.plain(timeout.toMillis())));
    } catch (ProbeFailure failure) {
      throw new CommandFailed(failure.getMessage() + hint(failure), failure);
    }
    group.check(list);
    answer.print(
        MemberJson.encodeList(list.run(), list.seq(), list.members()),
        MemberTable.of(list.members()));
    return 0;
  }

  /** A member does not say why it drops a request, and over UDP it is merely silent. */
  private String hint(ProbeFailure failure) {
    boolean mayBeForeign =
        switch (failure.trouble()) {
          case CLOSED, NO_KEY, WRONG_KEY -> true;
          case SILENT -> udp();
          default -> false;
        };
    return mayBeForeign
        ? "; check that --encrypt (or --keyring) and --label match the cluster"
        : "";
  }

  private boolean udp() {
    return transport != null && transport.udp;
  }

  private HostAndPort address() {
    try {
      return HostAndPort.parse(peer, DEFAULT_PORT);
    } catch (IllegalArgumentException e) {
      throw new WrongUsage("--peer must be HOST or HOST:PORT: " + e.getMessage());
    }
  }

  private RemoteMembers ask(HostAndPort asked, RemoteOptions options) throws Exception {
    if (!udp()) {
      return new PlainCall(options).list(asked);
    }
    Vertx vertx = SmallVertx.create(1);
    try {
      RemoteGossipClient client = RemoteGossipClient.create(vertx, options);
      return client.listOverUdp(asked).await(PATIENCE_MINUTES, TimeUnit.MINUTES);
    } finally {
      vertx.close().await(1, TimeUnit.MINUTES);
    }
  }
}
