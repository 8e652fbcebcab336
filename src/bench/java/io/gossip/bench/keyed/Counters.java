package io.gossip.bench.keyed;

import java.util.concurrent.CompletionStage;

/** The benchmark's service, a counter per key, as one member of the system under test sees it. */
interface Counters {
  /** The bytes of a request without padding: the key and the increment. */
  int MIN_BYTES = 8;

  /** The value of a counter, and the number of the server that has its instance. */
  record Response(long value, int server) {
    private static final int SERVERS = 256;

    long encode() {
      return value * SERVERS + server;
    }

    static Response decode(long encoded) {
      return new Response(encoded / SERVERS, (int) (encoded % SERVERS));
    }
  }

  /** Adds to the counter of a key, with a request of the given size. */
  CompletionStage<Response> add(int key, int increment, int bytes, long timeoutMillis);

  /** Waits until keys are distributed over this many servers. */
  void awaitServers(int count) throws Exception;
}
