package examples;

import static java.net.http.HttpResponse.BodyHandlers.discarding;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** A user of {@link Chat}, whose password is {@code secret}. */
final class ChatClient {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final HttpClient HTTP =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();

  private final String name;
  private String cookie = "none=";

  ChatClient(String name) {
    this.name = name;
  }

  int login(int port) throws IOException, InterruptedException {
    String basic = Base64.getEncoder().encodeToString((name + ":secret").getBytes(UTF_8));
    return send(post(port, "/login", "").header("Authorization", "Basic " + basic));
  }

  int say(int port, String text) throws IOException, InterruptedException {
    return send(post(port, "/messages", text));
  }

  int logout(int port) throws IOException, InterruptedException {
    return send(post(port, "/logout", ""));
  }

  WebSocket listen(int port, Consumer<String> messages) {
    WebSocket.Listener listener =
        new WebSocket.Listener() {
          private final StringBuilder text = new StringBuilder();

          @Override
          public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
            text.append(part);
            if (last) {
              messages.accept(text.toString());
              text.setLength(0);
            }
            socket.request(1);
            return null;
          }
        };
    return HTTP.newWebSocketBuilder()
        .connectTimeout(TIMEOUT)
        .header("Cookie", cookie)
        .buildAsync(URI.create("ws://127.0.0.1:" + port + "/socket"), listener)
        .join();
  }

  private HttpRequest.Builder post(int port, String path, String body) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
        .timeout(TIMEOUT)
        .header("Cookie", cookie)
        .POST(BodyPublishers.ofString(body));
  }

  private int send(HttpRequest.Builder request) throws IOException, InterruptedException {
    HttpResponse<Void> response = HTTP.send(request.build(), discarding());
    response.headers().firstValue("Set-Cookie").ifPresent(set -> cookie = set.split(";", 2)[0]);
    return response.statusCode();
  }
}
