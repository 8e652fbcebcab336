#!/usr/bin/env bash
# Prints the test class path of a POM, downloading what is missing. The result is cached in target.
# usage: src/build/classpath.sh POM, relative to the project's root
set -euo pipefail
cd "$(dirname "$0")/../.."
cache=$PWD/target/classpaths/${1//\//-}.txt
if [ ! "$cache" -nt "$1" ]; then
  ./mvnw -q -B -f "$1" org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath \
    "-Dmdep.outputFile=$cache.new" >&2
  mv "$cache.new" "$cache"
fi
cat "$cache"
