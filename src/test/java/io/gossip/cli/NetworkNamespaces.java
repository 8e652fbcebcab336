package io.gossip.cli;

import io.gossip.harness.Processes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Hosts on one switch, each a network namespace of its own, and a leg of the switch in ours. Needs
 * root and the program {@code ip}. All of it goes with {@link #close}: a namespace takes its links
 * with it.
 */
public final class NetworkNamespaces implements AutoCloseable {
  private final String prefix = "gossip" + ProcessHandle.current().pid();
  private final String hub = prefix + "-hub";
  private final List<String> made = new ArrayList<>();

  /** Why none can be made here; empty if they can. */
  public static String problem() throws InterruptedException {
    String name = "gossip" + ProcessHandle.current().pid() + "-probe";
    try {
      String refused = run("ip", "netns", "add", name);
      if (refused.isEmpty()) {
        refused = run("ip", "-n", name, "link", "add", "a0", "type", "veth", "peer", "name", "a1");
        ip("netns", "del", name);
      }
      return refused;
    } catch (IOException e) {
      return "ip is not installed";
    }
  }

  /** A switch that leaves the network of this process unchanged. */
  public NetworkNamespaces() throws IOException, InterruptedException {
    add(hub);
    ip("-n", hub, "link", "add", "hub", "type", "bridge");
    ip("-n", hub, "link", "set", "hub", "up");
  }

  /**
   * A switch with this leg.
   *
   * @param address of our leg, with the length of its prefix
   */
  public NetworkNamespaces(String address) throws IOException, InterruptedException {
    this();
    connect(address);
  }

  /** Connects this process to the switch, with an address and the length of its prefix. */
  public void connect(String address) throws IOException, InterruptedException {
    String leg = "g" + ProcessHandle.current().pid(); // names have 15 letters at most
    ip("link", "add", leg, "type", "veth", "peer", "name", "leg", "netns", hub);
    ip("-n", hub, "link", "set", "leg", "master", "hub", "up");
    ip(addressArguments(List.of(), address, leg));
    ip("link", "set", leg, "up");
  }

  /** Plugs a host in. */
  public void host(String name) throws IOException, InterruptedException {
    String space = prefix + "-" + name;
    add(space);
    ip(
        "-n", hub, "link", "add", "name", name, "type", "veth", "peer", "name", "eth0", "netns",
        space);
    ip("-n", hub, "link", "set", "dev", name, "master", "hub", "up");
    ip("-n", space, "link", "set", "lo", "up");
    ip("-n", space, "link", "set", "eth0", "up");
  }

  /** Gives a host this address in place of what it had. */
  public void address(String name, String address) throws IOException, InterruptedException {
    removeAddresses(name);
    addAddress(name, address);
  }

  /** Removes all addresses of a host except the loopback and link-local ones. */
  public void removeAddresses(String name) throws IOException, InterruptedException {
    ip("-n", prefix + "-" + name, "addr", "flush", "dev", "eth0", "scope", "global");
  }

  /** Gives a host another address. */
  public void addAddress(String name, String address) throws IOException, InterruptedException {
    ip(addressArguments(List.of("-n", prefix + "-" + name), address, "eth0"));
  }

  /** Without duplicate address detection, an IPv6 address is usable at once. */
  private static String[] addressArguments(List<String> options, String address, String device) {
    List<String> arguments = new ArrayList<>(options);
    arguments.addAll(List.of("addr", "add", address, "dev", device));
    if (address.contains(":")) {
      arguments.add("nodad");
    }
    return arguments.toArray(String[]::new);
  }

  /** A process on this host in place of ours: the same process, and so the same id. */
  public ProcessBuilder on(String name, ProcessBuilder process) {
    List<String> line = new ArrayList<>(List.of("ip", "netns", "exec", prefix + "-" + name));
    line.addAll(process.command());
    return process.command(line);
  }

  /** Runs a process on the switch, whose ports are named after their hosts. */
  public ProcessBuilder onSwitch(ProcessBuilder process) {
    return on("hub", process);
  }

  private void add(String space) throws IOException, InterruptedException {
    ip("netns", "add", space);
    made.add(space);
  }

  private static void ip(String... arguments) throws IOException, InterruptedException {
    List<String> line = new ArrayList<>(List.of("ip"));
    line.addAll(List.of(arguments));
    String problem = run(line.toArray(String[]::new));
    if (!problem.isEmpty()) {
      throw new IOException(String.join(" ", line) + ": " + problem);
    }
  }

  /** What it complains of; empty if it has succeeded. */
  private static String run(String... line) throws IOException, InterruptedException {
    Processes.Result result = Processes.run(new ProcessBuilder(line), 10);
    return result.exitCode() == 0 ? "" : "refused: " + result.output().strip();
  }

  @Override
  public void close() throws IOException, InterruptedException {
    IOException failed = null;
    for (String space : made) {
      try {
        ip("netns", "del", space);
      } catch (IOException e) {
        failed = e;
      }
    }
    if (failed != null) {
      throw failed;
    }
  }
}
