package io.gossip.bench.keyed;

import java.nio.file.Path;
import java.util.List;

/**
 * The command line of one member process.
 *
 * @param system {@code plain}, {@code exclusive} or {@code pekko}
 * @param seedPort the port of the first member
 * @param serves whether the member owns keys
 */
record MemberSetup(String system, int number, int port, int seedPort, boolean serves, Path store) {
  static MemberSetup parse(String[] args) {
    return new MemberSetup(
        args[0],
        Integer.parseInt(args[1]),
        Integer.parseInt(args[2]),
        Integer.parseInt(args[3]),
        Boolean.parseBoolean(args[4]),
        Path.of(args[5]));
  }

  List<String> arguments() {
    return List.of(system, "" + number, "" + port, "" + seedPort, "" + serves, store.toString());
  }

  boolean first() {
    return port == seedPort;
  }
}
