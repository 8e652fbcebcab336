#!/usr/bin/env bash
# Runs every test. Needs a JDK, Chromium (dashboard tests), Serf and Alertmanager (tests against real
# agents), the programs of missing() below and, as root, iproute2 and nftables (hosts of their own).
# What is missing is installed from Debian's packages when this is root on a Debian system. What Debian
# has not, Kubernetes' control plane and Compose, comes from conda-forge if micromamba is there.
# CHROMIUM and SERF may name the programs instead. A newer JDK beside the usual one is tried as well.
set -euo pipefail
cd "$(dirname "$0")/.."

found() { # found VARIABLE PROGRAM...: the variable names an executable, or one is on the PATH
  local named="${!1:-}"
  shift
  if [ -n "$named" ]; then
    [ -x "$named" ]
  else
    local program
    for program in "$@"; do command -v "$program" >/dev/null && return 0; done
    return 1
  fi
}

missing() {
  found CHROMIUM chromium chromium-browser google-chrome || echo chromium fonts-dejavu-core
  found SERF serf || echo serf
  found SHELLCHECK shellcheck || echo shellcheck
  found ANALYZE systemd-analyze || echo systemd
  found SCRIPT script || echo bsdutils
  found CURL curl || echo curl
  found SQLITE sqlite3 || echo sqlite3
  compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null || echo postgresql
  found ALERTMANAGER prometheus-alertmanager || echo prometheus-alertmanager
  found PROMTOOL promtool || echo prometheus
  found WGET wget || echo wget
  found NGINX nginx || echo nginx
  [ "$(id -u)" != 0 ] || found IP ip || echo iproute2
  [ "$(id -u)" != 0 ] || found NFT nft || echo nftables
}

packages=$(missing | xargs)
if [ -n "$packages" ]; then
  # shellcheck disable=SC2086 # a list of words on purpose
  if [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null; then
    echo "installing $packages" >&2
    apt-get update -qq
    # Their programs are wanted, not their services.
    mkdir -p /etc/systemd/system
    for service in prometheus prometheus-alertmanager nginx; do
      [ -e "/etc/systemd/system/$service.service" ] ||
        ln -s /dev/null "/etc/systemd/system/$service.service"
    done
    DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends $packages >/dev/null
  else
    echo "missing programs; as root: apt-get install -y --no-install-recommends $packages" >&2
    exit 1
  fi
fi

conda=$PWD/target/conda
PATH=$conda/bin:$PATH
if ! command -v kube-apiserver >/dev/null && command -v micromamba >/dev/null; then
  echo "installing kubernetes etcd docker-compose" >&2
  micromamba create -y -q -p "$conda" -c conda-forge --override-channels \
    kubernetes-server kubernetes-client etcd docker-compose >/dev/null || {
    rm -rf "$conda"
    echo "not installed: the tests of deploy/kubernetes and deploy/compose.yaml skip themselves" >&2
  }
fi

./mvnw -q -B test-compile
deploy/lint.sh
# Real sockets, processes and browsers on a busy build server: a test that fails gets one more try.
# Whoever needed it is named below, and more than a few of them fail the run.
again=(-Dsurefire.rerunFailingTestsCount=1 -Dfailsafe.rerunFailingTestsCount=1)
namespaces='-P!namespaces'
if unshare -n ip link set lo up 2>/dev/null; then namespaces=-Pnamespaces; fi
./mvnw -B verify "$namespaces" "${again[@]}"
awk '
  /<testcase / { match($0, / name="[^"]*"/); test = substr($0, RSTART + 7, RLENGTH - 8)
                 match($0, /classname="[^"]*"/); test = substr($0, RSTART + 11, RLENGTH - 12) "." test }
  /<flaky(Failure|Error)/ { unsteady++; print "passed only at the second try, to be mended: " test }
  END { exit unsteady > 3 }' target/surefire-reports/TEST-*.xml target/failsafe-reports/TEST-*.xml
deploy/newcomer.sh

# A test that skips itself says why: what is missing on this machine, not what nobody installed.
awk '
  /<testcase / { match($0, /classname="[^"]*"/); test = substr($0, RSTART + 11, RLENGTH - 12) }
  /<skipped/ {
    if (match($0, /message="[^"]+"/)) reason = substr($0, RSTART + 9, RLENGTH - 10)
    else reason = sub(/.*Exception: (Assumption failed: )?/, "") && $0 != "" ? $0 : "no reason"
    wrong += bad = reason ~ /^no reason$|assumption is not (true|false)|not installed|is @Disabled/
    print "skipped" (bad ? " WITHOUT NEED" : "") ": " test ": " reason
  }
  END { exit wrong > 0 }' target/surefire-reports/TEST-*.xml target/failsafe-reports/TEST-*.xml

echo "once more with the newest Vert.x"
./mvnw -B surefire:test -Pnewest-vertx "$namespaces" "${again[@]}" -Dtest="$(printf %s, \
  'io.gossip.bus.*Test' GossipVerticleTest NativeTransportTest DnsSeedsTest StorageLifeTest WebVerticleTest \
  MethodsTest PiecesTest GossipResolverTest GossipConfigTest NeedsTest ClusteringTest)GossipClusterManagerTest"

# The compiled tests and the jar once more on each newer Java that is installed: a selection, short.
newer() { # newer: the homes of Java here that are newer than the one above, one for each version
  local home version usual
  usual=$(java -XshowSettings:properties -version 2>&1 | sed -n 's/.*java.specification.version = //p')
  for home in /usr/lib/jvm/*/; do
    if [ ! -x "$home/bin/java" ] || [ ! -f "$home/release" ]; then continue; fi
    version=$(sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$home/release")
    [ "${version:-0}" -le "${usual%%.*}" ] || echo "$version ${home%/}"
  done | sort -n -u -k1,1
}

tried=
while read -r version home; do
  tried="$tried $version"
  echo "once more with Java $version, $home"
  ./mvnw -B surefire:test failsafe:integration-test failsafe:verify "-Djvm=$home/bin/java" "${again[@]}" \
    '-Dtest=io.gossip.bus.*Test,GossipVerticleTest,SharedStateTest,NativeTransportTest' \
    '-Dit.test=DemoIT,StartedAnewIT' </dev/null
done < <(newer)
echo "newer versions of Java that were tried:${tried:- none is installed}"
