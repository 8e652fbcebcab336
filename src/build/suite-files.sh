#!/usr/bin/env bash
# Prints the test classes that suites.txt assigns to a suite, as paths below src/test/java.
# usage: src/build/suite-files.sh SUITE
set -euo pipefail
cd "$(dirname "$0")"

(cd ../test/java && find . -name '*Test.java' -o -name '*IT.java') | cut -c 3- | sort | awk -v "wanted=$1" '
  NR == FNR { if (!/^#/) for (i = 2; i <= NF; i++) suite[$i] = $1; next }
  {
    name = $0
    gsub(/^io\/gossip\/|\.java$/, "", name)
    if (!gsub(/\//, ".", name)) name = "root." name
    while (!(name in suite) && sub(/\.[^.]*$/, "", name)) continue
    if ((name in suite) && suite[name] == wanted) print
  }' suites.txt -
