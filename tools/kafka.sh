#!/usr/bin/env bash
# Installs the pinned jars of Kafka into the user's cache if they are missing, and prints their folder.
set -euo pipefail
cd "$(dirname "$0")/.."

pom=real-systems/test/servers/kafka-pom.xml
cache=${XDG_CACHE_HOME:-$HOME/.cache}/faultline/kafka

if ! cmp -s "$pom" "$cache/installed"; then
  rm -rf "$cache"
  MAVEN_OPTS="${MAVEN_OPTS:-} -XX:TieredStopAtLevel=1" \
    mvn --batch-mode --quiet --file "$pom" dependency:copy-dependencies -DoutputDirectory="$cache/libs" >&2
  cp "$pom" "$cache/installed"
fi
echo "$cache/libs"
