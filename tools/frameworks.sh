#!/usr/bin/env bash
# Installs the pinned packages of a folder of tests into the user's cache if they are missing, and prints their node_modules.
#   tools/frameworks.sh [FOLDER]    (default: real-code/test/simulation/frameworks)
set -euo pipefail

source=$(cd "$(dirname "$0")/../${1:-real-code/test/simulation/frameworks}" && pwd)
cache=${XDG_CACHE_HOME:-$HOME/.cache}/faultline/$(basename "$source")-$(cksum <"$source/package-lock.json" | cut -d' ' -f1)

if [ ! -d "$cache" ]; then
  mkdir -p "$(dirname "$cache")"
  staging=$(mktemp -d "$cache.XXXXXX")
  trap 'rm -rf "$staging"' EXIT
  cp "$source"/package*.json "$staging"
  (cd "$staging" && npm ci --ignore-scripts --no-audit --no-fund >&2)
  # Another test may have finished the same installation meanwhile.
  [ -d "$cache" ] || mv "$staging" "$cache"
fi
echo "$cache/node_modules"
