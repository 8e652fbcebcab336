#!/usr/bin/env bash
# Runs the checks that are too long for CI, one after the other, and prints a line for each. It takes
# several hours. The tests need root, iproute2 and nftables. Logs are kept in target/long-checks.
# usage: src/build/long-checks.sh [tests] [seeds] [soak] [durable-soak] [fuzz] [mutation], by default all
set -euo pipefail
cd "$(dirname "$0")/../.."
release=57812bf8
out=target/long-checks
all=(tests seeds soak durable-soak fuzz mutation)

soak() { # soak [OPTION...]: starts on nodes of the latest release, so it includes the upgrade
  local tree=$out/$release
  if [ ! -f "$tree/target/gossip.jar" ]; then
    mkdir -p "$tree"
    git archive "$release" | tar -x -C "$tree" &&
      ./mvnw -q -B -f "$tree/pom.xml" -Dmaven.test.skip -Dasciidoctor.skip package || return
  fi
  src/build/soak.sh --minutes 30 --entries 100000 --upgrade-from "$PWD/$tree/target/gossip.jar" "$@"
}

check() {
  local packages
  case $1 in
    tests) ./mvnw -B -ntp verify -Plong,namespaces -Dfull ;;
    seeds) ./mvnw -B -ntp test -DargLine= -Dtest=StackTest -Dseeds=2000 ;;
    soak) soak ;;
    durable-soak) soak --durable ;;
    fuzz) src/build/fuzz.sh ;;
    mutation)
      mapfile -t packages < <(awk '!/^#/ && NF { print $1 }' src/build/mutation.txt)
      src/build/mutation.sh --threads 5 "${packages[@]}"
      ;;
  esac
}

[ $# -gt 0 ] || set -- "${all[@]}"
for name in "$@"; do
  if [[ " ${all[*]} " != *" $name "* ]]; then
    echo "Unknown check '$name': it must be one of ${all[*]}" >&2
    exit 2
  fi
done

mkdir -p "$out"
failed=0
for name in "$@"; do
  start=$SECONDS outcome=passed
  check "$name" </dev/null >"$out/$name.log" 2>&1 || { outcome=FAILED && failed=1; }
  printf '%s  %3d min  %s (%s)\n' "$outcome" $(((SECONDS - start) / 60)) "$name" "$out/$name.log"
done
exit "$failed"
