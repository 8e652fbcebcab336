#!/usr/bin/env bash
# Measures the CPU time that the three verticles add to a start, in a network namespace of its own.
# It takes about a minute. For the options, run: src/bench/bench-start.sh --help
set -euo pipefail
cd "$(dirname "$0")/../.."

out=$PWD/target/bench-start
rm -rf "$out"
mkdir -p "$out"
classpath=$(src/bench/bench-classpath.sh "$out")

src/build/namespace/bin/java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "$classpath" \
  io.gossip.bench.start.StartBench --out "$out" "$@"
