package io.gossip;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Requests with the owner token, which is looked up as a script on the member's host would do it.
 * Each URL is that of a resource of the API, a health check or the metrics.
 */
public final class Owner {
  private static final int TIMEOUT_MILLIS = 30_000;
  private static final String CURL =
      """
      file=$("$0" -gs -m 20 --noproxy '*' "$1" | sed -n 's/.*"tokenFile":"\\([^"]*\\)".*/\\1/p')
      [ -z "$file" ] || exec "$0" -gs -m 20 --noproxy '*' -H "Authorization: Bearer $(cat "$file")" "$2"
      """;

  private Owner() {}

  /** The value of the {@code Authorization} header. */
  public static String authorization(String url) throws IOException {
    HttpURLConnection connection =
        (HttpURLConnection) URI.create(session(url)).toURL().openConnection(Proxy.NO_PROXY);
    connection.setConnectTimeout(TIMEOUT_MILLIS);
    connection.setReadTimeout(TIMEOUT_MILLIS);
    try (InputStream body = connection.getInputStream()) {
      return bearer(new String(body.readAllBytes(), UTF_8));
    } finally {
      connection.disconnect();
    }
  }

  /** The link that opens the dashboard at this address. */
  public static String link(String dashboard) throws IOException {
    return dashboard
        + "/#token="
        + authorization(dashboard + "/api/").substring("Bearer ".length());
  }

  /** A request for the JDK's client. */
  public static HttpRequest.Builder request(String url) throws IOException {
    return HttpRequest.newBuilder(URI.create(url)).header("authorization", authorization(url));
  }

  /** A GET request that has not been sent yet. */
  public static Future<HttpClientRequest> request(HttpClient client, String url) {
    return client
        .request(new RequestOptions().setAbsoluteURI(session(url)))
        .compose(request -> request.send().compose(HttpClientResponse::body))
        .map(Owner::bearer)
        .compose(
            proof ->
                client.request(
                    new RequestOptions().setAbsoluteURI(url).putHeader("authorization", proof)));
  }

  /** The body of the response to a GET request. */
  public static Future<Buffer> body(HttpClient client, String url) {
    return request(client, url)
        .compose(request -> request.send().compose(HttpClientResponse::body));
  }

  /** Prints that body in another network namespace, or nothing while the server is starting. */
  public static ProcessBuilder curl(String program, String url) {
    return new ProcessBuilder("sh", "-c", CURL, program, session(url), url);
  }

  private static String session(String url) {
    return url.replaceFirst("/(api/|health|metrics).*", "/api/v1/session");
  }

  private static String bearer(Buffer session) {
    try {
      return bearer(session.toString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The value of the header, for a response that names the token file. */
  public static String bearer(String response) throws IOException {
    String file = new JsonObject(response).getString("tokenFile");
    if (file == null) {
      throw new IOException("no token file is named in " + response);
    }
    return "Bearer " + Files.readString(Path.of(file)).strip();
  }
}
