#!/usr/bin/env bash
# Installs the missing programs that tests use, for deploy/test.sh --install: Debian packages (as root),
# and pinned packages from conda-forge into target/conda. Existing services are not touched.
# New services are not started, and are disabled so that they do not start at the next boot.
# usage: src/build/install-test-tools.sh [gate | all | windows]
#   gate: what the gate needs; all, the default: what the suites on Linux need
#   windows: Wine, and a Windows JDK in target/windows
set -euo pipefail
cd "$(dirname "$0")/../.."

scope=${1:-all}
[[ $scope =~ ^(gate|all|windows)$ ]] ||
  { echo "The argument must be gate, all or windows, but is '$scope'" >&2 && exit 2; }
pinned=(nodejs=26.10.0 shellcheck=0.11.0)
[ "$scope" = gate ] ||
  pinned+=(consul=1.7.3 docker-compose=5.5.1 etcd=3.4.16 kubernetes-client=1.34.3 kubernetes-server=1.34.3)

root=${DPKG_ROOT:-} # as for dpkg: the file system that packages are installed into
policy=$root/usr/sbin/policy-rc.d
conda=$PWD/target/conda
PATH=$PATH:$root/usr/sbin:$conda/bin
platform=''
[ "$scope" != windows ] || conda=$PWD/target/windows/jdk platform=--platform=win-64 pinned=(openjdk=25.0.2)

found() { # found PROGRAM...: at least one is installed
  local program
  for program in "$@"; do command -v "$program" >/dev/null && return 0; done
  return 1
}

missing_packages() {
  if [ "$scope" = windows ]; then
    [ -x "$root/usr/lib/wine/wine64" ] || echo wine wine64
    found ip || echo iproute2
    return
  fi
  found "${CHROMIUM:-chromium-headless-shell}" || echo chromium-headless-shell fonts-dejavu-core
  found "${SERF:-serf}" || echo serf
  found script || echo bsdutils
  found ip || echo iproute2
  [ "$scope" = all ] || return 0
  found systemd-analyze || echo systemd
  found promtool || echo prometheus
  found nft || echo nftables
  found gcc || echo gcc libc6-dev
  for program in curl haproxy nginx openssl pgbouncer prometheus-alertmanager sqlite3 wget; do
    found "$program" || echo "$program"
  done
  compgen -G "$root/usr/lib/postgresql/*/bin/initdb" >/dev/null || echo postgresql
  [ -e "$root/usr/share/i18n/locales/es_ES" ] || echo locales
}

services() { # Prints the services of these packages that the machine has.
  local service file
  for service in haproxy nftables nginx pgbouncer postgresql prometheus prometheus-alertmanager serf; do
    for file in "$root"/{etc,run,lib,usr/lib,usr/local/lib}/systemd/system/$service.service \
      "$root/etc/init.d/$service"; do
      if [ -e "$file" ]; then echo "$service" && break; fi
    done
  done
}

restore_policy() { # Also repairs a run that was killed.
  if grep -qs vertx-gossip "$policy"; then rm "$policy"; fi
  if [ -e "$policy.gossip" ] || [ -L "$policy.gossip" ]; then mv "$policy.gossip" "$policy"; fi
}

clean_up() {
  restore_policy
  for service in $(services); do
    grep -qxF "$service" <<<"$existing" || systemctl disable "$service.service" ||
      echo "Cannot disable the new service $service; it may start at the next boot" >&2
  done
}

packages=$(missing_packages | xargs)
if [ -n "$packages" ]; then
  if [ "$(id -u)" != 0 ] || ! found apt-get; then
    echo "--install needs root and apt-get to install: $packages" >&2
    exit 1
  fi
  echo "Installing $packages"
  apt-get update -qq
  existing=$(services)
  restore_policy
  trap clean_up EXIT
  # Debian packages consult this program before they start or stop a service; 101 means "forbidden".
  if [ -e "$policy" ] || [ -L "$policy" ]; then mv "$policy" "$policy.gossip"; fi
  printf '#!/bin/sh\n# Temporary, written by the vertx-gossip tests.\nexit 101\n' >"$policy"
  chmod 755 "$policy"
  # shellcheck disable=SC2086 # a list of words
  DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 \
    apt-get install -y -qq --no-install-recommends $packages >/dev/null
fi

# The machine's own versions do not count: a newer linter would reject unchanged code.
for package in "${pinned[@]}"; do
  if compgen -G "$conda/conda-meta/${package/=/-}-*.json" >/dev/null; then continue; fi
  if ! found micromamba; then
    echo "--install needs micromamba to install: ${pinned[*]}" >&2
    exit 1
  fi
  echo "Installing ${pinned[*]} into $conda"
  rm -rf "$conda"
  micromamba create -y -q -p "$conda" ${platform:+"$platform"} -c conda-forge --override-channels "${pinned[@]}" >/dev/null
  break
done
