package io.gossip.node.transport;

import io.gossip.isolation.Workers;
import io.gossip.member.HostAndPort;
import io.gossip.member.MemberAddress;
import io.netty.resolver.dns.DefaultDnsServerAddressStreamProvider;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.dns.DnsClient;
import io.vertx.core.dns.DnsClientOptions;
import io.vertx.core.dns.DnsException;
import io.vertx.core.dns.DnsResponseCode;
import io.vertx.core.dns.SrvRecord;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns {@code host:port} into all addresses it stands for, asked afresh each time. A name that
 * begins with an underscore, such as {@code _gossip._tcp.example.org}, is one of a service: its SRV
 * records say hosts and ports, and it is completed with the system's {@link SearchDomains}.
 *
 * <p>The system's resolver is asked for hosts, on a worker thread: it knows the hosts file and the
 * search domains, which Vert.x's DNS client does not. The JVM keeps its answers for 30 s unless
 * {@code networkaddress.cache.ttl} says otherwise; that property is the whole process's, so only
 * the command line may set it. If it fails or hangs, {@link UncachedResolver} is asked too. With
 * the option {@code dnsServer}, that server is asked instead.
 */
public final class SeedNames {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.node.GossipNode");
  private static final long TIMEOUT_MILLIS = 5_000;

  /** Beyond so many seeds without an address, further ones are not told. */
  private static final int MOST_TOLD = 1_000;

  private final DnsClients clients;
  private final Context context;

  /** Aliases of aliases that are followed. */
  private static final int MAX_ALIASES = 8;

  private final int defaultPort;
  private final boolean system;
  private final List<DnsClientOptions> servers;
  private final Set<String> unknown = ConcurrentHashMap.newKeySet();
  private final Function<String, Future<List<InetAddress>>> hosts;
  private final SharedLookups<List<SrvRecord>> services = shared(this::records);

  /**
   * @param server to be asked; {@code null} for the system's
   */
  public SeedNames(Vertx vertx, Context context, int defaultPort, HostAndPort server) {
    this(
        vertx,
        context,
        defaultPort,
        server == null,
        server == null ? null : List.of(at(server.host(), server.port(), TIMEOUT_MILLIS)));
  }

  /**
   * @param system whether the system's resolver knows the hosts
   * @param servers to be asked for all else, each after the one before has not answered; {@code
   *     null} for the system's, which are looked for when a service is asked for
   */
  public SeedNames(
      Vertx vertx,
      Context context,
      int defaultPort,
      boolean system,
      List<DnsClientOptions> servers) {
    this.clients = new DnsClients(context);
    this.context = context;
    this.defaultPort = defaultPort;
    this.system = system;
    this.servers = servers;
    if (system) {
      UncachedResolver uncached = UncachedResolver.ofSystem(context, this::addresses);
      hosts = new FallbackLookups(vertx, shared(this::lookUp), shared(uncached::lookUp))::lookUp;
    } else {
      hosts = shared(this::lookUp)::shareOrRepeat;
    }
  }

  private static <T> SharedLookups<T> shared(Function<String, Future<T>> resolver) {
    return new SharedLookups<>(System::nanoTime, resolver);
  }

  public static DnsClientOptions at(String host, int port, long timeoutMillis) {
    return new DnsClientOptions().setHost(host).setPort(port).setQueryTimeout(timeoutMillis);
  }

  /** Vert.x asks the first one only, by itself. */
  private static List<DnsClientOptions> ofSystem() {
    List<DnsClientOptions> servers = new ArrayList<>();
    servers.add(new DnsClientOptions().setQueryTimeout(TIMEOUT_MILLIS));
    DefaultDnsServerAddressStreamProvider.defaultAddressList().stream()
        .skip(1)
        .filter(server -> !server.isUnresolved())
        .map(server -> at(server.getAddress().getHostAddress(), server.getPort(), TIMEOUT_MILLIS))
        .forEach(servers::add);
    return servers;
  }

  /**
   * Fails if the text is no {@code host:port} or the name is unknown, which is logged once until it
   * is known again.
   */
  public Future<List<MemberAddress>> resolve(String seed) {
    return found(seed)
        .onSuccess(addresses -> unknown.remove(seed))
        .onFailure(
            problem -> {
              if (!clients.isClosed() && firstFailure(seed)) {
                // A seed that has not started yet has no address. Health warns if none works.
                LOG.info("Cannot resolve seed {}: {}", seed, problem.toString());
              }
            });
  }

  /** Closes the DNS clients. */
  public void close() {
    clients.close();
  }

  /** Whether this seed had an address the last time. */
  public boolean firstFailure(String seed) {
    return unknown.size() < MOST_TOLD && unknown.add(seed);
  }

  private Future<List<MemberAddress>> found(String seed) {
    HostAndPort parts;
    try {
      parts = HostAndPort.parseMember(seed, defaultPort);
    } catch (IllegalArgumentException e) {
      return Future.failedFuture(e);
    }
    return parts.host().startsWith("_") ? service(parts.host()) : at(parts.host(), parts.port());
  }

  /** All addresses of a host name or IP literal. */
  public Future<List<InetAddress>> lookUp(String host) {
    boolean literal = new HostAndPort(host, 0).literal();
    Workers workers = literal ? Workers.COMPUTE : Workers.DNS;
    return system || literal
        ? workers.run(context, () -> Arrays.asList(InetAddress.getAllByName(host)))
        : servers().compose(known -> addresses(known, host));
  }

  private Future<List<InetAddress>> addresses(List<DnsClientOptions> servers, String host) {
    return literals(servers, host, MAX_ALIASES).compose(this::parsed);
  }

  /** Vert.x' client leaves out what an answer says of the name behind an alias: it is asked for. */
  private Future<List<String>> literals(List<DnsClientOptions> servers, String host, int aliases) {
    return ask(
            servers, client -> gathered(List.of(client.resolveA(host), client.resolveAAAA(host))))
        .compose(
            found ->
                found.isEmpty()
                    ? ask(servers, client -> client.resolveCNAME(host))
                        .compose(names -> behind(servers, host, names, aliases))
                    : Future.succeededFuture(found));
  }

  private Future<List<String>> behind(
      List<DnsClientOptions> servers, String alias, List<String> names, int aliases) {
    return names.isEmpty() || aliases == 0
        ? Future.failedFuture(new UnknownHostException(alias + " has no address"))
        : literals(servers, withoutDot(names.get(0)), aliases - 1);
  }

  private Future<List<MemberAddress>> at(String host, int port) {
    return (new HostAndPort(host, 0).literal() ? lookUp(host) : hosts.apply(host))
        .map(found -> found.stream().map(address -> MemberAddress.of(address, port)).toList());
  }

  private Future<List<SrvRecord>> records(String name) {
    Future<SearchDomains> search =
        system
            ? Workers.FILES.run(context, SearchDomains::ofSystem)
            : Future.succeededFuture(SearchDomains.NONE);
    return search.compose(domains -> firstRecords(domains.expand(name)));
  }

  private Future<List<MemberAddress>> service(String name) {
    return services
        .shareOrRepeat(name)
        .compose(
            records ->
                records.isEmpty()
                    ? Future.failedFuture(new UnknownHostException(name + " does not name a host"))
                    : gathered(
                        records.stream()
                            .map(record -> at(withoutDot(record.target()), record.port()))
                            .toList()));
  }

  /** As in the system's resolver, an error response moves on to the next name; silence does not. */
  private Future<List<SrvRecord>> firstRecords(List<String> names) {
    return servers()
        .compose(known -> ask(known, client -> client.resolveSRV(names.get(0))))
        .transform(
            (records, problem) -> {
              boolean none = problem == null ? records.isEmpty() : problem instanceof DnsException;
              if (none && names.size() > 1) {
                return firstRecords(names.subList(1, names.size()));
              }
              return problem == null
                  ? Future.succeededFuture(records)
                  : Future.failedFuture(problem);
            });
  }

  private static String withoutDot(String name) {
    return name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
  }

  /** Netty reads resolv.conf when it is first asked for the system's servers. */
  private Future<List<DnsClientOptions>> servers() {
    return servers == null
        ? Workers.FILES.run(context, SeedNames::ofSystem)
        : Future.succeededFuture(servers);
  }

  private <T> Future<T> ask(
      List<DnsClientOptions> servers, Function<DnsClient, Future<T>> question) {
    Future<T> answer = clients.query(servers.get(0), question);
    for (DnsClientOptions next : servers.subList(1, servers.size())) {
      answer =
          answer.recover(
              problem ->
                  unknown(problem) ? Future.failedFuture(problem) : clients.query(next, question));
    }
    return answer;
  }

  /** An answer like any other: the next server would say the same. */
  private static boolean unknown(Throwable problem) {
    return problem instanceof DnsException answer && answer.code() == DnsResponseCode.NXDOMAIN;
  }

  /** Literals: nobody is asked for them. */
  private Future<List<InetAddress>> parsed(List<String> literals) {
    return Workers.COMPUTE.run(
        context,
        () -> {
          List<InetAddress> addresses = new ArrayList<>();
          for (String literal : literals) {
            addresses.add(InetAddress.getByName(literal));
          }
          return addresses;
        });
  }

  /** What those found together that found anything; fails as the first does if none did. */
  private static <T> Future<List<T>> gathered(List<Future<List<T>>> asked) {
    return Future.join(asked)
        .transform(
            (all, failed) -> {
              List<T> found = new ArrayList<>();
              for (Future<List<T>> one : asked) {
                if (one.succeeded()) {
                  found.addAll(one.result());
                }
              }
              return found.isEmpty() && failed != null
                  ? Future.failedFuture(failed)
                  : Future.succeededFuture(found);
            });
  }
}
