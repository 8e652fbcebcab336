package io.gossip.routine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Sends each request once, on a connection of its own. The JDK's clients repeat a request after a
 * reset, which would hide a failure, and reuse connections, which would reach one verticle
 * instance.
 */
final class Http {
  private static final int CONNECT_MILLIS = 2_000;

  /** Longer than the event bus waits for a reply. */
  private static final int RESPONSE_MILLIS = 40_000;

  private static final Pattern RESPONSE =
      Pattern.compile("(?s)HTTP/1\\.[01] (\\d{3})(.*?)\\r\\n\\r\\n(.*)");

  record Response(int status, String headers, String body) {}

  private Http() {}

  /** Returns the body of a successful response. */
  static String get(String server, String path) throws IOException {
    return bodyOf(send("GET", server, path, "", ""), server + path);
  }

  static String bodyOf(Response response, String request) throws IOException {
    if (response.status() != 200) {
      throw new IOException(request + ": " + response.status() + " " + response.body());
    }
    return response.body();
  }

  /** Each of the headers ends with CRLF. HTTP/1.0 rules out a chunked response. */
  static Response send(String method, String server, String path, String headers, String body)
      throws IOException {
    URI uri = URI.create("http://" + server);
    String request =
        "%s %s HTTP/1.0\r\nHost: %s\r\n%sContent-Length: %d\r\n\r\n%s"
            .formatted(method, path, server, headers, body.getBytes(UTF_8).length, body);
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(uri.getHost(), uri.getPort()), CONNECT_MILLIS);
      socket.setSoTimeout(RESPONSE_MILLIS);
      socket.getOutputStream().write(request.getBytes(UTF_8));
      Matcher response =
          RESPONSE.matcher(new String(socket.getInputStream().readAllBytes(), UTF_8));
      if (!response.matches()) {
        throw new IOException(server + path + " sent no response");
      }
      return new Response(
          Integer.parseInt(response.group(1)), response.group(2), response.group(3));
    }
  }
}
