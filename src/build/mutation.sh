#!/usr/bin/env bash
# Runs mutation tests with PIT, and prints the surviving mutants and the score of each class. This is
# a report for finding untested rules: no score fails it. Runs on one core at low priority, and
# retests only code that has changed since the previous run.
# usage: src/build/mutation.sh [--threads N] [--part K/N] [--sample N] [--since COMMIT] [PACKAGE ...]
#   --threads N: test N mutants in parallel, which helps when tests mostly wait
#   --part K/N: test only one of N parts of the classes
#   --sample N: test only N mutants per class to estimate a large package
#   PACKAGE: for example core.state or integration.resolver. The default is every package changed since
#            COMMIT, which defaults to origin/main
set -euo pipefail
cd "$(dirname "$0")/../.."

# Replaces a subpackage with the enclosing package in mutation.txt, whose tests cover both.
enclosing() {
  local package parent
  while read -r package; do
    parent=$package
    until grep -qE "^$parent( |$)" src/build/mutation.txt || [[ $parent != *.* ]]; do parent=${parent%.*}; done
    if grep -qE "^$parent( |$)" src/build/mutation.txt; then echo "$parent"; else echo "$package"; fi
  done
}

since='' sample='' threads='' selection=1/1
while [[ "${1:-}" == --* ]]; do
  case $1 in
    --since) since=${2:?--since requires a commit} ;;
    --threads) threads=${2:?--threads requires a number} ;;
    --part) selection=${2:?--part requires K/N} ;;
    --sample) sample=${2:?--sample requires a number} ;;
    *) sed -n 's/^# usage: //p' "$0" >&2 && exit 2 ;;
  esac
  shift 2
done
part=${selection%/*} parts=${selection#*/}
if [[ ! $selection =~ ^[1-9][0-9]*/[1-9][0-9]*$ ]] || [ "$part" -gt "$parts" ]; then
  echo "Invalid --part '$selection': it must be K/N, with K from 1 to N" >&2
  exit 2
fi
if [ $# -gt 0 ]; then
  packages=("$@")
else
  since=${since:-$(git rev-parse --verify -q origin/main || git rev-parse HEAD)}
  mapfile -t packages < <({
    git diff --name-only "$since"
    git ls-files --others --exclude-standard
  } | sed -n 's|^src/main/java/io/gossip/\(.*\)/[^/]*\.java$|\1|p' | tr / . | enclosing | sort -u)
  echo "changed since $(git log -1 --format='%h %s' "$since"): ${packages[*]:-no package}"
fi

report() { # report FILE: what PIT found, from its XML with one mutant a line
  sed -n "s|.* status='\([A-Z_]*\)'.*<sourceFile>\(.*\)</sourceFile>.*<mutatedMethod>\(.*\)</mutatedMethod>.*<lineNumber>\(.*\)</lineNumber>.*<description>\(.*\)</description>.*|\1\t\2\t\4\t\3\t\5|p" "$1" |
    sed 's/&lt;/</g; s/&gt;/>/g; s/&quot;/"/g; s/&#39;/'"'"'/g; s/&amp;/\&/g' |
    sort -t "$(printf '\t')" -k2,2 -k3,3n |
    awk -F '\t' '
      { all[$2]++; total++ }
      $1 ~ /SURVIVED|NO_COVERAGE/ {
        alive[$2]++; left++
        lines = lines sprintf("  %s:%s %s: %s%s\n", $2, $3, $4, $5, $1 == "SURVIVED" ? "" : " (not covered)")
      }
      END {
        if (total == 0) { print "  no mutants"; exit }
        printf "%s", lines
        for (file in all) printf "  %3d %% of %4d  %s\n", 100 * (1 - alive[file] / all[file]), all[file], file | "sort -n"
        close("sort -n")
        printf "  %.1f %% of %d mutants killed\n", 100 * (1 - left / total), total
      }'
}

# A checksum selects the part, so that a new class does not move others between parts that have run.
classes_of_part() { # classes_of_part PACKAGE
  local class sum
  (cd target/mutation/classes && find "${1//.//}" -name '*.class' ! -name '*$*') | sed 's/\.class$//' | tr / . |
    while read -r class; do
      sum=$(cksum <<<"$class")
      if [ $((${sum%% *} % parts + 1)) -eq "$part" ]; then echo "$class,$class\$*"; fi
    done | paste -s -d , -
}

maven() { nice -n 15 ./mvnw -q -B -Pmutation "$@"; }

wrong=0
for package in ${packages[@]+"${packages[@]}"}; do
  name=io.gossip.$package
  run=$name-$part-of-$parts${sample:+-sample}
  out=target/mutation/$run
  tests=$(sed -n "s/^$package  *//p" src/build/mutation.txt)
  echo "$name"
  maven test-compile
  classes=$(classes_of_part "$name")
  rm -rf "$out"
  if maven org.pitest:pitest-maven:mutationCoverage "-Dmutation.run=$run" \
    "-Dmutation.classes=${classes:?part $selection of $name is empty}" "-Dmutation.tests=${tests:-$name.*Test}" \
    ${threads:+"-Dmutation.threads=$threads" -Dmutation.unit=40} \
    ${sample:+"-Dfeatures=+CLASSLIMIT(limit[$sample])"} >"$out.log" 2>&1; then
    report "$out/mutations.xml"
  else
    wrong=1
    grep -m 3 '^\[ERROR\]' "$out.log" || echo "  failed, see $out.log"
  fi
done
exit "$wrong"
