package io.gossip.routine;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A singleton that notices if it runs twice. All hosts have the same working directory, in which it
 * locks a file. The kernel releases the lock of a killed member.
 */
final class ExclusiveJob extends VerticleBase {
  /** Has a line for each start during which the job was still running. */
  static final String OVERLAPS = "job-overlaps.txt";

  private static final AtomicInteger RUNNING = new AtomicInteger();

  private FileChannel file;

  static boolean runsHere() {
    return RUNNING.get() > 0;
  }

  @Override
  public Future<?> start() throws IOException {
    file = FileChannel.open(Path.of("job.lock"), CREATE, WRITE);
    if (RUNNING.incrementAndGet() > 1 || file.tryLock() == null) {
      String line =
          "%s started the job at %s while it was still running\n"
              .formatted(System.getenv("NODE_NAME"), LocalTime.now(ZoneId.systemDefault()));
      Files.writeString(Path.of(OVERLAPS), line, CREATE, APPEND);
    }
    return Future.succeededFuture();
  }

  @Override
  public Future<?> stop() throws IOException {
    file.close();
    RUNNING.decrementAndGet();
    return Future.succeededFuture();
  }
}
