#!/usr/bin/env bash
# Checks the dashboard's modules with ESLint's recommended rules, and their JSDoc types with TypeScript.
# Older modules opt out of the type check with @ts-nocheck; new ones must not.
# Needs Node.js 26 or later, and installs both tools into target/eslint.
set -euo pipefail
cd "$(dirname "$0")/../.."
tool=target/eslint
mkdir -p "$tool"
cp -R src/build/eslint/* "$tool"
[ "$tool/node_modules" -nt src/build/eslint/package-lock.json ] ||
  npm ci --prefix "$tool" --ignore-scripts --no-audit --no-fund --loglevel=error
echo "lint: JavaScript in src/main/page"
"$tool/node_modules/.bin/eslint" --config "$tool/eslint.config.js" --max-warnings 0 src/main/page
node "$tool/schema-types.js" src/main/resources/schema >"$tool/api.d.ts"
"$tool/node_modules/.bin/tsc" --project "$tool"
