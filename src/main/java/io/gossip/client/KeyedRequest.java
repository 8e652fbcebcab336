package io.gossip.client;

import io.vertx.core.MultiMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;

/** A request to an instance of a {@link KeyedService}. */
@NullMarked
public final class KeyedRequest {
  private final ActiveKey instance;
  private final @Nullable Object body;
  private final MultiMap headers;

  /** Creates a request, for example to test a handler. */
  public KeyedRequest(ActiveKey instance, @Nullable Object body, MultiMap headers) {
    this.instance = instance;
    this.body = body;
    this.headers = headers;
  }

  public String key() {
    return instance.key();
  }

  /** Returns the instance's {@linkplain ActiveKey#token fencing token}. */
  public long token() {
    return instance.token();
  }

  /** Returns a copy of the body that was sent, which may be null. */
  @NullUnmarked
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // As in RoutingContext.get
  public <T> T body() {
    return (T) body;
  }

  /** Returns the headers of the sender's {@code DeliveryOptions}, and those of its tracer. */
  public MultiMap headers() {
    return headers;
  }
}
