package io.gossip.node;

import io.gossip.config.input.OptionRule;
import io.gossip.core.wire.TagCodecs;
import io.gossip.member.Dialect;
import io.gossip.member.HostAndPort;
import io.gossip.node.internal.Rule;
import io.vertx.codegen.annotations.DataObject;
import io.vertx.codegen.json.annotations.JsonGen;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Options for a gossip peer. Each setter validates its own value and reports the field, value and
 * rule on failure. Constraints between options are validated when the peer starts.
 */
@DataObject
@JsonGen(publicConverter = false, inheritConverter = true)
public final class GossipOptions extends ProtocolOptions<GossipOptions> {
  public static final String DEFAULT_ADDRESS = "gossip";

  /** The default host if {@code encrypt} or {@code keyring} is set. */
  public static final String DEFAULT_HOST = "0.0.0.0";

  /**
   * The value of {@code encrypt} with which a peer uses the network without a key.
   *
   * @since 0.9.0
   */
  public static final String NO_ENCRYPTION = "none";

  public static final int DEFAULT_PORT = 7946;
  public static final String DEFAULT_PROFILE = "lan";
  public static final String DEFAULT_DIALECT = "serf";
  public static final String DEFAULT_TRANSPORT = "auto";
  public static final boolean DEFAULT_STORAGE = true;
  public static final boolean DEFAULT_REPLAY_EVENTS = false;

  /** Compression is enabled by default, as in memberlist and Serf. */
  public static final boolean DEFAULT_COMPRESSION = true;

  /**
   * By default, a peer with a key encrypts its traffic and rejects unencrypted traffic, as in
   * memberlist.
   */
  public static final boolean DEFAULT_VERIFY = true;

  /** 10 seconds, as in memberlist. */
  public static final long DEFAULT_TCP_TIMEOUT_MILLIS = 10_000;

  /** What memberlist lets members say of themselves. */
  private static final int MAX_TAG_BYTES = 512;

  private String name;
  private String address = DEFAULT_ADDRESS;
  private String host;
  private int port = DEFAULT_PORT;
  private String advertiseHost;
  private Integer advertisePort;
  private List<String> seeds = List.of();
  private Map<String, String> tags = Map.of();
  private String profile = DEFAULT_PROFILE;
  private String dialect = DEFAULT_DIALECT;
  private String transport = DEFAULT_TRANSPORT;
  private String label = "";
  private String encrypt;
  private String keyring;
  private boolean verifyIncoming = DEFAULT_VERIFY;
  private boolean verifyOutgoing = DEFAULT_VERIFY;
  private boolean compression = DEFAULT_COMPRESSION;
  private long tcpTimeoutMillis = DEFAULT_TCP_TIMEOUT_MILLIS;
  private boolean storage = DEFAULT_STORAGE;
  private boolean replayEvents = DEFAULT_REPLAY_EVENTS;
  private boolean signed;
  private String signingKey;
  private Map<String, String> memberKeys = Map.of();

  /** Creates options with default values. */
  public GossipOptions() {}

  /** Copy constructor. */
  public GossipOptions(GossipOptions other) {
    super(other);
    name = other.name;
    address = other.address;
    host = other.host;
    port = other.port;
    advertiseHost = other.advertiseHost;
    advertisePort = other.advertisePort;
    seeds = other.seeds;
    tags = other.tags;
    profile = other.profile;
    dialect = other.dialect;
    transport = other.transport;
    label = other.label;
    encrypt = other.encrypt;
    keyring = other.keyring;
    verifyIncoming = other.verifyIncoming;
    verifyOutgoing = other.verifyOutgoing;
    compression = other.compression;
    tcpTimeoutMillis = other.tcpTimeoutMillis;
    storage = other.storage;
    replayEvents = other.replayEvents;
    signed = other.signed;
    signingKey = other.signingKey;
    memberKeys = other.memberKeys;
  }

  /**
   * Creates options from JSON. Omitted options keep their defaults.
   *
   * @throws IllegalArgumentException if an option is unknown, has the wrong type or has an invalid
   *     value
   */
  public GossipOptions(JsonObject json) {
    GossipOptionsConverter.fromJson(OptionRule.typed(json, GossipOptions.class), this);
  }

  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    GossipOptionsConverter.toJson(this, json);
    if (host == null) {
      json.remove("host"); // Its default changes if a key is added to the JSON.
    }
    return json;
  }

  /**
   * Name of this peer: 1 to 255 bytes of UTF-8, unique in the cluster. Defaults to the stored name
   * or, if there is none, to {@code HOST-vertx-PORT}, which does not clash with the default names
   * of other programs. Such a generated name is replaced if another live member has it.
   */
  public GossipOptions setName(String value) {
    name = OptionRule.bytes("name", value, 255);
    return this;
  }

  public String getName() {
    return name;
  }

  /**
   * Prefix of the peer's event bus addresses. Each peer in a Vert.x instance needs its own prefix.
   * The peer's storage, dashboard and clients must use the same one.
   */
  public GossipOptions setAddress(String value) {
    address = OptionRule.bytes("address", Objects.requireNonNull(value, "address"), 255);
    return this;
  }

  public String getAddress() {
    return address;
  }

  /**
   * Host name or IP address to listen on. {@code 0.0.0.0} and {@code ::} listen on all IPv4 and
   * IPv6 addresses. If {@code encrypt} or {@code keyring} is set, the default is {@code 0.0.0.0}.
   */
  public GossipOptions setHost(String value) {
    host = Rule.host("host", Objects.requireNonNull(value, "host"));
    return this;
  }

  public String getHost() {
    boolean network = encrypt != null || keyring != null;
    return Objects.requireNonNullElse(host, network ? DEFAULT_HOST : "127.0.0.1");
  }

  /** TCP and UDP port to listen on, 0 to 65,535. 0 selects a free port. */
  public GossipOptions setPort(int value) {
    port = OptionRule.range("port", value, 0, 65_535);
    return this;
  }

  public int getPort() {
    return port;
  }

  /**
   * Host name or IP address advertised to other members. Required behind NAT. Defaults to the
   * listen address or, when listening on all interfaces, to a suitable address of this host, which
   * is selected again when the host's addresses change.
   */
  public GossipOptions setAdvertiseHost(String value) {
    advertiseHost = Rule.reachable("advertiseHost", value);
    return this;
  }

  public String getAdvertiseHost() {
    return advertiseHost;
  }

  /** Port advertised to other members, 1 to 65,535. Defaults to the listen port. */
  public GossipOptions setAdvertisePort(@Nullable Integer value) {
    advertisePort = OptionRule.range("advertisePort", value, 1, 65_535);
    return this;
  }

  public Integer getAdvertisePort() {
    return advertisePort;
  }

  /**
   * Addresses of members to join, as {@code HOST} or {@code HOST:PORT}. The port defaults to this
   * peer's {@code port}. An entry may be a comma-separated list, and Serf's {@code NAME/HOST:PORT}
   * form is accepted. Seeds are retried indefinitely. Host names are resolved on every attempt and
   * may resolve to several addresses. List several seeds to tolerate failures.
   */
  public GossipOptions setSeeds(List<String> value) {
    seeds = List.copyOf(HostAndPort.split(String.join(",", List.copyOf(value))));
    seeds.forEach(seed -> Rule.member("seeds", seed));
    return this;
  }

  public List<String> getSeeds() {
    return seeds;
  }

  /**
   * Tags that this peer publishes, at most 512 bytes in total when encoded. The memberlist dialect
   * supports only the tag {@code meta}, which holds the node metadata in base64.
   */
  public GossipOptions setTags(Map<String, String> value) {
    tags = new LinkedHashMap<>(value);
    return this;
  }

  public Map<String, String> getTags() {
    return tags;
  }

  /**
   * Timing profile: {@code lan}, {@code wan} (longer intervals and timeouts) or {@code local} (a
   * single host).
   */
  public GossipOptions setProfile(String value) {
    profile = OptionRule.oneOf("profile", value, List.of("lan", "wan", "local"));
    return this;
  }

  public String getProfile() {
    return profile;
  }

  /**
   * Protocol dialect: {@code serf} to join Serf clusters, or {@code memberlist} to join plain
   * memberlist clusters.
   */
  public GossipOptions setDialect(String value) {
    dialect = OptionRule.oneOf("dialect", value, List.of("serf", "memberlist"));
    return this;
  }

  public String getDialect() {
    return dialect;
  }

  /**
   * How packets travel: {@code auto} uses UDP, and also TCP to vertx-gossip peers that UDP does not
   * reach. {@code tcp} sends no datagram and ignores those that arrive, so Serf and memberlist
   * members cannot gossip with this peer.
   */
  public GossipOptions setTransport(String value) {
    transport = OptionRule.oneOf("transport", value, List.of("auto", "tcp"));
    return this;
  }

  public String getTransport() {
    return transport;
  }

  /**
   * Label that isolates clusters on the same network. Traffic with a different or missing label is
   * dropped. At most 255 bytes of UTF-8; empty for no label. Serf and memberlist 0.2.2 do not
   * support labels.
   */
  public GossipOptions setLabel(String value) {
    int length = value.getBytes(StandardCharsets.UTF_8).length;
    if (length > 255) {
      throw OptionRule.broken("label", "be at most 255 bytes long", length + " bytes");
    }
    label = value;
    return this;
  }

  public String getLabel() {
    return label;
  }

  /**
   * Cluster encryption key: 16, 24 or 32 bytes, base64-encoded. The value {@code none} disables
   * encryption, so that any host can join. If neither this nor {@code keyring} is set, the peer
   * starts only if its host, advertised host, seeds and stored members are on loopback. This secret
   * is included in the output of {@link #toJson}.
   */
  public GossipOptions setEncrypt(String value) {
    boolean none = value != null && value.strip().equals(NO_ENCRYPTION);
    encrypt = none ? NO_ENCRYPTION : Rule.key("encrypt", value);
    return this;
  }

  public String getEncrypt() {
    return encrypt;
  }

  /**
   * Returns whether {@code encrypt} is a key, or {@code keyring} is set.
   *
   * @since 0.9.0
   */
  public boolean hasKey() {
    return keyring != null || (encrypt != null && !encrypt.equals(NO_ENCRYPTION));
  }

  /**
   * Path of the keyring file, which persists key rotations. It uses Serf's format: a JSON array of
   * base64-encoded keys, with the primary key first. The file is read at startup and rewritten
   * whenever a key is installed, made primary or removed. If it does not exist, {@code encrypt}
   * provides the first key. If it exists, {@code encrypt} must be unset, one of its keys, or a key
   * that this peer has removed from it. Another key replaces the first key only if this peer has
   * never met a member or changed the keyring.
   */
  public GossipOptions setKeyring(String value) {
    keyring = OptionRule.bytes("keyring", value, 4_096);
    return this;
  }

  public String getKeyring() {
    return keyring;
  }

  /**
   * Whether this peer signs its announcements and shared state, and verifies the signatures of
   * other signing members. The key pair is generated on the first start and saved in the store or
   * in the {@code signingKey} file.
   */
  public GossipOptions setSigned(boolean value) {
    signed = value;
    return this;
  }

  public boolean isSigned() {
    return signed;
  }

  /**
   * Path of the file that holds this peer's key pair, for peers without a store. The file is
   * created if it does not exist. Used with {@code signed}.
   */
  public GossipOptions setSigningKey(String value) {
    signingKey = OptionRule.bytes("signingKey", value, 4_096);
    return this;
  }

  public String getSigningKey() {
    return signingKey;
  }

  /**
   * Pinned public keys, by member name. A listed member is accepted only with its pinned key. The
   * keys of other members are trusted on first use. Used with {@code signed}.
   */
  public GossipOptions setMemberKeys(Map<String, String> value) {
    value.forEach((name, key) -> Rule.publicKey("memberKeys." + name, key));
    memberKeys = new LinkedHashMap<>(value);
    return this;
  }

  public Map<String, String> getMemberKeys() {
    return memberKeys;
  }

  /**
   * Whether unencrypted incoming traffic is rejected when a key is configured. Disable it only
   * while enabling encryption in a running cluster. Equivalent to memberlist's {@code
   * GossipVerifyIncoming}.
   */
  public GossipOptions setVerifyIncoming(boolean value) {
    verifyIncoming = value;
    return this;
  }

  public boolean isVerifyIncoming() {
    return verifyIncoming;
  }

  /**
   * Whether outgoing traffic is encrypted when a key is configured. Disable it only for the first
   * step of enabling encryption in a running cluster. Equivalent to memberlist's {@code
   * GossipVerifyOutgoing}.
   */
  public GossipOptions setVerifyOutgoing(boolean value) {
    verifyOutgoing = value;
    return this;
  }

  public boolean isVerifyOutgoing() {
    return verifyOutgoing;
  }

  /**
   * Whether outgoing traffic is compressed, which saves bandwidth at the cost of CPU time. Members
   * with different settings interoperate.
   */
  public GossipOptions setCompression(boolean value) {
    compression = value;
    return this;
  }

  public boolean isCompression() {
    return compression;
  }

  /**
   * Timeout of a TCP exchange, 1 to 600,000 ms. A longer timeout lets a large push/pull complete on
   * a slow link. A shorter one releases stalled connections sooner.
   */
  public GossipOptions setTcpTimeoutMillis(long value) {
    tcpTimeoutMillis = OptionRule.range("tcpTimeoutMillis", value, 1, 600_000);
    return this;
  }

  public long getTcpTimeoutMillis() {
    return tcpTimeoutMillis;
  }

  /** Whether to load the name, incarnation and known peers from the store at startup. */
  public GossipOptions setStorage(boolean value) {
    storage = value;
    return this;
  }

  public boolean isStorage() {
    return storage;
  }

  /**
   * Whether up to 512 user events sent before this peer joined are delivered to the application. If
   * enabled, the application receives these events again after every restart. Serf dialect only.
   */
  public GossipOptions setReplayEvents(boolean value) {
    replayEvents = value;
    return this;
  }

  public boolean isReplayEvents() {
    return replayEvents;
  }

  /**
   * Validates the complete set of tags for the configured dialect. This check also runs at startup.
   *
   * @throws IllegalArgumentException if the tags are too large or the dialect does not support them
   */
  public void checkTogether() {
    int size = TagCodecs.of(Dialect.ofText(dialect)).encode(tags).length();
    if (size > MAX_TAG_BYTES) {
      throw OptionRule.broken("tags", "not exceed " + MAX_TAG_BYTES + " bytes", size + " bytes");
    }
  }
}
