package io.gossip.web;

import io.gossip.bus.OptionRule;
import io.gossip.web.http.TrustedProxies;
import io.vertx.codegen.annotations.DataObject;
import io.vertx.codegen.json.annotations.JsonGen;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Options for the HTTP API and dashboard. Setters validate their values. */
@DataObject
@JsonGen(publicConverter = false)
public final class WebOptions {
  public static final String DEFAULT_HOST = "127.0.0.1";
  public static final int DEFAULT_PORT = 8080;
  public static final String DEFAULT_ADDRESS = "gossip";
  public static final String DEFAULT_ACTIONS = "token";
  public static final String DEFAULT_READING = "token";
  public static final int DEFAULT_EVENTS_KEPT = 1000;
  public static final int DEFAULT_MAX_STREAMS = 100;

  private String host = DEFAULT_HOST;
  private int port = DEFAULT_PORT;
  private String address = DEFAULT_ADDRESS;
  private String actions = DEFAULT_ACTIONS;
  private String reading = DEFAULT_READING;
  private boolean actionsChosen;
  private String users;
  private List<String> trustedProxies = List.of();
  private String userHeader;
  private List<String> allowedHosts = List.of();
  private int eventsKept = DEFAULT_EVENTS_KEPT;
  private int maxStreams = DEFAULT_MAX_STREAMS;
  private String tlsCertificate;
  private String tlsKey;
  private String tlsPasswordFile;
  private String tlsClientAuthorities;

  /** Creates options with default values. */
  public WebOptions() {}

  /** Copy constructor. */
  public WebOptions(WebOptions other) {
    host = other.host;
    port = other.port;
    address = other.address;
    actions = other.actions;
    reading = other.reading;
    actionsChosen = other.actionsChosen;
    users = other.users;
    trustedProxies = other.trustedProxies;
    userHeader = other.userHeader;
    allowedHosts = other.allowedHosts;
    eventsKept = other.eventsKept;
    maxStreams = other.maxStreams;
    tlsCertificate = other.tlsCertificate;
    tlsKey = other.tlsKey;
    tlsPasswordFile = other.tlsPasswordFile;
    tlsClientAuthorities = other.tlsClientAuthorities;
  }

  /**
   * Creates options from JSON. Omitted options keep their defaults.
   *
   * @throws IllegalArgumentException if an option is unknown, has the wrong type or has an invalid
   *     value
   */
  public WebOptions(JsonObject json) {
    WebOptionsConverter.fromJson(OptionRule.typed(json, WebOptions.class), this);
  }

  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    WebOptionsConverter.toJson(this, json);
    return json;
  }

  /** Host name or IP address to listen on. A mounted dashboard ignores it. */
  public WebOptions setHost(String value) {
    host = OptionRule.text("host", value);
    return this;
  }

  public String getHost() {
    return host;
  }

  /**
   * TCP port to listen on, 0 to 65,535. 0 selects a free port, which {@link WebVerticle#actualPort}
   * returns.
   */
  public WebOptions setPort(int value) {
    port = OptionRule.range("port", value, 0, 65_535);
    return this;
  }

  public int getPort() {
    return port;
  }

  /**
   * Event bus address prefix of the peer to serve. Must match that peer's {@code address} option.
   */
  public WebOptions setAddress(String value) {
    address = OptionRule.text("address", value);
    return this;
  }

  public String getAddress() {
    return address;
  }

  /**
   * Write access ({@code POST}): {@code token} (the owner token, or a user listed in {@code
   * users}), {@code on} (only those users) or {@code off}.
   */
  public WebOptions setActions(String value) {
    if (value != null && value.strip().equalsIgnoreCase("loopback")) {
      throw new IllegalArgumentException(
          "actions must be one of token, on, off, was loopback. Remove the option: commands on this host"
              + " find the owner token. Scripts must send that token, or an API token from gossip token");
    }
    actions = OptionRule.oneOf("actions", value, List.of("token", "on", "off"));
    actionsChosen = true;
    return this;
  }

  public String getActions() {
    return actions;
  }

  /**
   * Read access: {@code token} (the owner token, or a user listed in {@code users} or identified by
   * {@code userHeader}), {@code login} (the same, also for {@code /metrics}; requires one of those
   * options) or {@code open} (no authentication). The health checks are always public, with details
   * only for the owner unless this is {@code open}. A mounted dashboard always requires
   * credentials, also for {@code /metrics}.
   */
  public WebOptions setReading(String value) {
    reading = OptionRule.oneOf("reading", value, List.of("open", "token", "login"));
    return this;
  }

  public String getReading() {
    return reading;
  }

  /**
   * Whether {@code actions} was set, even if to its default.
   *
   * @hidden
   */
  public boolean actionsChosen() {
    return actionsChosen;
  }

  /**
   * Path of the users file. Each line has the form {@code NAME:HASH:ROLE}, as generated by {@code
   * gossip password} and {@code gossip token}. The file is checked on every login and authenticated
   * request, so removing a user takes effect immediately.
   */
  public WebOptions setUsers(String value) {
    users = value == null ? null : OptionRule.text("users", value);
    return this;
  }

  public String getUsers() {
    return users;
  }

  /**
   * Trusted reverse proxies, as IP addresses or networks such as {@code 10.0.0.0/8}. The client
   * address is the last address in {@code X-Forwarded-For} that is not a trusted proxy. If the list
   * is empty, the client address from a proxy on the same host is trusted.
   */
  public WebOptions setTrustedProxies(List<String> value) {
    trustedProxies = value == null ? List.of() : List.copyOf(value);
    new TrustedProxies(trustedProxies);
    return this;
  }

  public List<String> getTrustedProxies() {
    return trustedProxies;
  }

  /**
   * Header in which a proxy listed in {@code trustedProxies} passes the authenticated user for
   * single sign-on, such as {@code X-Forwarded-User}. The role is taken from {@code users};
   * unlisted users have read access only. The proxy must overwrite any value that the client sends
   * in this header.
   */
  public WebOptions setUserHeader(String value) {
    if (value != null && !value.matches("[A-Za-z][A-Za-z0-9-]{0,63}")) {
      throw OptionRule.broken(
          "userHeader", "be a header name of letters, digits and hyphens", value);
    }
    userHeader = value;
    return this;
  }

  public String getUserHeader() {
    return userHeader;
  }

  /**
   * Allowed host names, without a port, such as {@code gossip.example}. Requests for other names
   * are rejected; {@code localhost} and IP addresses are always allowed. If the list is empty, a
   * server that listens on loopback accepts only loopback names, and any other server accepts all
   * names.
   */
  public WebOptions setAllowedHosts(List<String> value) {
    allowedHosts = value == null ? List.of() : List.copyOf(value);
    for (String host : allowedHosts) {
      if (!host.matches("[\\w.-]{1,253}")) {
        throw OptionRule.broken("allowedHosts", "contain only host names without a port", host);
      }
    }
    return this;
  }

  public List<String> getAllowedHosts() {
    return allowedHosts;
  }

  /**
   * Number of recent events to retain, 1 to 100,000. A client that misses more events while
   * disconnected must fetch the member list again.
   */
  public WebOptions setEventsKept(int value) {
    eventsKept = OptionRule.range("eventsKept", value, 1, 100_000);
    return this;
  }

  public int getEventsKept() {
    return eventsKept;
  }

  /**
   * Maximum number of concurrent event streams, 0 to 10,000. Further requests fail with 503, except
   * that the client address with the most streams loses one to make room for another address.
   */
  public WebOptions setMaxStreams(int value) {
    maxStreams = OptionRule.range("maxStreams", value, 0, 10_000);
    return this;
  }

  public int getMaxStreams() {
    return maxStreams;
  }

  /**
   * Path of the server certificate chain in PEM format, or of a PKCS#12 or JKS key store that
   * contains the private key. If set, the server accepts only HTTPS. All TLS files are reloaded
   * when they change.
   */
  public WebOptions setTlsCertificate(String value) {
    tlsCertificate = value == null ? null : OptionRule.text("tlsCertificate", value);
    return this;
  }

  public String getTlsCertificate() {
    return tlsCertificate;
  }

  /**
   * Path of the unencrypted private key for {@code tlsCertificate}, in PEM format. By default, the
   * key is read from the certificate file.
   */
  public WebOptions setTlsKey(String value) {
    tlsKey = value == null ? null : OptionRule.text("tlsKey", value);
    return this;
  }

  public String getTlsKey() {
    return tlsKey;
  }

  /** Path of a file whose first line is the password of the {@code tlsCertificate} key store. */
  public WebOptions setTlsPasswordFile(String value) {
    tlsPasswordFile = value == null ? null : OptionRule.text("tlsPasswordFile", value);
    return this;
  }

  public String getTlsPasswordFile() {
    return tlsPasswordFile;
  }

  /**
   * Path of the CA certificates for mutual TLS, in PEM format. If set, every client must present a
   * certificate issued by one of these authorities, including browsers, metrics scrapers and health
   * checks.
   */
  public WebOptions setTlsClientAuthorities(String value) {
    tlsClientAuthorities = value == null ? null : OptionRule.text("tlsClientAuthorities", value);
    return this;
  }

  public String getTlsClientAuthorities() {
    return tlsClientAuthorities;
  }
}
