#!/usr/bin/env bash
# Runs tests with a Windows JDK under Wine, in a network namespace of their own. It uses the existing
# build, and the programs that "install-test-tools.sh windows" installs. WINDOWS_JDK names another JDK.
# usage: src/build/windows.sh [-Dtest=NAME[#METHOD],...] [-Dgroups=TAGS] [-DPROPERTY=VALUE ...]
#   NAME: the full name of a class or a package; by default, all tests are selected
#   TAGS: a tag expression of JUnit
#   --check: only prints what is missing, and fails if anything is
set -euo pipefail
cd "$(dirname "$0")/../.."
jdk=${WINDOWS_JDK:-$PWD/target/windows/jdk/Library/lib/jvm}
wine=/usr/lib/wine
launcher=target/windows/junit-platform-console-standalone.jar
isolate=(unshare -n)
[ "$(id -u)" = 0 ] || isolate+=(--map-root-user)

missing() {
  if [ ! -x $wine/wine64 ]; then
    echo 'Wine is not installed'
  elif [[ $($wine/wine64 --version) == wine-[0-9].* ]]; then
    echo 'needs Wine 10 or later, which Debian 13 has' # The JDK calls GetAnycastIpAddressTable.
  elif [ ! -f "$jdk/bin/java.exe" ]; then
    echo 'a Windows JDK is not installed'
  elif ! "${isolate[@]}" ip link set lo up 2>/dev/null; then
    echo 'needs ip and a network namespace'
  fi
}

if [ -z "${WINDOWS_LIBRARIES:-}" ]; then
  problem=$(missing)
  [ -z "$problem" ] || { echo "$problem" && exit 1; }
  [ "${1:-}" != --check ] || exit 0
  libraries=$(src/build/classpath.sh pom.xml)
  if [ ! $launcher -nt pom.xml ]; then
    version=${libraries##*junit-platform-launcher-}
    version=${version%%.jar*}
    ./mvnw -q -B dependency:copy "-Dartifact=org.junit.platform:junit-platform-console-standalone:$version" \
      -DoutputDirectory=target/windows -Dmdep.stripVersion -Dmdep.overWriteReleases
    touch $launcher
  fi
  WINDOWS_LIBRARIES=Z:${libraries//:/;Z:} exec "${isolate[@]}" src/build/windows.sh "$@"
fi

selection=() filters=() properties=()
for argument in "$@"; do
  case $argument in
    -Dtest=*)
      IFS=, read -r -a names <<<"${argument#*=}"
      for name in "${names[@]}"; do
        [[ $name != *'#'* ]] || filters+=("--include-methodname=.*#${name#*#}")
        if [[ $name =~ [.][A-Z] ]]; then selection+=(-c "${name%#*}"); else selection+=(-p "$name"); fi
      done
      ;;
    -Dgroups=*) filters+=("--include-tag=${argument#*=}") ;;
    -D*) properties+=("$argument") ;;
    *) echo "Unknown option: $argument" >&2 && exit 2 ;;
  esac
done
[ ${#selection[@]} != 0 ] || selection=(--scan-classpath target/test-classes)

export WINEPREFIX=$PWD/target/windows/wine WINEDEBUG=-all LC_ALL=C.UTF-8
export WINEDLLOVERRIDES='mscoree,mshtml,winemenubuilder.exe=' # no Mono, Gecko or menu entries
ip link set lo up
trap '$wine/wineserver -k || true' EXIT # It owns the sockets, so it must end with the namespace.
[ -d "$WINEPREFIX" ] || $wine/wine64 winecfg -v win10
# The project gets a drive of its own, because on Z: Java would find /proc, /dev/tty and /bin/sh.
ln -sfn "$PWD" "$WINEPREFIX/dosdevices/p:"
timeout 30m $wine/wine64 "$jdk/bin/java.exe" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -ea \
  -Dorg.slf4j.simpleLogger.defaultLogLevel=warn -Dorg.slf4j.simpleLogger.log.io.microraft=error \
  -Dgossip.jar=P:/target/gossip.jar "${properties[@]}" \
  -cp "P:/target/test-classes;P:/target/classes;$WINDOWS_LIBRARIES;P:/$launcher" \
  org.junit.platform.console.ConsoleLauncher execute --disable-ansi-colors --disable-banner --details=testfeed \
  --fail-if-no-tests '--include-classname=[^$]*Test' "${selection[@]}" "${filters[@]}" </dev/null 2>&1 | cat
