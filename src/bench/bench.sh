#!/usr/bin/env bash
# Measures the tables of the Benchmarks page. Use an otherwise idle machine.
# usage: src/bench/bench.sh BENCHMARK [OPTION...]   run it, and save the results in target/bench/BENCHMARK
#        src/bench/bench.sh show BENCHMARK          print the saved results
#        src/bench/bench.sh publish BENCHMARK...    write them into the Benchmarks page
#        src/bench/bench.sh classpath DIRECTORY     build into DIRECTORY, and print the class path
#        src/bench/bench.sh bench SCENARIO          measure one scenario, and print the results
#        src/bench/bench.sh steps                   simulate the effect of each failure detection extension
#        src/bench/bench.sh experiment NAME         repeat the experiments of a paper in the simulator
# Benchmarks with options, which BENCHMARK --help lists:
#   members calls requests one-loop agent start data-start cluster unclustered durable web overhead network routing keyed scale
# Benchmarks that run tests, without options:
#   zones platforms partition faults silent
# If BENCH_CLASSPATH holds the output of "classpath", all commands but the tests use that build.
set -euo pipefail
root=$(realpath "$(dirname "$0")/../..")
bin=${JAVA_HOME:+$JAVA_HOME/bin/}
main=io.gossip.bench.Benchmarks

usage() {
  sed -n '2,14s/^# //p' "$0" >&2
  exit 2
}

# A changed manual does not count, because publishing a table changes it.
commit() {
  local changes
  changes=$(git status --porcelain -- pom.xml src ':!src/main/asciidoc')
  echo "$(git rev-parse --short=8 HEAD)${changes:+-dirty}"
}

# build DIRECTORY: sets classpath. It names copies, so that a later build cannot change a running benchmark.
build() {
  classpath=${BENCH_CLASSPATH:-}
  [ -z "$classpath" ] || return 0
  mkdir -p "$1"
  commit >"$1/commit"
  if [ ! -f target/gossip.jar ] ||
    [ -n "$(find pom.xml src/main -name asciidoc -prune -o -newer target/gossip.jar -print -quit)" ]; then
    ./mvnw -q -B -DskipTests -Dasciidoctor.skip package >&2
  fi
  cp target/gossip.jar "$1"
  rm -rf target/bench-build # Maven would not notice a changed test fixture
  local netty
  netty=$(sed -n 's:.*<netty.version>\(.*\)</netty.version>.*:\1:p' pom.xml | head -1)
  ./mvnw -q -B -f src/bench/pom.xml "-Dnetty.version=$netty" \
    compile org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath \
    -DexcludeScope=system "-Dmdep.outputFile=$1/libraries" >&2
  # Class data sharing accepts only jars.
  "${bin}jar" --create --file "$1/bench.jar" -C target/bench-build/classes .
  classpath=$1/gossip.jar:$1/bench.jar:$(cat "$1/libraries")
}

# The version of a Maven artifact on the class path.
artifact() { grep -oP "/$1/\K\d+(\.\d+)*" <<<"$classpath"; }

# The upstream version of the Debian package that installed a file.
packaged() {
  local owner
  owner=$(dpkg-query -S "$1" 2>/dev/null) && dpkg-query -W "${owner%%:*}" | grep -oP '\t(\d+:)?\K\d+(\.\d+)*'
}

# Prints the name and version of another product, and nothing for a variant of vertx-gossip.
product() {
  local name version path
  case $1 in
    hazelcast) name=Hazelcast version=$(artifact hazelcast) ;;
    infinispan) name=Infinispan version=$(artifact 'infinispan-core[^/]*') ;;
    scalecube) name=ScaleCube version=$(artifact scalecube-cluster) ;;
    pekko) name=Pekko version=$(artifact 'pekko-cluster-sharding[^/]*') ;;
    etcd) name=etcd version=$("${ETCD:-etcd}" --version | sed -n 's/^etcd Version: //p') ;;
    redis) name=Redis version=$(redis-server --version | grep -oP ' v=\K[\d.]+') ;;
    SIDECAR) name=HAProxy version=$(haproxy -v | grep -oP '^HAProxy version \K[\d.]+') ;;
    memberlist)
      path=$GOPATH/src/github.com/hashicorp/memberlist
      name=memberlist version=$(packaged "$path" || git -C "$path" describe --tags)
      ;;
    serf) # Some releases report the version of an earlier one, so the package comes first.
      path=$(command -v "${SERF:-serf}")
      name=Serf version=$(packaged "$path" || "$path" version | sed -n '1s/^[^0-9]*//p')
      ;;
    *) return 0 ;;
  esac
  printf ', %s %s' "$name" "${version:?cannot determine the version of $name}"
}

processor() { lscpu | sed -n 's/([A-Z]*)//g; s/^Model name: *//p' | head -1; }

# The release that the changelog begins with, or "unreleased".
release() { awk '/^## / { print $2 == "Unreleased" ? "unreleased" : "release " $2; exit }' CHANGELOG.md; }

# The first line becomes the caption of the published tables.
describe_run() {
  local system
  printf '%s' "\`bench.sh $benchmark${options[*]:+ ${options[*]}}\`: $(release), commit $measured"
  grep -oP '"system":"\K[^"]+' "$BENCH_RESULTS/samples.jsonl" | sort -u | while read -r system; do
    product "$system"
  done
  echo ", Java $("${bin}java" --version | awk 'NR == 1 { print $2 }')${JAVA_TOOL_OPTIONS:+ with \`$JAVA_TOOL_OPTIONS\`}, $(nproc) cores of $(processor)"
  [ -z "$baseline" ] || echo "Baseline: $("${bin}java" -jar "$baseline" --version)"
}

build_memberlist() (
  cd src/bench/go/memberlist && GO111MODULE=off "${GO:-go}" build -o "$BENCH_RESULTS/memberlist"
)

integration_test() {
  ./mvnw -q -B -Dasciidoctor.skip verify -Pnamespaces -Dtest=none -Dsurefire.failIfNoSpecifiedTests=false \
    -Dinvoker.skip "-Dit.test=$1" -Dfull -Dlong
}

measure() {
  local java=(src/build/namespace/bin/java)
  case $benchmark in
    zones) integration_test ZoneLossIT; return ;;
    platforms) integration_test PlatformCostsIT; return ;;
    partition) src/build/faults.sh --times 3 'partition 4|3 for 45'; return ;;
    faults) ./mvnw -q -B test -Dtest=BesideSerfTest,SmallSideTest -Dseeds=50 -DargLine=; return ;;
    silent) ./mvnw -q -B test '-Dtest=SilentHostTest#aSilentHost*+aHostThatReturns*' -Dseeds=1000 -DargLine=; return ;;
    members) [[ ${options[*]} == *--systems* && ${options[*]} != *memberlist* ]] || build_memberlist || return ;;
    network | keyed) java=(src/bench/with-delay.sh "${bin}java") ;;
  esac
  case $benchmark in
    # By default, a full collection leaves some garbage in place, which would count as used heap.
    scale) java+=(-XX:+UseSerialGC -XX:MarkSweepDeadRatio=0 -Xms4g -Xmx16g -Xmn1g) ;;
    durable) ;; # This JVM is the client of etcd, and must be as fast as the others.
    *) java+=(-XX:+UseSerialGC -XX:TieredStopAtLevel=1) ;;
  esac
  "${java[@]}" -cp "$classpath" $main "$benchmark" "${options[@]}" ${baseline:+"--baseline=$baseline"}
}

benchmark=${1:-} options=() baseline='' measured=''
case $benchmark in
  members | calls | requests | one-loop | agent | start | data-start | cluster | unclustered | durable | web | overhead | network | routing | keyed | scale | show | publish) ;;
  zones | platforms | partition | faults | silent)
    [ $# = 1 ] || usage
    measured=$(cd "$root" && commit)
    ;;
  bench | steps | experiment)
    directory=$(mktemp -d)
    trap 'rm -rf "$directory"' EXIT
    cd "$root"
    build "$directory"
    cd "$OLDPWD" # The options can name files.
    "${bin}java" --enable-native-access=ALL-UNNAMED -cp "$classpath" io.gossip.cli.BenchMain "$@"
    exit
    ;;
  classpath)
    [ $# = 2 ] || usage
    directory=$(realpath -m "$2")
    cd "$root"
    build "$directory"
    exec echo "$classpath"
    ;;
  *) usage ;;
esac
while shift && [ $# -gt 0 ]; do
  case $1 in
    --baseline) baseline=$(realpath -e "${2:?--baseline needs a jar}"); shift ;;
    --baseline=*) baseline=$(realpath -e "${1#*=}") ;;
    *) options+=("$1") ;;
  esac
done

cd "$root"
directory=$(mktemp -d)
trap 'rm -rf "$directory"' EXIT
build "$directory"
if [[ $benchmark == show || $benchmark == publish || " ${options[*]} " =~ \ (-h|--help)\  ]]; then
  "${bin}java" -cp "$classpath" $main "$benchmark" "${options[@]}"
  exit
fi

export BENCH_RESULTS=$root/target/bench/$benchmark GOPATH=${GOPATH:-/usr/share/gocode}
# A run can take half an hour, so a mistyped option must not delete the last results.
if [ -f "$BENCH_RESULTS/run.txt" ]; then
  rm -rf "$BENCH_RESULTS.previous"
  mv "$BENCH_RESULTS" "$BENCH_RESULTS.previous"
fi
rm -rf "$BENCH_RESULTS"
mkdir -p "$BENCH_RESULTS"
measured=${measured:-$(cat "$(dirname "${classpath%%:*}")/commit")}
status=0
measure >&2 || status=$?
if [ ! -f "$BENCH_RESULTS/samples.jsonl" ]; then
  echo "$benchmark measured nothing" >&2
  exit $((status ? status : 1))
fi
describe_run | tee "$directory/run.txt"
"${bin}java" -cp "$classpath" $main show "$benchmark"
# Only a run that succeeded can be published.
[ "$status" != 0 ] || mv "$directory/run.txt" "$BENCH_RESULTS"
exit "$status"
