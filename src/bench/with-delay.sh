#!/usr/bin/env bash
# Runs a command in a network namespace in which 127.0.0.1 has a round-trip time of 1 ms.
# Needs root, iproute2 and a C compiler.
# usage: src/bench/with-delay.sh COMMAND [ARGUMENT...]
set -euo pipefail
relay=$(mktemp)
export relay
trap 'rm -f "$relay"' EXIT
cc -O2 -o "$relay" "$(dirname "$0")/delay.c"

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
  "$relay" delay 500 &
  micros=$(timeout 20 "$relay")
  kill $!
  wait $! || true
  "$relay" delay $((500 - (micros - 1000) / 2)) &
}

check_delay() {
  local micros
  micros=$(timeout 20 "$relay")
  echo "Round-trip time $1: $micros us" >&2
  ((micros >= 850 && micros <= 1150)) || { echo "It must be 850 to 1150 us" >&2; return 1; }
}

delayed() {
  add_delay
  check_delay before
  "$@"
  check_delay after
}

export -f add_delay check_delay delayed
unshare -n bash -euo pipefail -c 'delayed "$@"' delayed "$@"
