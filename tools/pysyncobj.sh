#!/usr/bin/env bash
# Installs the pinned PySyncObj into the user's cache if it is missing, and prints the Python interpreter that has it.
set -euo pipefail

packages=(pysyncobj==0.3.17)
cache=${XDG_CACHE_HOME:-$HOME/.cache}/faultline/pysyncobj

if [ "$(cat "$cache/installed" 2>/dev/null)" != "${packages[*]}" ]; then
  rm -rf "$cache"
  python3 -m venv "$cache"
  "$cache/bin/pip" --quiet --disable-pip-version-check install --no-deps "${packages[@]}" >&2
  echo "${packages[*]}" >"$cache/installed"
fi
echo "$cache/bin/python"
