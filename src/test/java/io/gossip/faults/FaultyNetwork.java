package io.gossip.faults;

import io.gossip.cli.NetworkNamespaces;
import io.gossip.harness.Processes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Network namespaces whose packets can be dropped. The test's own port of the switch reaches them
 * unless a partition names it. Needs root, iproute2 and nftables.
 */
public final class FaultyNetwork implements AutoCloseable {
  /** The name of the test's own port of the switch, for {@link #partition}. */
  public static final String OWN_PORT = "leg";

  private static final int PREFIX = 22;

  /**
   * One of 64 networks reserved for tests (RFC 2544). The process ID usually separates builds that
   * run at the same time.
   */
  private static final int BLOCK = 4 * (int) (ProcessHandle.current().pid() % 64);

  private static final String NETWORK = "198.19." + BLOCK + ".";
  private static final String LEG = "198.19." + (BLOCK + 1) + ".1";

  private final NetworkNamespaces hosts = new NetworkNamespaces(LEG + "/" + PREFIX);
  private final Map<String, String> addresses = new TreeMap<>();
  private boolean partitioned;

  public FaultyNetwork(Collection<String> names) throws IOException, InterruptedException {
    int next = 1;
    try {
      for (String name : names) {
        hosts.host(name);
        move(name, NETWORK + next++);
      }
    } catch (IOException e) {
      hosts.close();
      throw e;
    }
  }

  /** Gives a host this address. */
  void move(String host, String address) throws IOException, InterruptedException {
    hosts.address(host, address + "/" + PREFIX);
    addresses.put(host, address);
  }

  public String address(String host) {
    return addresses.get(host);
  }

  public ProcessBuilder on(String host, ProcessBuilder process) {
    return hosts.on(host, process);
  }

  /** Makes the first hosts drop all packets from the second. */
  public void deafen(Collection<String> listeners, Collection<String> speakers)
      throws IOException, InterruptedException {
    deafen(listeners, speakers, "");
  }

  /**
   * The same for one protocol.
   *
   * @param protocol {@code udp}, {@code tcp}, or empty for both
   */
  void deafen(Collection<String> listeners, Collection<String> speakers, String protocol)
      throws IOException, InterruptedException {
    String which = protocol.isEmpty() ? "" : " meta l4proto " + protocol;
    for (String listener : listeners) {
      String sources =
          speakers.stream()
              .filter(speaker -> !speaker.equals(listener))
              .map(addresses::get)
              .collect(Collectors.joining(", "));
      rules(listener, List.of("ip saddr { " + sources + " }" + which + " drop"));
    }
  }

  /**
   * Makes a host reject everything that the given hosts send.
   *
   * @param reset whether TCP is rejected with a reset instead of an ICMP error
   */
  void reject(String host, Collection<String> senders, boolean reset)
      throws IOException, InterruptedException {
    String from =
        senders.stream().map(addresses::get).collect(Collectors.joining(", ", "ip saddr { ", " }"));
    String icmp = from + " reject";
    rules(
        host,
        reset ? List.of(from + " meta l4proto tcp reject with tcp reset", icmp) : List.of(icmp));
  }

  /** Drops what a host receives on a TCP port. */
  public void blockTcpPort(String host, int port) throws IOException, InterruptedException {
    rules(host, List.of("tcp dport " + port + " drop"));
  }

  /** Drops all UDP at a host, also between its own processes. {@link #heal} does not end this. */
  void dropAllUdp(String host) throws IOException, InterruptedException {
    String chain = "chain in { type filter hook input priority 0; meta l4proto udp drop; }";
    addTable(host, "inet platform", List.of(chain));
  }

  /** Adds an nftables table to a host. {@link #heal} does not remove it. */
  void addTable(String host, String name, List<String> chains)
      throws IOException, InterruptedException {
    nft(
        hosts.on(host, new ProcessBuilder("nft", "-f", "-")),
        List.of("table " + name + " {", String.join("\n", chains), "}"));
  }

  /** Drops a share of a host's inbound packets. */
  void lose(String host, int percent) throws IOException, InterruptedException {
    rules(host, List.of("ip saddr != " + LEG + " numgen random mod 100 < " + percent + " drop"));
  }

  /** Drops all IP packets between two sets of hosts, starting at the same instant for all. */
  public void partition(Collection<String> side, Collection<String> otherSide)
      throws IOException, InterruptedException {
    partitioned = true;
    String drop = "iifname { %s } oifname { %s } ether type ip drop";
    String these = String.join(", ", side);
    String those = String.join(", ", otherSide);
    switchRules(List.of(drop.formatted(these, those), drop.formatted(those, these)));
  }

  private void switchRules(List<String> drops) throws IOException, InterruptedException {
    List<String> text = new ArrayList<>(List.of("table bridge cut", "delete table bridge cut"));
    text.add("table bridge cut {");
    text.add("chain through { type filter hook forward priority 0; policy accept;");
    text.addAll(drops);
    text.addAll(List.of("}", "}"));
    nft(hosts.onSwitch(new ProcessBuilder("nft", "-f", "-")), text);
  }

  /** Removes all faults. */
  public void heal() throws IOException, InterruptedException {
    if (partitioned) {
      partitioned = false;
      switchRules(List.of());
    }
    for (String host : addresses.keySet()) {
      rules(host, List.of());
    }
  }

  /** Replaces a host's rules for inbound packets. */
  private void rules(String host, List<String> drops) throws IOException, InterruptedException {
    List<String> text = new ArrayList<>(List.of("table inet faults", "delete table inet faults"));
    if (!drops.isEmpty()) {
      text.add("table inet faults {");
      text.add("chain in { type filter hook input priority 0; policy accept;");
      text.add("iifname lo accept");
      text.addAll(drops);
      text.add("}");
      text.add("}");
    }
    nft(hosts.on(host, new ProcessBuilder("nft", "-f", "-")), text);
  }

  private static void nft(ProcessBuilder command, List<String> text)
      throws IOException, InterruptedException {
    Processes.Result result = Processes.run(command, 20, String.join("\n", text) + "\n");
    if (result.exitCode() != 0) {
      throw new IOException("nft refused: " + result.output().strip());
    }
  }

  @Override
  public void close() throws IOException {
    try {
      hosts.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
