package io.gossip.node.transport;

import io.gossip.isolation.AlignedTimers;
import io.gossip.isolation.Workers;
import io.gossip.member.HostAndPort;
import io.gossip.member.MemberAddress;
import io.gossip.node.stats.MonotonicClock;
import io.gossip.node.transport.AddressChoice.Family;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.net.InetAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The address that a peer advertises, kept in step with the addresses of its host.
 *
 * <p>While other hosts cannot reach that address, the peer exchanges nothing with them. Otherwise
 * it would refute every failure and fail again. Used on the node's context, except where noted.
 */
public final class AdvertisedAddress {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.node.GossipNode");
  private static final long CHECK_MILLIS = 1_000;

  /** Listing all addresses takes tens of milliseconds on a container host, so it is done rarely. */
  private static final long LIST_MILLIS = 60_000;

  /** The shorter interval between listings while a better address may still appear. */
  private static final long PROVISIONAL_LIST_MILLIS = 10_000;

  private final Context context;
  private final MonotonicClock clock;

  /** Whether the options give an IP address or localhost, so that loopback is no surprise. */
  private final boolean explicit;

  private final Set<Family> seedFamilies = EnumSet.noneOf(Family.class);

  /** The seeds that are on other hosts or cannot be resolved. */
  private final Set<String> remoteSeeds = new TreeSet<>();

  /** The seeds on other hosts, if the configured address is loopback. */
  private final Set<String> seedsBeyondLoopback = new TreeSet<>();

  /** Null if the address is configured. */
  private @Nullable AddressChoice choice;

  private String option = "advertiseHost";
  private Family defaultFamily = Family.BOTH;
  private Consumer<MemberAddress> moved = address -> {};
  private @Nullable InetAddress ip;
  private volatile @Nullable MemberAddress address;
  private volatile boolean gone;

  /** Whether {@link #seedsBeyondLoopback} keep the peer from being ready. */
  private volatile boolean stranded;

  private boolean metMember;

  /** False for loopback and for an address of another host, such as a NAT gateway. */
  private boolean watched;

  private long listedAt;
  private List<InetAddress> routed = List.of();
  private long timer = -1;
  private boolean closed;

  /**
   * Creates an address that is not selected yet.
   *
   * @param written the value of {@code advertiseHost} if it is set, and otherwise of {@code host}
   */
  public AdvertisedAddress(Context context, MonotonicClock clock, String written) {
    this.context = context;
    this.clock = clock;
    this.explicit = written.equalsIgnoreCase("localhost") || new HostAndPort(written, 0).literal();
  }

  /**
   * Sets the first address.
   *
   * @param host the address that the option {@code host} names
   * @param configured the addresses of {@code advertiseHost}; empty if it is not set
   * @return fails with an {@link IllegalArgumentException} if the socket can serve none of them
   */
  public Future<MemberAddress> select(
      InetAddress host, PortPair ports, List<InetAddress> configured, int port) {
    InetAddress bound = ports.socket().address().getAddress();
    if (configured.isEmpty() && !bound.isAnyLocalAddress()) {
      option = "host";
    }
    if (configured.isEmpty() && bound.isLoopbackAddress()) {
      return Future.succeededFuture(use(bound, port));
    }
    return Workers.COMPUTE
        .run(context, HostAddresses::read)
        .map(
            local -> {
              listed(local);
              if (configured.isEmpty() && bound.isAnyLocalAddress()) {
                choice = new AddressChoice(served(bound));
                defaultFamily = served(host);
                watched = true;
                InetAddress chosen = choice.choose(clock.now(), local, preferred());
                if (chosen.isLoopbackAddress()) {
                  LOG.warn(
                      "This host has no address other than loopback, so only members on this host"
                          + " can reach this peer until it gets one");
                }
                return use(chosen, port);
              }
              InetAddress fixed =
                  configured.isEmpty()
                      ? bound
                      : servable(configured, bound, port == ports.port(), local);
              watched = !fixed.isLoopbackAddress() && local.has(fixed);
              return use(fixed, port);
            });
  }

  private static Family served(InetAddress bound) {
    Family family = Family.of(bound);
    return family == Family.IPV6 && bound.isAnyLocalAddress() ? Family.BOTH : family;
  }

  /** Of the addresses that lead to the socket, prefers one of this host, and then IPv4. */
  static InetAddress servable(
      List<InetAddress> configured, InetAddress bound, boolean samePort, HostAddresses local) {
    List<InetAddress> ordered =
        configured.stream()
            .sorted(
                Comparator.comparing((InetAddress each) -> !local.has(each))
                    .thenComparing(Family::of))
            .toList();
    for (InetAddress each : ordered) {
      // Another port, or an address of another host, may be forwarded to the socket.
      boolean bypassesSocket =
          samePort
              && !bound.isAnyLocalAddress()
              && !each.equals(bound)
              && !each.isLoopbackAddress()
              && local.has(each);
      if (served(bound).includes(each) && !bypassesSocket) {
        return each;
      }
    }
    throw new IllegalArgumentException(
        "advertiseHost must be an address that leads to this peer, was "
            + text(ordered.get(0))
            + (bound.isAnyLocalAddress()
                ? ": IPv6 is disabled on this host or by java.net.preferIPv4Stack"
                : ": the peer listens only on "
                    + text(bound)
                    + ". Set host to 0.0.0.0 to listen on all IPv4 and IPv6 addresses"));
  }

  private static String text(InetAddress address) {
    return MemberAddress.of(address, 0).host();
  }

  private MemberAddress use(InetAddress next, int port) {
    MemberAddress used = MemberAddress.of(next, port);
    ip = next;
    address = used;
    return used;
  }

  /** Starts to check the host's addresses, and reports each new address to the listener. */
  public void watch(Consumer<MemberAddress> listener) {
    moved = listener;
    if (watched) {
      checkLater();
    }
  }

  private void checkLater() {
    if (!closed) {
      timer =
          context
              .owner()
              .setTimer(
                  AlignedTimers.delay(CHECK_MILLIS), due -> look().onComplete(d -> checkLater()));
    }
  }

  /** Lists the addresses only if there is a sign of a change, or it is due. */
  private Future<Void> look() {
    boolean provisional = choice != null && choice.provisional(preferred());
    long pause = provisional ? PROVISIONAL_LIST_MILLIS : LIST_MILLIS;
    if (confined() || clock.elapsed() - listedAt >= pause) {
      return check();
    }
    InetAddress current = Objects.requireNonNull(ip);
    List<InetAddress> before = routed;
    return Workers.COMPUTE
        .run(
            context,
            () ->
                HostAddresses.usable(current)
                    && (!provisional || HostAddresses.readRouted().equals(before)))
        .otherwise(false)
        .compose(unchanged -> unchanged ? seen() : check());
  }

  private Future<Void> seen() {
    if (choice != null) {
      choice.seen(clock.now());
    }
    return Future.succeededFuture();
  }

  private void listed(HostAddresses local) {
    listedAt = clock.elapsed();
    routed = local.routed();
  }

  /** A failed check, as when file descriptors run out, changes nothing. */
  private Future<Void> check() {
    InetAddress expected = Objects.requireNonNull(ip);
    return Workers.COMPUTE
        .run(context, () -> read(expected))
        .onSuccess(this::update)
        .onFailure(cause -> LOG.debug("Cannot read the addresses of this host", cause))
        .<Void>mapEmpty()
        .otherwiseEmpty();
  }

  /** The list is not read atomically, so it can omit an address while other interfaces change. */
  private static HostAddresses read(InetAddress expected) throws SocketException {
    HostAddresses local = HostAddresses.read();
    return local.has(expected) ? local : HostAddresses.read();
  }

  private void update(HostAddresses local) {
    if (closed) {
      return;
    }
    listed(local);
    MemberAddress before = Objects.requireNonNull(address);
    InetAddress current = Objects.requireNonNull(ip);
    InetAddress next = choice == null ? current : choice.choose(clock.now(), local, preferred());
    boolean wasGone = gone;
    gone = !next.isLoopbackAddress() && !local.has(next);
    if (!next.equals(current)) {
      MemberAddress after = use(next, before.port());
      LOG.info("Advertising {} instead of {}", after, before);
      moved.accept(after);
    } else if (gone && !wasGone) {
      LOG.warn("Not ready: {}", problem());
    } else if (wasGone && !gone) {
      LOG.info("This host has the address {} again", before.host());
    }
  }

  /** The IP version of the seeds if they have only one, because the cluster evidently uses it. */
  private Family preferred() {
    return seedFamilies.size() == 1 ? seedFamilies.iterator().next() : defaultFamily;
  }

  /**
   * Records the addresses of a seed, which are empty if it could not be resolved. Contact the seed
   * only after the result completes: a Serf agent keeps the first address that it is told.
   */
  public Future<Void> seedResolved(String seed, List<MemberAddress> addresses) {
    List<InetAddress> remote =
        addresses.stream().map(AdvertisedAddress::inet).filter(each -> !local(each)).toList();
    if (remote.size() == addresses.size()) {
      remoteSeeds.add(seed);
    } else {
      remoteSeeds.remove(seed);
    }
    remote.forEach(each -> seedFamilies.add(Family.of(each)));
    InetAddress current = ip;
    if (choice == null && current != null && current.isLoopbackAddress()) {
      return addresses.isEmpty() ? Future.succeededFuture() : compareWithLoopback(seed, addresses);
    }
    boolean provisional =
        choice != null && current != null && (confined() || !preferred().includes(current));
    return provisional && !remote.isEmpty() ? check() : Future.succeededFuture();
  }

  /**
   * Debian maps a host's own name to 127.0.1.1. Members that advertise it would each be a ready
   * cluster of one. A seed that cannot be resolved shows nothing, because a laptop has those too.
   */
  private Future<Void> compareWithLoopback(String seed, List<MemberAddress> addresses) {
    List<InetAddress> all = addresses.stream().map(AdvertisedAddress::inet).toList();
    Future<Boolean> onThisHost =
        all.stream().anyMatch(AdvertisedAddress::local)
            ? Future.succeededFuture(true)
            : Workers.COMPUTE
                .run(context, () -> all.stream().allMatch(HostAddresses.read()::has))
                .otherwise(!seedsBeyondLoopback.contains(seed));
    return onThisHost
        .onSuccess(
            here -> {
              if (here) {
                seedsBeyondLoopback.remove(seed);
              } else {
                seedsBeyondLoopback.add(seed);
              }
              updateStranded();
            })
        .mapEmpty();
  }

  /** Notes that this peer lists another member as present. */
  void metMember() {
    metMember = true;
    updateStranded();
  }

  /**
   * Members that were given loopback addresses and have met are a cluster on one machine, whatever
   * else their seeds list. With a host's name, they may be one host's share of a larger cluster.
   */
  private void updateStranded() {
    stranded = !seedsBeyondLoopback.isEmpty() && !(explicit && metMember);
  }

  /** Moves a selected address to another of this host, at which members have reached the peer. */
  Future<Void> prefer(MemberAddress reached) {
    Objects.requireNonNull(choice).prefer(inet(reached));
    return check();
  }

  /** Whether the peer has selected its address, and may therefore change it. */
  boolean selected() {
    return choice != null;
  }

  /** Whether the address is meant for other hosts, and the peer may contact them. */
  boolean exposed() {
    return ip != null && !ip.isLoopbackAddress() && !confined();
  }

  /** The option that decides the address. */
  String option() {
    return option;
  }

  /** The current address, or {@code null} before {@link #select}. From any thread. */
  public @Nullable MemberAddress current() {
    return address;
  }

  /**
   * Whether the host has lost the address, or it is configured as loopback although a seed is on
   * another host. From any thread.
   */
  public boolean unusable() {
    return gone || stranded;
  }

  private boolean confined() {
    return unusable() || (choice != null && ip != null && ip.isLoopbackAddress());
  }

  /** Whether the peer may send datagrams to this address and accept connections from it. */
  public boolean mayAnswer(MemberAddress other) {
    return !confined() || (other.dialable() && local(inet(other)));
  }

  /** Whether the peer may connect to this address, which may make it a member there. */
  public boolean mayConnect(MemberAddress other) {
    return !gone && mayAnswer(other);
  }

  /** Why the address keeps the peer from being ready; empty if it does not. */
  public String problem() {
    return unusable() || (confined() && !remoteSeeds.isEmpty()) ? reason() : "";
  }

  /** Why {@link #mayConnect} has returned false. */
  public String reason() {
    if (stranded) {
      return ("this peer advertises the loopback address %s, which seed %s on another host cannot"
              + " reach. Set %s to an address of the network, or correct the name in /etc/hosts,"
              + " and restart this peer")
          .formatted(
              Objects.requireNonNull(address).host(),
              seedsBeyondLoopback.iterator().next(),
              option);
    }
    if (!gone) {
      return "this host has no address other than loopback, so members on other hosts cannot reach"
          + " this peer. It joins when the network is up; set advertiseHost to use a link-local"
          + " address";
    }
    return "this host no longer has the advertised address "
        + Objects.requireNonNull(address).host()
        + (choice == null
            ? ". Restore it, or correct host and advertiseHost and restart this peer"
            : ", and no equivalent one. This peer rejoins when it has one; restart it to use"
                + " another IP version or a container network");
  }

  private static boolean local(InetAddress address) {
    return address.isLoopbackAddress() || address.isAnyLocalAddress();
  }

  private static InetAddress inet(MemberAddress address) {
    try {
      return InetAddress.getByAddress(address.ip().toArray());
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException("not an IP address: " + address, e);
    }
  }

  /** Stops the checks. */
  public void close() {
    closed = true;
    context.owner().cancelTimer(timer);
  }
}
