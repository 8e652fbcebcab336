package io.gossip.integration.cluster;

import io.gossip.config.input.OptionRule;
import io.vertx.codegen.annotations.DataObject;
import io.vertx.codegen.json.annotations.JsonGen;
import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * How the connections of the clustered event bus are secured: the section {@code eventBus} of the
 * {@link GossipClusterOptions}. Set either all three files or {@code plain}.
 *
 * @since 0.9.0
 */
@DataObject
@JsonGen(publicConverter = false)
public final class ClusteredBusOptions {
  private @Nullable String tlsCertificate;
  private @Nullable String tlsKey;
  private @Nullable String tlsAuthorities;
  private boolean plain;

  /** Creates options that choose nothing. */
  public ClusteredBusOptions() {}

  /** Creates a copy. */
  public ClusteredBusOptions(ClusteredBusOptions other) {
    tlsCertificate = other.tlsCertificate;
    tlsKey = other.tlsKey;
    tlsAuthorities = other.tlsAuthorities;
    plain = other.plain;
  }

  /**
   * Creates options from JSON. Missing fields keep their defaults.
   *
   * @throws IllegalArgumentException if a field is unknown or has an invalid value
   */
  public ClusteredBusOptions(JsonObject json) {
    ClusteredBusOptionsConverter.fromJson(OptionRule.typed(json, ClusteredBusOptions.class), this);
  }

  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    ClusteredBusOptionsConverter.toJson(this, json);
    return json;
  }

  /**
   * Path of this node's certificate in PEM format, followed by any intermediate certificates. It
   * enables mutual TLS, and requires {@code tlsKey} and {@code tlsAuthorities}.
   */
  public ClusteredBusOptions setTlsCertificate(@Nullable String value) {
    tlsCertificate = value == null ? null : OptionRule.text("tlsCertificate", value);
    return this;
  }

  public @Nullable String getTlsCertificate() {
    return tlsCertificate;
  }

  /** Path of the certificate's unencrypted RSA or EC key, in PEM format. */
  public ClusteredBusOptions setTlsKey(@Nullable String value) {
    tlsKey = value == null ? null : OptionRule.text("tlsKey", value);
    return this;
  }

  public @Nullable String getTlsKey() {
    return tlsKey;
  }

  /**
   * Path of the CA certificates in PEM format. The node accepts every certificate that they have
   * signed, whatever its name.
   */
  public ClusteredBusOptions setTlsAuthorities(@Nullable String value) {
    tlsAuthorities = value == null ? null : OptionRule.text("tlsAuthorities", value);
    return this;
  }

  public @Nullable String getTlsAuthorities() {
    return tlsAuthorities;
  }

  /**
   * Whether the event bus may use the network without mutual TLS. Anyone who can reach its port can
   * then send messages, and anyone on the network path can read them. {@code encrypt: none} implies
   * this. TLS settings in the application's {@code EventBusOptions} still apply.
   */
  public ClusteredBusOptions setPlain(boolean value) {
    plain = value;
    return this;
  }

  public boolean isPlain() {
    return plain;
  }
}
