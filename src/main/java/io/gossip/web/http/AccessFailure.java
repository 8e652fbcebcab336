package io.gossip.web.http;

import io.vertx.core.VertxException;

/** An authentication or authorization failure, with the data that {@link Problem} sends for it. */
public abstract class AccessFailure extends VertxException {
  private final int status;
  private final long retryAfterSeconds;
  private final String tokenFile;

  protected AccessFailure(int status, String detail, long retryAfterSeconds, String tokenFile) {
    super(detail, true);
    this.status = status;
    this.retryAfterSeconds = retryAfterSeconds;
    this.tokenFile = tokenFile;
  }

  /** The HTTP status code. */
  public int status() {
    return status;
  }

  /** The path of the owner token file; empty if that token would not grant access. */
  public String tokenFile() {
    return tokenFile;
  }

  /** The value of the {@code Retry-After} header; 0 if waiting does not help. */
  public long retryAfterSeconds() {
    return retryAfterSeconds;
  }
}
