#!/usr/bin/env bash
# The checks of deploy/lint.sh that need no compiled classes, so they can run during a build:
# the format of Java sources, ShellCheck, and lint-js.sh for the dashboard.
set -euo pipefail
cd "$(dirname "$0")/../.."
wrong=0

./mvnw -q -B spotless:check || wrong=1

if command -v "${SHELLCHECK:-shellcheck}" >/dev/null; then
  mapfile -t scripts < <(grep -rlE '^#!.*\b(ba|da)?sh\b' .ci deploy src/bench src/build src/it src/test 2>/dev/null | sort)
  echo "lint: ${#scripts[@]} shell scripts"
  "${SHELLCHECK:-shellcheck}" "${scripts[@]}" || wrong=1
else
  echo "lint: skipping shell scripts: shellcheck is not installed"
fi

if command -v npm >/dev/null; then
  src/build/lint-js.sh || wrong=1
else
  echo "lint: skipping JavaScript: npm is not installed"
fi

# Caches the class paths for the remaining checks. That of the benchmarks needs the built jar.
for pom in pom.xml src/build/lint/pom.xml src/fuzz/pom.xml; do
  src/build/classpath.sh $pom >/dev/null || wrong=1
done
exit "$wrong"
