#!/usr/bin/env bash
# Checks the format of Java sources and runs javac -Xlint -Werror and Error Prone on them, on src/main
# and src/bench/core also NullAway. This also compiles src/bench/java and src/fuzz, which the build
# leaves out. Checks shell scripts with ShellCheck and the dashboard with lint-js.sh.
# Files listed in lint-older.txt are skipped. Compiles the project if needed.
# usage: deploy/lint.sh [--java | FILE.java ...]
#   --java: runs only the compiler's checks, without src/build/lint-sources.sh
#   FILE.java: runs them only on these files, even if they are listed in lint-older.txt
set -euo pipefail
cd "$(dirname "$0")/.."
out=target/lint
mkdir -p "$out"
java_only=false
[ $# = 0 ] || java_only=true
[ "${1:-}" != --java ] || shift

[ -d target/test-classes ] || ./mvnw -q -B test-compile
libraries=$(src/build/classpath.sh pom.xml)
checkers=$(src/build/classpath.sh src/build/lint/pom.xml)
mapfile -t jvm < <(sed 's/^/-J/' .mvn/jvm.config)
jvm+=(-J-Xms512m) # The launcher of javac sets 8 MiB, which overrides a percentage.
unneeded=$(grep -v '^#' src/build/lint/unneeded-checks.txt | xargs printf -- '-Xep:%s:OFF ')

newer() { # newer FOLDER: its Java files that lint-older.txt does not name
  find "$1" -name '*.java' ! -name module-info.java ! -name package-info.java | sort |
    grep -vxFf deploy/lint-older.txt || true
}

checked() { # checked NAME OPTIONS FILE...: compiles the files only for the warnings
  local name=$1 options=$2 opened=()
  shift 2
  [ $# -gt 0 ] || return 0
  echo "lint: $# files in $name"
  for part in api code file main model parser processing tree util; do
    opened+=("-J--add-exports=jdk.compiler/com.sun.tools.javac.$part=ALL-UNNAMED")
  done
  for part in code comp; do
    opened+=("-J--add-opens=jdk.compiler/com.sun.tools.javac.$part=ALL-UNNAMED")
  done
  mkdir -p "$out/$name"
  javac "${opened[@]}" "${jvm[@]}" -d "$out/$name" \
    --release 25 -parameters -proc:none -implicit:none -Xmaxerrs 1000 -Xmaxwarns 1000 \
    -Xlint:all,-processing,-serial,-classfile,-options,-path -Werror \
    -XDcompilePolicy=simple --should-stop=ifError=FLOW -XDaddTypeAnnotationsToSymbol=true \
    "-Xplugin:ErrorProne $unneeded$options" -processorpath "$checkers" \
    -cp "target/classes:target/test-classes:$libraries" "$@"
}

tool() { # tool NAME FILE...: those of the files that are in src/NAME, with the libraries of its POM
  local name=$1 libraries=$libraries files
  shift
  mapfile -t files < <(printf '%s\n' "$@" | grep "src/$name/")
  [ ${#files[@]} -gt 0 ] || return 0
  libraries=src/$name/java:$libraries:$(src/build/classpath.sh "src/$name/pom.xml") || return
  checked "$name" -Xep:NullAway:OFF "${files[@]}"
}

nulls='-Xep:NullAway:ERROR -XepOpt:NullAway:AnnotatedPackages=io.gossip'
for filled in Mixin Option Parameters Spec ParentCommand; do # by picocli, before a command runs
  sets="${sets:+$sets,}picocli.CommandLine.$filled"
done
nulls="$nulls -XepOpt:NullAway:ExcludedFieldAnnotations=$sets"
if [ $# -gt 0 ]; then
  main=() tests=() tools=()
  for file in "$@"; do
    case $file in
      *src/main/* | *src/bench/core/*) main+=("$file") ;;
      *src/bench/* | *src/fuzz/*) tools+=("$file") ;;
      *) tests+=("$file") ;;
    esac
  done
else
  mapfile -t main < <(newer src/main/java && newer src/bench/core)
  mapfile -t tests < <(newer src/test/java)
  mapfile -t tools < <(newer src/bench/java && newer src/fuzz/java)
fi
# The benchmarks' POM depends on the runnable jar.
[ ${#tools[@]} = 0 ] || [ -f target/gossip.jar ] || ./mvnw -q -B -DskipTests package
wrong=0
# The compiler uses one core, and the tests take as long as all other sources together.
checked tests -Xep:NullAway:OFF ${tests[@]+"${tests[@]}"} >"$out/tests.log" 2>&1 &
tests_pid=$!
checked main "$nulls" ${main[@]+"${main[@]}"} || wrong=1
for name in bench fuzz; do
  tool "$name" ${tools[@]+"${tools[@]}"} || wrong=1
done
if [ $# = 0 ]; then # Nothing else in CI compiles the older benchmarks.
  grep '^src/bench/java/' deploy/lint-older.txt | xargs -r javac "${jvm[@]}" -d "$out/bench" --release 25 -proc:none \
    -cp "target/classes:target/test-classes:$(src/build/classpath.sh src/bench/pom.xml)" || wrong=1
fi
wait "$tests_pid" || wrong=1
cat "$out/tests.log"

$java_only || src/build/lint-sources.sh || wrong=1
exit "$wrong"
