#!/usr/bin/env bash
# Injects faults between seven hosts (network namespaces) that each run an agent and, in a separate cluster,
# a Serf agent, and compares the results. The faults are kills, partitions, packet loss, blocked protocols,
# rejecting firewalls, pauses, repeated hangs and pod churn. Requires root, iproute2, nftables and serf.
# usage: src/build/faults.sh [--busy LOOPS] [--times N] [PART OF A FAULT'S NAME...]
#        src/build/faults.sh --times 3 'partition 4|3 for 45'     compare one fault
#        src/build/faults.sh --minutes N [--seed N]     inject random faults for N minutes
set -euo pipefail
cd "$(dirname "$0")/../.."

busy=0 times=1 minutes='' seed=()
while [ $# -gt 0 ]; do
  case $1 in
    --busy) busy=$2; shift 2 ;;
    --times) times=$2; shift 2 ;;
    --minutes) minutes=$2; shift 2 ;;
    --seed) seed=("$2"); shift 2 ;;
    -*) sed -n '2,7s/^# //p' "$0" >&2; exit 2 ;;
    *) break ;;
  esac
done

./mvnw -q -B package -DskipTests -Dmaven.test.skip=false -Dasciidoctor.skip dependency:build-classpath \
  -Dmdep.outputFile=target/faults.classpath -Dmdep.includeScope=test
rm -rf target/faults
mkdir -p target/faults
cp -r target/{classes,test-classes,gossip.jar} target/faults # a build meanwhile must not disturb it
run=(src/build/namespace/bin/java "-Dgossip.jar=$PWD/target/faults/gossip.jar"
  -cp "target/faults/test-classes:target/faults/classes:$(cat target/faults.classpath)")
if [ -n "$minutes" ]; then
  "${run[@]}" io.gossip.faults.ConstantFaults "$minutes" "${seed[@]}"
else
  "${run[@]}" io.gossip.faults.FaultTable "$busy" "$times" "$@"
fi
