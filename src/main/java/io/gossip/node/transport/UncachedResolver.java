package io.gossip.node.transport;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossip.isolation.Workers;
import io.netty.resolver.HostsFileEntriesProvider;
import io.netty.util.NetUtil;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.dns.DnsClientOptions;
import io.vertx.core.dns.DnsException;
import java.io.File;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Resolves a host from the hosts file and then with the servers and search domains of resolv.conf.
 * Each lookup reads the files again, outside the DNS pool, whose threads may all hang.
 *
 * @param onlyHostsFile replaces the system's hosts file and DNS, like {@code jdk.net.hosts.file}
 */
@NullMarked
record UncachedResolver(
    Context context, @Nullable String onlyHostsFile, Path resolvConf, Query query) {
  private static final int DNS_PORT = 53;
  private static final long TIMEOUT_MILLIS = 2_000;

  /** Asks servers for the addresses of a complete name. */
  interface Query {
    Future<List<InetAddress>> addresses(List<DnsClientOptions> servers, String name);
  }

  static UncachedResolver ofSystem(Context context, Query query) {
    return new UncachedResolver(
        context, System.getProperty("jdk.net.hosts.file"), Path.of("/etc/resolv.conf"), query);
  }

  Future<List<InetAddress>> lookUp(String host) {
    return Workers.FILES
        .run(context, () -> inHostsFile(host))
        .compose(found -> usable(host, found))
        .recover(absent -> onlyHostsFile == null ? inDns(host) : Future.failedFuture(absent));
  }

  private List<InetAddress> inHostsFile(String host) {
    HostsFileEntriesProvider.Parser parser = HostsFileEntriesProvider.parser();
    HostsFileEntriesProvider entries =
        onlyHostsFile == null
            ? parser.parseSilently()
            : parser.parseSilently(new File(onlyHostsFile), UTF_8);
    return Stream.of(entries.ipv4Entries(), entries.ipv6Entries())
        .flatMap(family -> family.getOrDefault(host.toLowerCase(Locale.ROOT), List.of()).stream())
        .toList();
  }

  private Future<List<InetAddress>> inDns(String host) {
    return Workers.FILES
        .run(context, () -> Files.readAllLines(resolvConf, ISO_8859_1))
        .compose(lines -> search(host, servers(lines), SearchDomains.parse(lines).expand(host)));
  }

  /** Netty's own list is read only once, and defaults to public servers. */
  private static List<DnsClientOptions> servers(List<String> lines) {
    return lines.stream()
        .map(line -> line.strip().split("[\\s#;]+", -1))
        .filter(words -> words.length > 1 && words[0].equals("nameserver"))
        .map(words -> words[1])
        .filter(ip -> NetUtil.isValidIpV4Address(ip) || NetUtil.isValidIpV6Address(ip))
        .map(
            ip ->
                new DnsClientOptions()
                    .setHost(ip)
                    .setPort(DNS_PORT)
                    .setQueryTimeout(TIMEOUT_MILLIS))
        .toList();
  }

  /** A negative response moves on to the next name. After silence, the name may still exist. */
  private Future<List<InetAddress>> search(
      String host, List<DnsClientOptions> servers, List<String> names) {
    if (servers.isEmpty() || names.isEmpty()) {
      return Future.failedFuture(new UnknownHostException(host));
    }
    return query
        .addresses(servers, names.get(0))
        .compose(found -> usable(host, found))
        .recover(
            cause ->
                cause instanceof DnsException || cause instanceof UnknownHostException
                    ? search(host, servers, names.subList(1, names.size()))
                    : Future.failedFuture(cause));
  }

  private static Future<List<InetAddress>> usable(String host, List<InetAddress> found) {
    List<InetAddress> usable =
        found.stream()
            .filter(address -> address instanceof Inet4Address || !NetUtil.isIpV4StackPreferred())
            .toList();
    return usable.isEmpty()
        ? Future.failedFuture(new UnknownHostException(host))
        : Future.succeededFuture(usable);
  }
}
