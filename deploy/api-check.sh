#!/usr/bin/env bash
# Fails if code that was compiled against an earlier release would not link with this build. Compiles
# that release from the Git history and compares the API packages with japicmp.
# usage: deploy/api-check.sh [COMMIT], by default the latest release
set -euo pipefail
cd "$(dirname "$0")/.."
release=${1:-8534ce79}
commit=$(git rev-parse --verify -q "$release^{commit}") ||
  { echo "$release is not a commit in this clone; a shallow clone needs git fetch --unshallow" >&2 && exit 2; }
out=target/api-check
old=$out/$commit

if [ ! -f "$old.jar" ]; then
  echo "Compiling $release"
  rm -rf "$old"
  mkdir -p "$old"
  git archive "$commit" | tar -x -C "$old"
  ./mvnw -q -B -f "$old/pom.xml" compile
  jar -cf "$old.jar" -C "$old/target/classes" .
fi
./mvnw -q -B compile
jar -cf "$out/new.jar" -C target/classes .

# The packages of the Javadoc, including their hidden utility types.
packages=$(sed -n 's|.*<include>\(io/gossip/.*\)/\*\.java</include>|\1|p' pom.xml | tr / . | paste -s -d ';' -)
libraries=$(deploy/classpath.sh pom.xml)
java -cp "$(deploy/classpath.sh src/build/api/pom.xml)" japicmp.JApiCmp \
  --old "$old.jar" --old-classpath "$old.jar:$libraries" \
  --new "$out/new.jar" --new-classpath "$out/new.jar:$libraries" \
  --include "$packages;io.gossip.cli.Main" --include-exclusively \
  --only-incompatible --error-on-binary-incompatibility
echo "The API is compatible with $release"
