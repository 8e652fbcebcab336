package io.gossip.bench.keyed;

/** The rows of the result table. */
enum Row {
  LATENCY_MEAN("Request at the fixed rate: mean, us"),
  LATENCY_MEDIAN("Request at the fixed rate: median, us"),
  LATENCY_P99("Request at the fixed rate: 99th percentile, us"),
  BURST_FAILED("Burst of 10,000 requests of 2 kB: failed"),
  UPDATE_SENT("Rolling update: requests sent"),
  UPDATE_FAILED("Rolling update: failed"),
  UPDATE_LOST("Rolling update: acknowledged updates lost"),
  UPDATE_SLOWEST("Rolling update: slowest response, ms"),
  KILL("Keys of a killed process served again after, ms"),
  THROUGHPUT("Requests per second to remote keys"),
  THROUGHPUT_FAILED("Requests that failed at that rate"),
  MEMORY_100K("Bytes per key at 100,000 active keys"),
  MEMORY_1M("Bytes per key at 1,000,000 active keys");

  final String title;

  Row(String title) {
    this.title = title;
  }
}
