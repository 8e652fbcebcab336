package io.gossip.cli.common;

import io.gossip.member.HostAndPort;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.ProtocolException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import javax.net.ssl.HttpsURLConnection;
import org.jspecify.annotations.Nullable;

/**
 * Requests to an agent through {@link HttpURLConnection}. Unlike {@code java.net.http}, it accepts
 * host names with underscores, which containers often have.
 */
final class AgentHttp {
  private static final int CONNECT_MILLIS = 3_000;
  private static final int COPY_BYTES = 64 * 1024;

  /** Reads the whole response as text. */
  static final Reader WHOLE = connection -> read(connection, Integer.MAX_VALUE);

  private AgentHttp() {}

  /** Consumes the response to a request. */
  interface Reader {
    Response read(HttpURLConnection connection) throws IOException;
  }

  /** The connection failed while a file was being received. */
  static final class DownloadFailed extends IOException {
    private static final long serialVersionUID = 1L;

    DownloadFailed(IOException cause) {
      super(cause.getMessage(), cause);
    }
  }

  record Response(int status, String body) {}

  /** The request was sent, so the agent may still execute it. */
  static final class ResponseTimeout extends IOException {
    private static final long serialVersionUID = 1L;

    ResponseTimeout(SocketTimeoutException cause) {
      super("timed out waiting for the response", cause);
    }
  }

  /**
   * Sends a request and reads the whole response. Redirects and HTTP proxy settings are ignored,
   * because the credentials are meant for this address only.
   *
   * @param tls {@code null} for plain HTTP
   * @param path encoded path and query
   * @param body empty for a GET
   * @param readTimeout the longest wait for the next part of the response
   */
  static Response send(
      HostAndPort at,
      @Nullable WebTls tls,
      String path,
      Map<String, String> headers,
      String body,
      Duration readTimeout)
      throws IOException {
    return send(at, tls, path, headers, body, readTimeout, WHOLE);
  }

  static Response send(
      HostAndPort at,
      @Nullable WebTls tls,
      String path,
      Map<String, String> headers,
      String body,
      Duration readTimeout,
      Reader reader)
      throws IOException {
    URI uri = URI.create((tls == null ? "http://" : "https://") + at + path);
    HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection(socksProxy(at));
    configure(connection, tls, (int) readTimeout.toMillis());
    connection.setInstanceFollowRedirects(false);
    connection.setRequestProperty("Accept", "application/json, */*");
    connection.setRequestProperty("Connection", "close");
    headers.forEach(connection::setRequestProperty);
    // Streaming mode would discard the body of a 401, so Main disables POST retries instead.
    connection.setRequestMethod(body.isEmpty() ? "GET" : "POST");
    connection.setDoOutput(!body.isEmpty());
    connection.connect(); // A timeout up to here means that nothing was sent.
    try {
      if (!body.isEmpty()) {
        try (OutputStream out = connection.getOutputStream()) {
          out.write(body.getBytes(StandardCharsets.UTF_8));
        }
      }
      return reader.read(connection);
    } catch (SocketTimeoutException e) {
      throw new ResponseTimeout(e);
    } finally {
      connection.disconnect();
    }
  }

  static void configure(HttpURLConnection connection, @Nullable WebTls tls, int readTimeoutMillis) {
    if (tls != null && connection instanceof HttpsURLConnection https) {
      https.setSSLSocketFactory(tls.sockets());
    }
    connection.setConnectTimeout(CONNECT_MILLIS);
    connection.setReadTimeout(readTimeoutMillis);
  }

  /** Sends the request if it has not been sent yet, and returns the response status. */
  static int status(HttpURLConnection connection) throws IOException {
    int status;
    try {
      status = connection.getResponseCode();
    } catch (IOException e) {
      // The JDK throws a bare IOException if the server disconnects while the request is being
      // written, as one that requires a client certificate does.
      throw e.getClass() == IOException.class ? new SocketException(e.getMessage()) : e;
    }
    if (status < 0) {
      throw new ProtocolException("the response is not HTTP");
    }
    return status;
  }

  /** Reads the status and up to {@code limit} bytes of the body, also of an error response. */
  static Response read(HttpURLConnection connection, int limit) throws IOException {
    int status = status(connection);
    int length = Math.min(limit, connection.getContentLength()); // -1 if unknown
    try (InputStream in =
        status < HttpURLConnection.HTTP_BAD_REQUEST
            ? connection.getInputStream()
            : connection.getErrorStream()) {
      byte[] body = in == null ? new byte[0] : in.readNBytes(length < 0 ? limit : length);
      if (body.length < length) {
        throw new IOException("the response is truncated");
      }
      return new Response(status, new String(body, StandardCharsets.UTF_8));
    }
  }

  /**
   * Copies the body of a successful response, and reads any other response as text.
   *
   * @throws UncheckedIOException if the target cannot be written
   */
  static Response copy(HttpURLConnection connection, OutputStream target) throws IOException {
    if (status(connection) != HttpURLConnection.HTTP_OK) {
      return WHOLE.read(connection);
    }
    byte[] buffer = new byte[COPY_BYTES];
    try (InputStream in = connection.getInputStream()) {
      for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
        try {
          target.write(buffer, 0, length);
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
    } catch (IOException e) {
      throw new DownloadFailed(e);
    }
    return new Response(HttpURLConnection.HTTP_OK, "");
  }

  /** The SOCKS proxy that a plain socket would use, such as an SSH tunnel. */
  private static Proxy socksProxy(HostAndPort at) {
    Proxy proxy = ProxySelector.getDefault().select(URI.create("socket://" + at)).get(0);
    return proxy.type() == Proxy.Type.SOCKS ? proxy : Proxy.NO_PROXY;
  }
}
