#!/usr/bin/env bash
# Runs the checks that are too long for CI, one after the other, and prints a line for each. On two
# cores, "tests" takes hours, and every other check at most about 35 minutes. The tests and the soak
# tests need root, iproute2 and nftables. Logs are kept in target/long-checks.
# usage: src/build/long-checks.sh [--list | CHECK ...], by default all
#   CHECK: a name from --list, or its start for all of its parts: seeds-2, seeds
set -euo pipefail
cd "$(dirname "$0")/../.."
release=0ee51b15
out=target/long-checks
all=(tests seeds-{1..4} soak durable-soak fuzz)

soak() { # soak [OPTION...]: starts on nodes of the latest release, so it includes the upgrade
  local tree=$out/$release
  if [ ! -f "$tree/target/gossip.jar" ]; then
    mkdir -p "$tree"
    git archive "$release" | tar -x -C "$tree" &&
      ./mvnw -q -B -f "$tree/pom.xml" -Dmaven.test.skip -Dasciidoctor.skip package || return
  fi
  src/build/soak.sh --minutes 30 --entries 100000 --peer-store --upgrade-from "$PWD/$tree/target/gossip.jar" "$@"
}

check() {
  local part=${1##*-}
  case $1 in
    tests) ./mvnw -B -ntp verify -Pnamespaces -Dlong -Dfull ;;
    seeds-*)
      ./mvnw -B -ntp test-compile surefire:test@simulations -Dtest=StackTest -Dseeds=500 \
        "-DfirstSeed=$((500 * (part - 1) + 1))"
      ;;
    soak) soak ;;
    durable-soak) soak --durable ;;
    fuzz) src/build/fuzz.sh ;;
  esac
}

if [ "${1:-}" = --list ]; then
  printf '%s\n' "${all[@]}"
  exit
fi
[ $# -gt 0 ] || set -- "${all[@]}"
selected=()
for wanted in "$@"; do
  before=${#selected[@]}
  for name in "${all[@]}"; do
    if [[ $name- == "$wanted"-* ]]; then selected+=("$name"); fi
  done
  if [ "${#selected[@]}" -eq "$before" ]; then
    echo "Unknown check '$wanted': it must be one of ${all[*]}" >&2
    exit 2
  fi
done

mkdir -p "$out"
failed=0
for name in "${selected[@]}"; do
  start=$SECONDS outcome=passed
  check "$name" </dev/null >"$out/$name.log" 2>&1 || { outcome=FAILED && failed=1; }
  printf '%s  %3d min  %s (%s)\n' "$outcome" $(((SECONDS - start) / 60)) "$name" "$out/$name.log"
done
exit "$failed"
