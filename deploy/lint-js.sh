#!/usr/bin/env bash
# Checks the dashboard's modules with ESLint's recommended rules. Needs Node.js 20.19 or later, and
# installs ESLint into target/eslint.
set -euo pipefail
cd "$(dirname "$0")/.."
tool=target/eslint
mkdir -p "$tool"
cp src/build/eslint/* "$tool"
[ "$tool/node_modules" -nt src/build/eslint/package-lock.json ] ||
  npm ci --prefix "$tool" --ignore-scripts --no-audit --no-fund --loglevel=error
echo "lint: JavaScript in src/main/page"
"$tool/node_modules/.bin/eslint" --config "$tool/eslint.config.js" --max-warnings 0 src/main/page
