#!/usr/bin/env bash
# Installs the pinned Spark, ruff and mypy into the user's cache if they are missing.
#   tools/spark.sh home   prints the folder to use as SPARK_HOME
#   tools/spark.sh lint   lints and type-checks the Python sources
set -euo pipefail
cd "$(dirname "$0")/.."

version=4.3.0
sha256=e8c517948eff7088a7aa07449aa8eafa4a15a8d50319de2525a6fd26622476c6
tools=(mypy==2.5.0 ruff==0.17.9 setuptools==84.2.1 wheel==0.48.0)
cache=${XDG_CACHE_HOME:-$HOME/.cache}/faultline/spark-$version
pip=("$cache/venv/bin/pip" --quiet --disable-pip-version-check)

# PyPI has only a source distribution. Unpacking it avoids building a wheel, which recompresses 500 MB of jars.
install() {
  rm -rf "$cache"
  mkdir -p "$cache/home/python"
  python3 -m venv "$cache/venv"
  "${pip[@]}" install --no-compile "${tools[@]}"
  echo "pyspark==$version --hash=sha256:$sha256" >"$cache/requirements.txt"
  "${pip[@]}" download --no-deps --no-build-isolation --no-cache-dir --dest "$cache" -r "$cache/requirements.txt"
  tar -xzf "$cache/pyspark-$version.tar.gz" -C "$cache"
  local source=$cache/pyspark-$version
  mv "$source"/deps/{bin,jars} "$cache/home"
  mv "$source"/{lib,pyspark} "$cache/home/python"
  chmod +x "$cache"/home/bin/*
  rm -r "$source" "$source.tar.gz"
  echo "${tools[*]}" >"$cache/installed"
}

[ "$(cat "$cache/installed" 2>/dev/null)" = "${tools[*]}" ] || install >&2

case ${1:-} in
  home) echo "$cache/home" ;;
  lint)
    "$cache/venv/bin/ruff" check --no-cache .
    "$cache/venv/bin/ruff" format --no-cache --check sharding/spark/python sharding/test/spark
    PYTHONPATH=$cache/home/python "$cache/venv/bin/mypy" --cache-dir "$cache/mypy"
    ;;
  *) echo "expected home or lint, got ${1:-nothing}" >&2; exit 254 ;;
esac
