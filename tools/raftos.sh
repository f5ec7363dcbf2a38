#!/usr/bin/env bash
# Installs the pinned raftos into the user's cache if it is missing, and prints the Python interpreter that has it.
set -euo pipefail

packages=(raftos==0.2.6 msgpack==0.6.2)
cache=${XDG_CACHE_HOME:-$HOME/.cache}/faultline/raftos

if [ "$(cat "$cache/installed" 2>/dev/null)" != "${packages[*]}" ]; then
  rm -rf "$cache"
  python3 -m venv "$cache"
  # Its other dependency encrypts UDP messages, which the adapter replaces.
  "$cache/bin/pip" --quiet --disable-pip-version-check install --no-deps "${packages[@]}" >&2
  echo "${packages[*]}" >"$cache/installed"
fi
echo "$cache/bin/python"
