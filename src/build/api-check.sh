#!/usr/bin/env bash
# Fails if code that was compiled against an earlier release would not link with this build. Compiles
# that release from the Git history and compares the exported packages with japicmp.
# usage: src/build/api-check.sh [COMMIT], by default the latest release
set -euo pipefail
cd "$(dirname "$0")/../.."
release=${1:-0ee51b15}
commit=$(git rev-parse --verify -q "$release^{commit}") ||
  { echo "$release is not a commit in this clone; a shallow clone needs git fetch --unshallow" >&2 && exit 2; }
out=target/api-check
old=$out/$release

mkdir -p "$out"
if [ ! -d "$old" ]; then
  echo "Compiling $release"
  rm -rf "$out/tree"
  mkdir -p "$out/tree"
  git archive "$commit" | tar -x -C "$out/tree"
  ./mvnw -q -B -f "$out/tree/pom.xml" compile
  mv "$out/tree/target/classes" "$old"
fi
if [ ! -f target/gossip.jar ] || [ -n "$(find pom.xml src/main -newer target/gossip.jar -print -quit)" ]; then
  ./mvnw -q -B compile
fi
jar -cf "$out/old.jar" -C "$old" .
jar -cf "$out/new.jar" -C target/classes .

packages=$(sed -n 's/^ *exports \(.*\);$/\1/p' src/main/module/module-info.java | paste -s -d ';' -)
libraries=$(src/build/classpath.sh pom.xml)
java -cp "$(src/build/classpath.sh src/build/api/pom.xml)" japicmp.JApiCmp \
  --old "$out/old.jar" --old-classpath "$out/old.jar:$libraries" \
  --new "$out/new.jar" --new-classpath "$out/new.jar:$libraries" \
  --include "$packages" --include-exclusively \
  --only-incompatible --error-on-binary-incompatibility
echo "The API is compatible with $release"
