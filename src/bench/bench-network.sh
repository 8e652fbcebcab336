#!/usr/bin/env bash
# Compares latency, failover and rolling updates with Hazelcast and Pekko at a fixed request rate, in
# a network namespace with a round-trip time of 1 ms. Needs root, iproute2 and a C compiler.
# Use an otherwise idle machine. Results are saved in target/bench-network.
# usage: src/bench/bench-network.sh [ROUNDS [RATE [SYSTEMS]]]    default: 3 100 exclusive,pekko
#   RATE is in requests per second. SYSTEMS are those of bench-keyed.sh.
set -euo pipefail
export rounds=${1:-3} rate=${2:-100} systems=${3:-exclusive,pekko}
[[ $rounds,$rate =~ ^[1-9][0-9]*,[1-9][0-9]*$ ]] || { sed -n '2,6s/^# //p' "$0" >&2; exit 2; }
cd "$(dirname "$0")/../.."

export out=$PWD/target/bench-network
rm -rf "$out"
mkdir -p "$out"
cc -O2 -o "$out/delay" src/bench/delay.c
CLASSPATH=$(src/bench/bench-classpath.sh "$out")
# On a small machine, the optimizing compilers of new processes would occupy all cores for minutes.
export CLASSPATH JAVA_TOOL_OPTIONS=${JAVA_TOOL_OPTIONS--XX:TieredStopAtLevel=1}

add_delay() {
  ip link set lo up
  ip tuntap add delay mode tun
  ip link set delay txqueuelen 10000 up
  echo 1 | tee /proc/sys/net/ipv4/conf/delay/{accept_local,route_localnet} >/dev/null
  # Packets to 127.0.0.1 leave through the device, and are delivered when they return from it.
  ip route add 127.0.0.1 dev delay src 127.0.0.1 table 100
  ip rule add pref 1 iif lo lookup 100
  ip rule add pref 2 lookup local
  ip rule del pref 0

  # The first relay shows how much time the relaying itself takes. The second ends with this shell.
  local micros
  "$out/delay" delay 500 &
  micros=$(timeout 20 "$out/delay")
  kill $!
  wait $! || true
  "$out/delay" delay $((500 - (micros - 1000) / 2)) &
}

check_delay() {
  local micros
  micros=$(timeout 20 "$out/delay")
  echo "Round-trip time $1: $micros us"
  ((micros >= 850 && micros <= 1150)) || { echo "It must be 850 to 1150 us" >&2; return 1; }
}

measure() {
  local java=${JAVA_HOME:+$JAVA_HOME/bin/}java failed=0
  add_delay
  check_delay before
  "$java" io.gossip.cli.Main bench cluster --managers gossip,hazelcast \
    --rows put,lock,requests,kill --value-bytes 10 \
    --rate "$rate" --repeat "$rounds" --warm-up 8s --duration 5s \
    --append "$out/cluster.json" >/dev/null || failed=1
  "$java" io.gossip.cli.Main bench table "$out/cluster.json" || failed=1
  "$java" io.gossip.bench.keyed.KeyedBench --systems "$systems" --rate "$rate" --rounds "$rounds" \
    --warm-up 6 --seconds 5 --no-memory --logs "$out/keyed" || failed=1
  check_delay after
  return "$failed"
}

export -f add_delay check_delay measure
unshare -n bash -euo pipefail -c measure | tee "$out/tables.txt"
