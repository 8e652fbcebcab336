#!/usr/bin/env bash
# Runs the tests and ends with a summary. The output of each stage is kept in target/test-logs.
# Stages run one at a time, so that tests on real time never compete with builds or simulations.
set -euo pipefail
cd "$(dirname "$0")/.."

all_suites=$(awk '!/^#/ && !seen[$1]++ { print $1 }' src/build/suites.txt | xargs)
usage="Usage: deploy/test.sh [--suite NAME ... | --full] [--seed N] [--install] [--no-retry]
Without options, runs the quick tests, which need only a JDK.
  --suite NAME  Run one suite. Repeat the option for several. Every change must pass the gate.
                Suites: $all_suites
  --full        Run all suites in turn.
  --seed N      Start randomized tests at this seed instead of 1.
  --install     Install the programs that the tests need (Debian, as root), and fail if one is missing.
  --no-retry    Do not give a failed integration test a second attempt."
refuse() { printf '%s\n%s\n' "$1" "$usage" >&2 && exit 2; }

suites='' full=false seed=1 install=false retries=1
while [ $# -gt 0 ]; do
  case $1 in
    --suite)
      [[ " $all_suites " == *" ${2:-} "* ]] || refuse "--suite must name a suite, but is '${2:-}'"
      suites=${suites:+$suites }$2
      shift
      ;;
    --seed)
      [[ ${2:-} =~ ^(0|[1-9][0-9]{0,8})$ ]] || refuse "--seed must be from 0 to 999999999, but is '${2:-}'"
      seed=$2
      shift
      ;;
    --full) full=true ;;
    --install) install=true ;;
    --no-retry) retries=0 ;;
    -h | --help) echo "$usage" && exit ;;
    *) refuse "Unknown option: $1" ;;
  esac
  shift
done
if $full; then
  [ -z "$suites" ] || refuse "--suite $suites cannot be combined with --full"
  suites=$all_suites
fi

PATH=${JAVA_HOME:+$JAVA_HOME/bin:}$PWD/target/conda/bin:$PATH
if $install; then
  case ${suites:-gate} in
    gate) src/build/install-test-tools.sh gate ;;
    windows) ;;
    *) src/build/install-test-tools.sh all ;;
  esac
  [[ " $suites " != *' windows '* ]] || src/build/install-test-tools.sh windows
fi

# Each test JVM of the current stage adds a file to $outcomes; see OutcomeLog.java.
outcomes=$PWD/target/test-outcomes
logs=target/test-logs
results=$logs/results.tsv # the input of test-summary.awk
rm -rf "$outcomes" "$logs"
mkdir -p "$outcomes" "$logs"
suite='' stopped=false

record() { printf '%s\t%s\t%s\n' "$@" >>"$results"; }
say() { printf '%3d:%02d  %s\n' $((SECONDS / 60)) $((SECONDS % 60)) "$1"; }

stage() { # stage NAME COMMAND...: a failure in the build or the gate ends the run
  local name=${suite:+$suite: }$1 log=$logs/${suite:+$suite-}${1// /-}.log start=$SECONDS outcome=passed file
  shift
  if $stopped; then record skipped "$name" 'an earlier stage failed' && return; fi
  say "$name"
  record stage "$log" "deploy/test.sh${suites:+ --suite ${suite:-${suites%% *}}} --seed $seed"
  "$@" </dev/null >"$log" 2>&1 || outcome=FAILED
  for file in "$outcomes"/*.tsv; do
    if [ -f "$file" ]; then cat "$file" >>"$results" && rm "$file"; fi
  done
  record "$outcome" "$name" "$((SECONDS - start)) s"
  say "$name: $outcome"
  if [ $outcome = FAILED ]; then
    printf '\nEnd of %s:\n' "$log"
    tail -n 40 "$log" | cut -c 1-400
    [ "${suite:-gate}" != gate ] || stopped=true
  fi
}

progress() { # progress SECONDS: reports at that interval for as long as this script runs
  local waited=0
  while sleep 1 && kill -0 $$ 2>/dev/null; do
    ((++waited % $1)) ||
      say "$(cat "$results" "$outcomes"/*.tsv 2>/dev/null | grep -c '^time') test classes finished"
  done
}

namespaces='-P-namespaces'
if src/build/namespace/bin/java -version >/dev/null 2>&1; then namespaces=-Pnamespaces; fi

maven() { ./mvnw -B -ntp "$@"; }

tests() { # tests PROPERTY CLASSES ARGUMENT...: the summary reuses the arguments to run one test alone
  local property=$1 classes=$2
  shift 2
  set -- "$@" "-DfirstSeed=$seed"
  record command "PATH=\$PWD/target/conda/bin:\$PATH ./mvnw$(printf ' %q' "$@")" "$property"
  maven "$@" "-Dtest.outcomes=$outcomes" "-Dfailsafe.rerunFailingTestsCount=$retries" ${classes:+"-D$property=$classes"}
}

quick_tests() { tests test '' "$@" -Pquick $namespaces; }
simulations() { tests test "$@" surefire:test@simulations; }
integration_tests() { tests it.test "$@" failsafe:integration-test failsafe:verify; }

# The integration tests start hundreds of JVMs, and this CDS archive halves the cost of each start.
archive=$PWD/target/child/classes.jsa
class_archive() {
  local jar=$PWD/target/gossip.jar java=(java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED)
  rm -rf target/child && mkdir target/child &&
    "${java[@]}" -XX:DumpLoadedClassList=target/child/classes.txt -cp "$jar:target/test-classes" \
      io.gossip.TypicalStart target/child/data &&
    "${java[@]}" -Xshare:dump -XX:SharedClassListFile=target/child/classes.txt -cp "$jar" \
      "-XX:SharedArchiveFile=$archive"
}

# The build uses one core, so the gate uses the other for the checks that need no classes.
sources_log=$logs/lint-sources.log sources_status=0
build() {
  local linter='' status=0
  if [[ " $suites " == *' gate '* ]]; then
    maven --version || return # Two wrappers must not download Maven at once.
    src/build/lint-sources.sh >"$sources_log" 2>&1 &
    linter=$!
  fi
  maven package -DskipTests -Dmaven.test.skip=false -Dspotless.check.skip || status=$?
  [ -z "$linter" ] || wait "$linter" || sources_status=$?
  return "$status"
}

lint() {
  command -v "${SHELLCHECK:-shellcheck}" >/dev/null || record skipped 'Shell lint' 'shellcheck is not installed'
  command -v npm >/dev/null || record skipped 'JavaScript lint' 'npm is not installed'
  cat "$sources_log"
  [ "$sources_status" = 0 ] && deploy/lint.sh --java
}

classes() { # classes SUFFIX PATTERN: the classes of the suite with that suffix whose source matches
  src/build/suite-files.sh "$suite" | sed -n "/$1.java$/p" |
    (cd src/test/java; xargs grep -lE "$2" /dev/null || true) | paste -s -d , -
}

area_stages() {
  local selected
  selected=$(classes Test '@(io\.gossip\.)?LongSimulation')
  [ -z "$selected" ] || stage Simulations simulations "$selected"
  # A class can inherit the tag, so JUnit selects from all classes.
  [ -z "$(classes Test '@(io\.gossip\.)?Slow|Slow\.class')" ] ||
    stage 'Slow tests' tests test "$(classes Test .)" surefire:test -Dgroups=io.gossip.Slow -Dfull $namespaces
  selected=$(classes IT .)
  [ -z "$selected" ] ||
    stage 'Integration tests' integration_tests "$selected" "-Dchild.archive=$archive" -Dfull $namespaces
}

gate_stages() {
  stage Lint lint
  stage 'Quick tests' quick_tests surefire:test
  stage Simulations simulations StackTest,LinearizabilityTest,RandomFaultsTest -Dsimulation.tier=1 -Dseeds=2
  area_stages
}

jdks_above() { # jdks_above VERSION: prints "VERSION HOME" once for each later version that is installed
  local home version
  for home in /usr/lib/jvm/*/; do
    if [ ! -x "$home/bin/java" ] || [ ! -f "$home/release" ]; then continue; fi
    version=$(sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$home/release")
    [ "${version:-0}" -le "$1" ] || echo "$version ${home%/}"
  done | sort -n -u -k1,1
}

platform_stages() {
  local version home jdks
  stage 'Vert.x session and discovery suites' tests test '' -Pvertx-suites -Dfull $namespaces \
    build-helper:add-test-source@vertx-suites resources:testResources compiler:testCompile surefire:test
  stage 'Compilation with the oldest Vert.x' maven compiler:compile@oldest-vertx -Poldest-vertx
  stage 'Quick tests on the oldest Vert.x' quick_tests surefire:test -Poldest-vertx
  stage 'Slow tests on the oldest Vert.x' tests test '' surefire:test -Poldest-vertx \
    '-Dgroups=io.gossip.Slow & oldest-vertx' -Dfull $namespaces
  stage 'Jackson 3' tests test '' surefire:test -Pjackson3 $namespaces
  version=$(java -XshowSettings:properties -version 2>&1 | sed -n 's/.*java.specification.version = //p')
  jdks=$(jdks_above "${version%%.*}")
  [ -n "$jdks" ] || record skipped 'Newer JDKs' 'needs a newer JDK in /usr/lib/jvm'
  while read -r version home; do
    [ -n "$version" ] || continue
    stage "Unit tests on Java $version" tests test \
      'io.gossip.bus.**.*Test,GossipVerticleTest,SharedStateTest,NativeTransportTest,BusyThreadsTest' surefire:test "-Djvm=$home/bin/java"
    stage "Integration tests on Java $version" integration_tests DemoIT,LauncherIT,HttpClientIT "-Djvm=$home/bin/java"
  done <<<"$jdks"
}

under_wine() { # under_wine CLASSES ARGUMENT...: like tests, with classes or packages
  local classes=$1
  shift
  set -- "$@" "-DfirstSeed=$seed"
  record command "src/build/windows.sh$(printf ' %q' "$@")" test
  src/build/windows.sh "$@" "-Dtest.outcomes=${outcomes#"$PWD"/}" ${classes:+"-Dtest=$classes"}
}

windows_stages() {
  local missing cli=io.gossip.cli storage=io.gossip.storage cluster=io.gossip.integration.cluster
  missing=$(src/build/windows.sh --check) || { record skipped 'Tests under Wine' "$missing" && return; }
  stage 'Quick tests' under_wine '' '-Dgroups=!io.gossip.Slow & !simulation'
  stage 'Slow tests' under_wine "$storage,$cli,io.gossip.shareddata.replicated.DeletedFilesTest" -Dgroups=io.gossip.Slow
  stage 'Integration tests' under_wine \
    "examples.KilledAppIT,$cli.JsonEncodingIT,$storage.KilledStoreIT,$cluster.KilledNodeIT"
}

release_stages() {
  stage 'README walkthrough' src/build/newcomer.sh
  stage 'Release build' maven package invoker:install deploy:deploy -Prelease -DskipTests -Dinvoker.skip=false
  if [ "$(git rev-parse --is-shallow-repository 2>/dev/null)" = false ]; then
    stage 'API check' src/build/api-check.sh
  else
    record skipped 'API check' 'needs a complete Git clone'
  fi
  stage Applications maven invoker:run
  stage 'README example from the release' src/build/newcomer.sh --from target/release
}

progress 60 &
reporter=$!
trap 'kill "$reporter"' EXIT

if [ -z "$suites" ]; then
  stage 'Quick tests' quick_tests test
  record skipped 'Slow tests, simulations, integration tests and linters' 'needs deploy/test.sh --suite or --full'
elif [ "$suites" != release ]; then
  stage Build build
  stage 'Class archive' class_archive
fi
# The release suite replaces the jars that the others test, so the order is always that of suites.txt.
for suite in $all_suites; do
  [[ " $suites " == *" $suite "* ]] || continue
  case $suite in
    gate) gate_stages ;;
    platforms) platform_stages ;;
    windows) windows_stages ;;
    release) release_stages ;;
    *) area_stages ;;
  esac
done
awk -v "install=$install" -v "seconds=$SECONDS" -v "seed=$seed" -f src/build/test-summary.awk "$results"
