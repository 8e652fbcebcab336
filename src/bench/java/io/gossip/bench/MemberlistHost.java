package io.gossip.bench;

import io.gossip.member.Bytes;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Runs all memberlist members of a cluster in one Go process, and drives it through pipes. */
final class MemberlistHost implements PeerHost {
  private final Sightings sightings;
  private final ChildProcess process;
  private final AtomicLong lastId = new AtomicLong();
  private final Map<String, Promise<String>> pending = new ConcurrentHashMap<>();

  MemberlistHost(Path program, Sightings sightings) {
    this.sightings = sightings;
    try {
      process =
          new ChildProcess(
              new ProcessBuilder(program.toString()).redirectError(ProcessBuilder.Redirect.INHERIT),
              ChildProcess.NO_ANSWERS,
              this::read);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  long pid() {
    return process.pid();
  }

  /** The bytes of the Go heap that survive a collection. */
  Future<Long> liveHeap() {
    return request("heap").map(Long::parseLong);
  }

  @Override
  public Future<BenchPeer> start(String name, String address, String seed) {
    if (!address.equals(ANYWHERE)) {
      return Future.failedFuture("address must be " + ANYWHERE + ", was " + address);
    }
    return request("start " + name + " " + seed).map(bound -> new Member(name, bound, this));
  }

  @Override
  public void close() {
    process.close();
  }

  private Future<String> request(String text) {
    String id = Long.toString(lastId.incrementAndGet());
    Promise<String> answer = Promise.promise();
    pending.put(id, answer);
    try {
      process.send(id + " " + text);
    } catch (IOException e) {
      pending.remove(id).fail(e);
    }
    return answer.future();
  }

  private void read(String line) {
    String[] words = line.split(" ", 3);
    switch (words[0]) {
      case "done" -> pending.remove(words[1]).complete(words[2]);
      case "failed" -> pending.remove(words[1]).fail(words[2]);
      default -> seen(words[0], words[2].split(" ", -1));
    }
  }

  private void seen(String peer, String[] what) {
    switch (what[0]) {
      case "listed" -> sightings.listed(peer, Integer.parseInt(what[1]));
      case "died" -> sightings.died(peer, what[1]);
      case "updated" -> sightings.updated(peer, what[1], Long.parseLong(what[2]));
      case "delivered" -> sightings.delivered(peer, Bytes.wrap(HexFormat.of().parseHex(what[1])));
      default -> throw new IllegalStateException("unknown report from memberlist: " + what[0]);
    }
  }

  record Member(String name, String address, MemberlistHost host) implements BenchPeer {
    @Override
    public Future<Void> update(long version) {
      String text = String.format(Locale.ROOT, "%0" + METADATA_BYTES + "d", version);
      return host.request("update " + name + " " + text).mapEmpty();
    }

    @Override
    public Future<Void> broadcast(Bytes payload) {
      String hex = HexFormat.of().formatHex(payload.toArray());
      return host.request("broadcast " + name + " " + hex).mapEmpty();
    }

    @Override
    public Future<Void> kill() {
      return Future.failedFuture("only a memberlist member in its own process can be killed");
    }

    @Override
    public Future<Traffic> sent() {
      return host.request("sent " + name)
          .map(text -> Arrays.stream(text.split(" ")).mapToLong(Long::parseLong).toArray())
          .map(counts -> new Traffic(counts[0], counts[1], counts[2], 0));
    }
  }
}
