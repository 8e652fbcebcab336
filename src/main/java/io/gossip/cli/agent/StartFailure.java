package io.gossip.cli.agent;

import io.gossip.cli.common.CommandFailed;
import io.gossip.member.HostAndPort;
import java.net.BindException;
import java.net.UnknownHostException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Turns what kept a peer from starting into a line that says what to do. */
public final class StartFailure {
  private StartFailure() {}

  public static CommandFailed of(Throwable problem, AgentSettings settings) {
    if (portTaken(problem)) {
      HostAndPort bind = new HostAndPort(settings.gossip().getHost(), settings.gossip().getPort());
      String options = "--bind " + bind + settings.web().map(web -> ", --web " + web).orElse("");
      return new CommandFailed(
          "cannot listen on "
              + options
              + ": an address is in use or not local (port 0 selects a free port): "
              + text(problem),
          problem);
    }
    return new CommandFailed(unknownHost(problem, settings) + text(problem), problem);
  }

  /** The option whose host no name service knows; empty if it is something else. */
  private static String unknownHost(Throwable problem, AgentSettings settings) {
    if (!(problem instanceof UnknownHostException)) {
      return "";
    }
    Map<String, String> hosts = new LinkedHashMap<>();
    hosts.put("--bind", settings.gossip().getHost());
    hosts.put("--advertise", settings.gossip().getAdvertiseHost());
    settings.web().ifPresent(web -> hosts.put("--web", web.host()));
    return hosts.entrySet().stream()
        .filter(each -> each.getValue() != null && text(problem).contains(each.getValue()))
        .map(each -> "cannot resolve the host in " + each.getKey() + ": ")
        .findFirst()
        .orElse("");
  }

  private static String text(Throwable problem) {
    return Optional.ofNullable(problem.getMessage()).orElseGet(problem::toString);
  }

  public static boolean portTaken(Throwable problem) {
    for (Throwable cause = problem; cause != null; cause = cause.getCause()) {
      if (cause instanceof BindException) {
        return true;
      }
    }
    return false;
  }
}
