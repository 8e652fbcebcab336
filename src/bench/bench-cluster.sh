#!/usr/bin/env bash
# Compares the cluster manager with Hazelcast, Infinispan and etcd, in a network namespace that has
# only a loopback interface. Needs etcd on the PATH. A round takes about 17 minutes.
# usage: src/bench/bench-cluster.sh [ROUNDS [DIRECTORY]]    default: 3 target/bench-cluster
#   Each run is added to the files in DIRECTORY when it ends. With 0 rounds, they are only printed.
set -euo pipefail
rounds=${1:-3}
results=$(realpath -m "${2:-$(dirname "$0")/../../target/bench-cluster}")
cd "$(dirname "$0")/../.."

mkdir -p target "$results"
build=$(mktemp -d "$PWD/target/bench-cluster-XXXXXX")
trap 'rm -rf "$build"' EXIT
classpath=$(src/bench/bench-classpath.sh "$build")
failed=0

# The temporary directory may be in memory, where a flush would cost nothing.
java=(src/build/namespace/bin/java -Djava.io.tmpdir="$build" -cp "$classpath")

# measure FILE MANAGERS OPTION...
measure() {
  "${java[@]}" io.gossip.cli.Main bench cluster --repeat 1 --duration 3s \
    --append "$results/$1.json" --managers "${@:2}" >/dev/null || failed=1
}

# Prints the arguments with commas, starting with a different one in each round.
in_turn() {
  local first=$(((round - 1) % $#)) IFS=,
  local order=("${@:first+1}" "${@:1:first}")
  echo "${order[*]}"
}

for ((round = 1; round <= rounds; round++)); do
  echo "Round $round of $rounds, after $SECONDS s" >&2
  measure managers "$(in_turn gossip hazelcast infinispan)" \
    --rows bus,put,get,lock,throughput,clients --warm-up 200s
  measure kill "$(in_turn gossip hazelcast infinispan)" --rows kill
  measure managers "$(in_turn gossip-durable etcd)" --rows put,get,lock,throughput \
    --warm-up 200s
  "${java[@]}" -Dorg.slf4j.simpleLogger.defaultLogLevel=warn \
    -Dorg.slf4j.simpleLogger.log.io.microraft=error io.gossip.bench.OverheadBench \
    "$results/overhead.json" || failed=1
done

# One block per file and field, with a line per manager.
java -cp "$classpath" io.gossip.cli.Main bench table "$results"/*.json | {
  IFS= read -r header
  echo "$header"
  sed -E 's/^([^ ]+ +)([^ .]+)\.([^ ]+)/\1\3 \2/' | sort -s -k1,2
}
exit "$failed"
