package io.gossip.bench.keyed;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The workloads, which are the same for all systems. Each returns its figures by row. */
final class Load {
  private static final int KEYS = 1_000;
  private static final int IN_FLIGHT = 256;
  private static final long TIMEOUT_MILLIS = 10_000;
  private static final long PATIENT_MILLIS = 60_000;
  private static final long RETRY_TIMEOUT_MILLIS = 250;
  private static final Executor AFTER_PAUSE = CompletableFuture.delayedExecutor(10, MILLISECONDS);

  private Load() {}

  /** Returns the server of each of the first keys. */
  static Map<Integer, Integer> owners(Counters counters, int keys) {
    Map<Integer, Integer> owners = new TreeMap<>();
    List<Counters.Response> responses = read(counters, keys);
    for (int key = 0; key < keys; key++) {
      owners.put(key, responses.get(key).server());
    }
    return owners;
  }

  private static List<Counters.Response> read(Counters counters, int keys) {
    List<CompletableFuture<Counters.Response>> responses = new ArrayList<>();
    for (int key = 0; key < keys; key++) {
      responses.add(counters.add(key, 0, Counters.MIN_BYTES, PATIENT_MILLIS).toCompletableFuture());
    }
    return responses.stream().map(CompletableFuture::join).toList();
  }

  /** Keeps a fixed number of small requests in flight, and counts their outcomes. */
  static Map<Row, Double> throughput(Counters counters, long warmUpMillis, long millis)
      throws InterruptedException {
    read(counters, KEYS);
    AtomicLong succeeded = new AtomicLong();
    AtomicInteger failed = new AtomicInteger();
    AtomicBoolean running = new AtomicBoolean(true);
    CountDownLatch ended = new CountDownLatch(IN_FLIGHT);
    for (int sender = 0; sender < IN_FLIGHT; sender++) {
      sendInTurn(counters, sender * KEYS / IN_FLIGHT, succeeded, failed, running, ended);
    }
    Thread.sleep(warmUpMillis);
    long before = succeeded.get();
    long start = System.nanoTime();
    Thread.sleep(millis);
    double rate = (succeeded.get() - before) * 1_000 / millisSince(start);
    running.set(false);
    ended.await();
    return Map.of(Row.THROUGHPUT, rate, Row.THROUGHPUT_FAILED, failed.doubleValue());
  }

  private static void sendInTurn(
      Counters counters,
      int key,
      AtomicLong succeeded,
      AtomicInteger failed,
      AtomicBoolean on,
      CountDownLatch ended) {
    counters
        .add(key, 1, Counters.MIN_BYTES, TIMEOUT_MILLIS)
        .whenComplete(
            (response, failure) -> {
              if (failure == null) {
                succeeded.incrementAndGet();
              }
              count(failure, failed);
              if (on.get()) {
                sendInTurn(counters, (key + 1) % KEYS, succeeded, failed, on, ended);
              } else {
                ended.countDown();
              }
            });
  }

  /** Sends 10,000 requests of 2 kB without waiting for any response. */
  static Map<Row, Double> burst(Counters counters) throws InterruptedException {
    int requests = 10_000;
    AtomicInteger failed = new AtomicInteger();
    CountDownLatch ended = new CountDownLatch(requests);
    for (int i = 0; i < requests; i++) {
      counters
          .add(i % KEYS, 1, 2_048, TIMEOUT_MILLIS)
          .whenComplete(
              (response, failure) -> {
                count(failure, failed);
                ended.countDown();
              });
    }
    ended.await();
    return Map.of(Row.BURST_FAILED, failed.doubleValue());
  }

  /** Times each request from when it was due. The measurement fails if a request does. */
  static Map<Row, Double> latency(Counters counters, int rate, long millis) {
    List<CompletableFuture<Long>> responses = new ArrayList<>();
    long start = System.nanoTime();
    for (int sent = 0; sent < millis * rate / 1_000; sent++) {
      long due = awaitDue(start, sent, rate);
      responses.add(
          counters
              .add(sent % KEYS, 1, Counters.MIN_BYTES, TIMEOUT_MILLIS)
              .thenApply(response -> System.nanoTime() - due)
              .toCompletableFuture());
    }
    long[] nanos = responses.stream().mapToLong(CompletableFuture::join).sorted().toArray();
    return Map.of(
        Row.LATENCY_MEAN, Arrays.stream(nanos).average().orElseThrow() / 1e3,
        Row.LATENCY_MEDIAN, nanos[nanos.length / 2] / 1e3,
        Row.LATENCY_P99, nanos[(int) (nanos.length * 0.99)] / 1e3);
  }

  /** Waits until a request is due, and returns that time. */
  private static long awaitDue(long startNanos, int request, int rate) {
    long due = startNanos + request * 1_000_000_000L / rate;
    while (due - System.nanoTime() > 0) {
      LockSupport.parkNanos(due - System.nanoTime());
    }
    return due;
  }

  /** Sends increments at a fixed rate, and then compares the counters with the responses. */
  static Map<Row, Double> steady(
      Counters counters, int rate, Runnable started, BooleanSupplier running) {
    AtomicLongArray expected =
        new AtomicLongArray(
            read(counters, KEYS).stream().mapToLong(Counters.Response::value).toArray());
    AtomicInteger failed = new AtomicInteger();
    AtomicLong slowestNanos = new AtomicLong();
    Semaphore ended = new Semaphore(0);
    started.run();
    long start = System.nanoTime();
    int sent = 0;
    for (; running.getAsBoolean(); sent++) {
      int key = sent % KEYS;
      long due = awaitDue(start, sent, rate);
      counters
          .add(key, 1, Counters.MIN_BYTES, TIMEOUT_MILLIS)
          .whenComplete(
              (response, failure) -> {
                count(failure, failed);
                if (failure == null) {
                  expected.incrementAndGet(key);
                  slowestNanos.accumulateAndGet(System.nanoTime() - due, Math::max);
                }
                ended.release();
              });
    }
    ended.acquireUninterruptibly(sent);
    List<Counters.Response> actual = read(counters, KEYS);
    double lost = 0;
    for (int key = 0; key < KEYS; key++) {
      lost += Math.max(0, expected.get(key) - actual.get(key).value());
    }
    return Map.of(
        Row.UPDATE_SENT,
        (double) sent,
        Row.UPDATE_FAILED,
        failed.doubleValue(),
        Row.UPDATE_LOST,
        lost,
        Row.UPDATE_SLOWEST,
        slowestNanos.get() / 1e6);
  }

  /** Kills a server, and repeats a request for each of its keys until all have succeeded. */
  static Map<Row, Double> kill(Counters counters, int server, long pid)
      throws InterruptedException {
    List<Integer> keys =
        owners(counters, 100).entrySet().stream()
            .filter(owner -> owner.getValue() == server)
            .map(Map.Entry::getKey)
            .toList();
    if (keys.isEmpty()) {
      throw new IllegalStateException("server " + server + " owns none of the keys");
    }
    CountDownLatch served = new CountDownLatch(keys.size());
    long start = System.nanoTime();
    ProcessHandle.of(pid).orElseThrow().destroyForcibly();
    keys.forEach(key -> retryUntilMoved(counters, key, server, served));
    served.await();
    return Map.of(Row.KILL, millisSince(start));
  }

  private static void retryUntilMoved(Counters counters, int key, int from, CountDownLatch served) {
    counters
        .add(key, 0, Counters.MIN_BYTES, RETRY_TIMEOUT_MILLIS)
        .whenComplete(
            (response, failure) -> {
              if (failure == null && response.server() != from) {
                served.countDown();
              } else {
                AFTER_PAUSE.execute(() -> retryUntilMoved(counters, key, from, served));
              }
            });
  }

  /** Activates keys on this member, and divides the growth of the live heap by their number. */
  static Map<Row, Double> memory(Counters counters, Consumer<Map<Row, Double>> early)
      throws InterruptedException {
    activate(counters, 0, KEYS);
    long base = liveHeap();
    activate(counters, KEYS, KEYS + 100_000);
    early.accept(Map.of(Row.MEMORY_100K, (liveHeap() - base) / 100_000.0));
    activate(counters, KEYS + 100_000, KEYS + 1_000_000);
    return Map.of(Row.MEMORY_1M, (liveHeap() - base) / 1_000_000.0);
  }

  private static void activate(Counters counters, int from, int to) throws InterruptedException {
    Semaphore window = new Semaphore(KEYS);
    AtomicInteger failed = new AtomicInteger();
    for (int key = from; key < to; key++) {
      window.acquire();
      counters
          .add(key, 1, Counters.MIN_BYTES, PATIENT_MILLIS)
          .whenComplete(
              (response, failure) -> {
                count(failure, failed);
                window.release();
              });
    }
    window.acquire(KEYS);
    if (failed.get() > 0) {
      throw new IllegalStateException(failed + " keys could not be activated");
    }
  }

  private static long liveHeap() throws InterruptedException {
    Thread.sleep(500); // for the cancelled timers of the last requests
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }

  /** Counts a failure, and writes the first ones to the member's log. */
  private static void count(Throwable failure, AtomicInteger failed) {
    if (failure != null && failed.incrementAndGet() <= 5) {
      System.err.println("request failed: " + failure);
    }
  }

  private static double millisSince(long startNanos) {
    return (System.nanoTime() - startNanos) / 1e6;
  }
}
