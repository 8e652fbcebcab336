#!/usr/bin/env bash
# Fuzzes the decoders with Jazzer (src/fuzz/java), one target at a time, on one core at the lowest
# priority. Exits with 1 if a target fails. The failing input is saved as target/fuzz/crash-*;
# add it to a regression test.
# usage: src/build/fuzz.sh [INPUTS PER TARGET (700000)] [TARGET NAME FILTER]
set -euo pipefail
cd "$(dirname "$0")/../.."
inputs="${1:-700000}"
only="${2:-}"

./mvnw -q -B test-compile
classpath=classes:test-classes:$(src/build/classpath.sh pom.xml):$(src/build/classpath.sh src/fuzz/pom.xml)
rm -rf target/fuzz
mkdir -p target/fuzz
cp -r target/{classes,test-classes} target/fuzz # isolates this run from concurrent builds
cd target/fuzz
find ../../src/fuzz/java -name '*.java' -exec javac -proc:none -cp "$classpath" -d test-classes {} +
java -cp "$classpath" io.gossip.core.wire.SeedFiles corpus

# Query filters are regular expressions by design, so this detector reports even those that are
# refused. FiltersTest covers the limit on their cost.
expected=com.code_intelligence.jazzer.sanitizers.RegexInjection

failed=0
for folder in corpus/*/*"$only"*; do
  target="$(basename "$folder")"
  log="$target.log"
  if nice -n 19 java -Xmx1g -XX:ActiveProcessorCount=1 -cp "$classpath" \
    com.code_intelligence.jazzer.Jazzer \
    --target_class="$(basename "$(dirname "$folder")")" --target_method="$target" \
    --instrumentation_includes='io.gossip.**' --custom_hook_includes='io.gossip.**' \
    --disabled_hooks="$expected" \
    -max_len=4096 -timeout=60 -max_total_time=86400 -runs="$inputs" "$folder" >"$log" 2>&1; then
    echo "$target: $(grep -E '^Done' "$log")"
  else
    echo "$target: FAILED, see target/fuzz/$log"
    failed=1
  fi
done
exit "$failed"
