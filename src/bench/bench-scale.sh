#!/usr/bin/env bash
# Simulates updates, crashes and the loss of a zone in large clusters. Samples go to stderr.
# usage: src/bench/bench-scale.sh [MEMBERS:SEEDS ...]
set -euo pipefail
cd "$(dirname "$0")/../.."
[ $# -gt 0 ] || set -- 100:3 1000:1 3000:1 10000:1

mkdir -p target
build=$(mktemp -d "$PWD/target/bench-scale-XXXXXX")
trap 'rm -rf "$build"' EXIT
classpath=$(src/bench/bench-classpath.sh "$build")

# By default, a full collection leaves some garbage in place, which would count as used heap.
java -XX:+UseSerialGC -XX:MarkSweepDeadRatio=0 -Xms4g -Xmx16g -Xmn1g -cp "$classpath" \
  io.gossip.bench.scale.ScaleBench "$@"
