#!/usr/bin/env bash
# Repeats tests to find intermittent failures. Runs in a separate build
# directory. Exits with 1 if any run fails; the log of a failed run is kept in target/again/RUN.log.
# usage: src/build/again.sh TIMES TESTS, such as src/build/again.sh 20 'Gossip*EventBusTest,SwimTest'
set -euo pipefail
cd "$(dirname "$0")/../.."
[ $# = 2 ] || { sed -n 's/^# usage: //p' "$0" >&2 && exit 2; }

maven() { ./mvnw -B -Pagain -Dfull "$@"; }
rm -f target/again/*.log
maven -q test-compile
failed=0
for ((run = 1; run <= $1; run++)); do
  from=$SECONDS log=target/again/$run.log
  if maven surefire:test "-Dtest=$2" >"$log" 2>&1; then
    echo "run $run: $(grep 'Tests run:' "$log" | tail -n 1 | sed 's/.*\(Tests run\)/\1/') in $((SECONDS - from)) s"
    rm "$log"
  else
    failed=$((failed + 1))
    echo "run $run: FAILED after $((SECONDS - from)) s, see $log"
    grep -E '^\[ERROR\]   ' "$log" | sort -u | head -n 5 || true
  fi
done
echo "$failed of $1 runs failed"
[ "$failed" = 0 ]
