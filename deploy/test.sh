#!/usr/bin/env bash
# Runs the tests and ends with a summary of what was skipped or retried. Needs only a JDK.
set -euo pipefail
cd "$(dirname "$0")/.."

usage='Usage: deploy/test.sh [--full] [--install] [--no-retry]
  --full      Also run the linter, the complete Vert.x suites, the README walkthrough, the Spring Boot
              application, and selected tests on the newest Vert.x and on newer JDKs.
  --install   Install missing programs (Debian, as root), and fail if a test lacks one.
  --no-retry  Do not give a failed test a second attempt.'
full=false install=false retries=1
for option in "$@"; do
  case $option in
    --full) full=true ;;
    --install) install=true ;;
    --no-retry) retries=0 ;;
    -h | --help) echo "$usage" && exit ;;
    *) printf 'Unknown option: %s\n%s\n' "$option" "$usage" >&2 && exit 2 ;;
  esac
done

PATH=${JAVA_HOME:+$JAVA_HOME/bin:}$PWD/target/conda/bin:$PATH
if $install; then deploy/install-test-tools.sh; fi

# Lines of "outcome<TAB>name<TAB>detail". Each test JVM adds a file; see OutcomeLog.java.
outcomes=$PWD/target/test-outcomes
rm -rf "$outcomes"
mkdir -p "$outcomes"

record() { printf '%s\t%s\t%s\n' "$@" >>"$outcomes/stages.tsv"; }

stage() { # stage NAME COMMAND...: a failure is recorded, and later stages still run
  local name=$1 start=$SECONDS outcome=passed
  shift
  echo "== $name"
  "$@" </dev/null || outcome=FAILED
  record "$outcome" "$name" "$((SECONDS - start)) s"
}

full_stage() {
  if $full; then stage "$@"; else record skipped "$1" 'needs deploy/test.sh --full'; fi
}

maven() {
  ./mvnw -B -ntp "-Dtest.outcomes=$outcomes" "-Dfull=$full" \
    "-Dsurefire.rerunFailingTestsCount=$retries" "-Dfailsafe.rerunFailingTestsCount=$retries" "$@"
}

lint() {
  command -v "${SHELLCHECK:-shellcheck}" >/dev/null ||
    record skipped 'Shell lint' 'shellcheck is not installed'
  maven -q test-compile && deploy/lint.sh
}

newer_jdks() { # Prints "VERSION HOME" once for each installed version above the default.
  local home version default
  default=$(java -XshowSettings:properties -version 2>&1 | sed -n 's/.*java.specification.version = //p')
  for home in /usr/lib/jvm/*/; do
    if [ ! -x "$home/bin/java" ] || [ ! -f "$home/release" ]; then continue; fi
    version=$(sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$home/release")
    [ "${version:-0}" -le "${default%%.*}" ] || echo "$version ${home%/}"
  done | sort -n -u -k1,1
}

namespaces='-P!namespaces'
if src/build/namespace/bin/java -version >/dev/null 2>&1; then namespaces=-Pnamespaces; fi

applications='*/pom.xml' # in src/it
if ! $full; then # It downloads the entire framework.
  applications+=',!spring/pom.xml'
  record skipped 'Spring Boot application' 'needs deploy/test.sh --full'
fi

full_stage Lint lint
stage 'Unit and integration tests' maven verify "$namespaces" "-Dinvoker.test=$applications"
full_stage 'Vert.x session and discovery suites' maven test -Pvertx-suites "$namespaces"
full_stage 'README walkthrough' deploy/newcomer.sh
full_stage 'Newest Vert.x' maven compiler:compile@newest-vertx surefire:test -Pnewest-vertx "$namespaces"

jdks=$(newer_jdks)
if [ -z "$jdks" ]; then
  record skipped 'Newer JDKs' 'needs a newer JDK in /usr/lib/jvm and deploy/test.sh --full'
else
  while read -r version home; do
    full_stage "Java $version" maven surefire:test failsafe:integration-test failsafe:verify \
      "-Djvm=$home/bin/java" '-Dit.test=DemoIT,LauncherIT,HttpClientIT' \
      '-Dtest=io.gossip.bus.*Test,GossipVerticleTest,SharedStateTest,NativeTransportTest'
  done <<<"$jdks"
fi

awk -v "install=$install" -v "seconds=$SECONDS" -f deploy/test-summary.awk "$outcomes"/*.tsv
