package io.gossip.web.http;

import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.zip.Deflater;
import org.jspecify.annotations.Nullable;

/**
 * One file of the page. Browsers keep it and ask each time whether it still holds, so that no page
 * is ever put together from two versions; asked for with its digest behind a question mark it is
 * kept for good. Sent compressed to who takes that.
 */
public final class Asset implements Handler<RoutingContext> {
  public static final String INDEX = "index.html";
  public static final String SCRIPT = "page.js";
  public static final String STYLE = "page.css";
  public static final String ICON = "icon.svg";
  public static final String VUE = "lib/vue.js";

  private static final int NOT_MODIFIED = 304;
  private static final String FOR_GOOD = "public, max-age=31536000, immutable";
  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html; charset=utf-8",
          "css", "text/css; charset=utf-8",
          "json", "application/json",
          "js", "text/javascript; charset=utf-8",
          "png", "image/png",
          "svg", "image/svg+xml");

  private final Buffer content;
  private final Buffer compressed;
  private final String type;
  private final String digest;

  private Asset(byte[] content, String type) {
    this.content = Buffer.buffer(content);
    this.compressed = Buffer.buffer(Gzip.of(content, Deflater.DEFAULT_COMPRESSION));
    this.type = type;
    this.digest = digest(content);
  }

  public static Asset of(String name, byte[] content) {
    return new Asset(content, TYPES.get(name.substring(name.lastIndexOf('.') + 1)));
  }

  public String digest() {
    return digest;
  }

  @Override
  public void handle(RoutingContext rc) {
    HttpServerResponse response = rc.response();
    boolean small = Gzip.takenBy(rc.request());
    String tag = '"' + digest + (small ? "-gzip\"" : "\"");
    boolean forGood = digest.equals(rc.request().query());
    response.putHeader("etag", tag).putHeader("vary", "accept-encoding");
    response.putHeader("cache-control", forGood ? FOR_GOOD : "no-cache");
    if (known(rc.request().getHeader("if-none-match"), tag)) {
      response.setStatusCode(NOT_MODIFIED).end();
      return;
    }
    response.putHeader("content-type", type);
    if (small) {
      response.putHeader("content-encoding", "gzip");
    }
    BodyWriter.send(rc.request(), small ? compressed : content);
  }

  /** Whether a list of tags names this one; weak or strong is the same here (RFC 9110, 13.1.2). */
  private static boolean known(@Nullable String tags, String tag) {
    return tags != null
        && Arrays.stream(tags.split(","))
            .map(String::strip)
            .anyMatch(each -> each.equals("*") || each.equals(tag) || each.equals("W/" + tag));
  }

  private static String digest(byte[] content) {
    try {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(content);
      return HexFormat.of().formatHex(hash, 0, 12);
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("SHA-256 is not available in this JVM", e);
    }
  }
}
