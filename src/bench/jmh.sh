#!/usr/bin/env bash
# Benchmarks the hot paths with 100, 10,000 and 100,000 members: encoding and decoding packets,
# applying messages, and selecting broadcasts. Writes the results, including bytes allocated per
# operation, to target/jmh/result.json.
# usage: src/bench/jmh.sh [--quick] [JMH OPTIONS, such as a benchmark name filter]
set -euo pipefail
cd "$(dirname "$0")/../.."
effort=(-f 3 -wi 5 -w 1s -i 5 -r 1s)
if [ "${1:-}" = --quick ]; then
  effort=(-f 1 -wi 3 -w 300ms -i 3 -r 300ms)
  shift
fi

rm -rf target/jmh
mkdir -p target/jmh
classpath=$(src/bench/bench.sh classpath target/jmh)
java -cp "$classpath" org.openjdk.jmh.Main "${effort[@]}" -prof gc -jvmArgs "-Xms1g -Xmx1g" \
  -rf json -rff target/jmh/result.json "$@"
