#!/usr/bin/env bash
# Follows the README and Getting started as a new user would: runs their code blocks, unmodified, in an empty directory
# with an empty Maven repository. Prints the duration of each step and fails if a result differs from the text.
# When run as root, uses a private network namespace to avoid port conflicts.
# usage: src/build/newcomer.sh [--tests | --from DIRECTORY]
#   --tests: also runs the README's line for the quick tests
#   --from: takes the library from the Maven repository in that directory instead of building it
set -euo pipefail
here=$(cd "$(dirname "$0")/../.." && pwd)
patience=300 # timeout of each step in seconds; generous, for slow machines
max_megabytes=125 # that the build may download, without Maven itself
running=()

readme() { # readme LINE: that line of the README's commands
  grep -m 1 -A "$1" -x '```sh' "$here/README.md" | tail -n 1
}

# The first line runs in its two halves, because the build needs the network and the demo gets one of its own.
first_line=$(readme 1)
build=${first_line%% && *} demo=${first_line#* && }

block() { # block LANGUAGE NUMBER: that block of Getting started
  awk -v style="[source,$1]" -v wanted="$2" '
    $0 == style { inside = ++seen == wanted; getline; next }
    $0 == "----" { inside = 0 }
    inside' "$here/src/main/asciidoc/start.adoc"
}

line() { # line LANGUAGE NUMBER LINE
  block "$1" "$2" | sed -n "$3p"
}

timed() { # timed WHAT COMMAND...
  local what=$1 before=$SECONDS
  shift
  "$@"
  printf 'newcomer: %4d s  %s\n' $((SECONDS - before)) "$what"
}

start() { # start OUTPUT LINE: in the background; ends with this script
  bash -c "exec $2" >"$1" 2>&1 &
  running+=($!)
}

finish() {
  local pid
  for pid in ${running[@]+"${running[@]}"}; do kill "$pid" 2>/dev/null || true; done
  wait
}

await() { # await WHAT FILE COMMAND...: until it succeeds; FILE says why it did not
  local what=$1 file=$2 end=$((SECONDS + patience))
  shift 2
  until "$@"; do
    if [ "$SECONDS" -gt "$end" ]; then
      echo "newcomer: timed out after $patience s waiting for $what; program output:" >&2
      cat "$file" >&2
      return 1
    fi
    sleep 0.2
  done
}

answers() { # answers HOST PORT: an HTTP page is there
  local status
  { exec 3<>"/dev/tcp/$1/$2"; } 2>/dev/null || return 1
  printf 'GET / HTTP/1.1\r\nHost: %s:%s\r\nConnection: close\r\n\r\n' "$1" "$2" >&3
  read -r status <&3 || status=
  exec 3<&-
  [[ $status == *' 200 '* ]]
}

printed() { # printed TYPE PORT FILE: the file has an event of that type for the member on that port
  grep -qE "\"type\":\"$1\".*\"name\":\"[^\"]*-vertx-$2\"" "$3"
}

check_download_size() {
  local bytes
  bytes=$(find "$folder/repository" -type f ! -path '*/io/gossip/*' -exec cat {} + | wc -c)
  echo "newcomer: the build downloaded $(((bytes + 999999) / 1000000)) MB; the limit is $max_megabytes MB"
  [ "$bytes" -le $((max_megabytes * 1000000)) ]
}

check_no_browser_driver() {
  [ -z "$(find "$folder/repository" -name 'driver-bundle-*.jar')" ] && return
  echo "newcomer: Playwright's driver-bundle was downloaded, but only the browser tests need it" >&2
  return 1
}

see_the_demo() {
  cd "$folder/vertx-gossip"
  start demo.log "$demo"
  await 'dashboard at 127.0.0.1:8080' demo.log answers 127.0.0.1 8080
}

see_three_processes() {
  cd "$folder/app"
  local run observer member
  run=$(line sh 2 2 | sed 's/ *#.*//')
  start 7946.log "$run"
  start 7947.log "${run/7946/7947}"
  start 7948.log "${run/7946/7948}"
  for observer in 7946 7947 7948; do
    for member in 7946 7947 7948; do
      await "join of $member" "$observer.log" printed member-join "$member" "$observer.log"
    done
    await dashboard "$observer.log" answers 127.0.0.1 $((observer + 1000))
    test -s "gossip-$observer.db"
    grep -q 'INFO io.gossip' "$observer.log" # The library's log is visible.
  done
  kill -9 "${running[2]}"
  for observer in 7946 7947; do
    await 'failure of 7948' "$observer.log" printed member-failed 7948 "$observer.log"
  done
  grep member-failed 7946.log
}

alone() { # alone FUNCTION: on a network of its own if that is possible
  if [ "$(id -u)" = 0 ] && command -v ip >/dev/null && unshare -n true 2>/dev/null; then
    # shellcheck disable=SC2016 # for the inner shell
    unshare -n bash -c 'ip link set lo up && exec bash "$@"' alone "$here/src/build/newcomer.sh" "$1" "$folder"
  else
    bash "$here/src/build/newcomer.sh" "$1" "$folder"
  fi
}

release='' tests=false
if [ "$*" = --tests ]; then
  tests=true
elif [ "${1:-}" = --from ]; then
  release=$(cd "${2:?--from requires a directory}" && pwd)
elif [ $# = 2 ]; then # called by itself
  folder=$2
  trap finish EXIT
  "$1"
  exit
elif [ $# != 0 ]; then
  echo 'usage: src/build/newcomer.sh [--tests | --from DIRECTORY]' >&2
  exit 2
fi

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
export MAVEN_ARGS="-B -Dmaven.repo.local=$folder/repository"
mkdir "$folder/vertx-gossip" "$folder/bin"
tar -C "$here" --exclude=./target --exclude=./.git -c . | tar -C "$folder/vertx-gossip" -x

cd "$folder/vertx-gossip"
if [ -z "$release" ]; then
  timed "$build" bash -c "$build"
  check_download_size
  timed "$demo" alone see_the_demo
  if $tests; then timed "$(readme 2)" bash -c "$(readme 2)"; fi
  check_no_browser_driver
fi

mkdir -p "$folder/app/src/main/java"
cd "$folder/app"
repositories=${release:+<repositories><repository><id>release</id><url>file://$release</url></repository></repositories>}
block xml 1 | sed "s|</project>|$repositories&|" >pom.xml
block java 1 >src/main/java/App.java
printf '#!/bin/sh\nexec "%s/vertx-gossip/mvnw" "$@"\n' "$folder" >"$folder/bin/mvn"
chmod +x "$folder/bin/mvn"
export PATH="$folder/bin:$PATH"
timed "$(line sh 2 1)" bash -c "$(line sh 2 1)"
timed "$(line sh 2 2)" alone see_three_processes
echo "newcomer: $SECONDS s in total"
