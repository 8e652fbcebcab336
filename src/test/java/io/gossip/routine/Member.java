package io.gossip.routine;

import io.gossip.harness.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A member on one host. If it moves or is replaced, a new instance has its name. */
final class Member extends ChildProcess {
  static final int APPLICATION_PORT = 8080;
  static final int WEB_PORT = 8081;

  private final String host;
  private final String address;
  private final Path disk;
  private int linesRead;

  Member(String name, String host, String address, Path folder, Path disk) throws IOException {
    super(name, folder.resolve(name + "-on-" + host + ".log"), address + ":" + WEB_PORT);
    this.host = host;
    this.address = address;
    this.disk = Files.createDirectories(disk);
  }

  String host() {
    return host;
  }

  String address() {
    return address;
  }

  String application() {
    return address + ":" + APPLICATION_PORT;
  }

  /** The value of {@code DATA_DIR}, which the member must create. */
  Path data() {
    return disk.resolve("data");
  }

  /** Holds the owner token, which hosts do not share. */
  Path runtimeDirectory() {
    return disk;
  }

  /** The lines that were logged since the previous call. */
  List<String> newLogLines() throws IOException {
    List<String> lines = log().lines().toList();
    List<String> added = lines.subList(linesRead, lines.size());
    linesRead = lines.size();
    return added;
  }
}
