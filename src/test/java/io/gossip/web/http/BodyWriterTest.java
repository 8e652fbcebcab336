package io.gossip.web.http;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gossip.OnOldestVertx;
import io.gossip.Slow;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.PoolOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@OnOldestVertx
class BodyWriterTest {
  private static final int MANY = 40;

  /** More than the buffers of two sockets can hold. */
  private static final int LARGE = 32 * 1024 * 1024;

  private final Vertx vertx = Vertx.vertx();
  private final HttpClient client = vertx.createHttpClient(new PoolOptions().setHttp1MaxSize(MANY));
  private final Promise<HttpServerResponse> begun = Promise.promise();
  private final Promise<Void> gone = Promise.promise();
  private Buffer body = Buffer.buffer();
  private HttpServer server;

  @BeforeEach
  void open() throws Exception {
    server =
        vertx
            .createHttpServer()
            .requestHandler(
                request -> {
                  request.response().closeHandler(closed -> gone.tryComplete());
                  BodyWriter.send(request, body);
                  begun.tryComplete(request.response());
                })
            .listen(0, "127.0.0.1")
            .await(10, TimeUnit.SECONDS);
  }

  @AfterEach
  void close() throws Exception {
    vertx.close().await(10, TimeUnit.SECONDS);
  }

  /** The handlers of a response must be set before its first bytes arrive. */
  private <T> Future<T> asking(HttpMethod method, Function<HttpClientResponse, Future<T>> then) {
    return client
        .request(method, server.actualPort(), "127.0.0.1", "/")
        .compose(request -> request.send().compose(then));
  }

  private Future<Buffer> reading() {
    return asking(HttpMethod.GET, HttpClientResponse::body);
  }

  private HttpClientResponse waiting() throws Exception {
    return asking(HttpMethod.GET, answer -> Future.succeededFuture(answer.pause()))
        .await(10, TimeUnit.SECONDS);
  }

  private static Buffer random(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return Buffer.buffer(bytes);
  }

  @Test
  void bodiesOfEveryLengthArriveComplete() throws Exception {
    for (int length :
        new int[] {
          0, 1, BodyWriter.SIZE, BodyWriter.SIZE + 1, 2 * BodyWriter.SIZE, 5 * BodyWriter.SIZE - 1
        }) {
      body = random(length);
      assertArrayEquals(
          body.getBytes(), reading().await(10, TimeUnit.SECONDS).getBytes(), length + " bytes");
    }
  }

  @Test
  @Slow
  void concurrentReadersEachGetTheWholeBody() throws Exception {
    body = random(40 * BodyWriter.SIZE);
    List<Future<Buffer>> readers = new ArrayList<>();
    for (int i = 0; i < MANY; i++) {
      readers.add(reading());
    }
    for (Future<Buffer> each : readers) {
      assertEquals(body, each.await(20, TimeUnit.SECONDS));
    }
  }

  @Test
  @Slow
  void nothingIsWrittenAheadOfAPausedReader() throws Exception {
    body = random(LARGE);
    HttpClientResponse answer = waiting();
    HttpServerResponse sending = begun.future().await(10, TimeUnit.SECONDS);
    assertFalse(sending.ended(), "32 MB are written for one who has read none of them");
    Future<Buffer> read = answer.body();
    answer.resume();
    assertEquals(LARGE, read.await(20, TimeUnit.SECONDS).length());
  }

  @Test
  void writingStopsWhenTheClientDisconnects() throws Exception {
    body = random(LARGE);
    HttpClientResponse answer = waiting();
    answer.request().connection().close().await(10, TimeUnit.SECONDS);
    gone.future().await(10, TimeUnit.SECONDS);
    assertFalse(begun.future().await(10, TimeUnit.SECONDS).ended());
  }

  @Test
  @Slow
  void aHeadResponseHasOnlyTheLength() throws Exception {
    body = random(LARGE);
    String length =
        asking(
                HttpMethod.HEAD,
                answer ->
                    answer.body().map(none -> none + answer.getHeader(HttpHeaders.CONTENT_LENGTH)))
            .await(10, TimeUnit.SECONDS);
    assertEquals(String.valueOf(LARGE), length);
  }
}
