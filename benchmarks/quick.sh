#!/bin/sh
# Runs benchmarks with JMH and compares them. Without arguments: hashing, in about two minutes.
# Usage: quick.sh [REGEX] [PARAMETER=VALUE,...] [--keys FILE] [--main] [--json FILE] [--charts FOLDER]. README.md explains the columns.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
jar=$here/target/benchmarks.jar
if [ ! -f "$jar" ] || [ -n "$(find "$here/.." -path '*/src/main/*' -name '*.java' -newer "$jar" | head -n 1)" ]; then
    echo "quick.sh: building $jar first" >&2
    (cd "$here/.." && mvn -q -B package -Dquick -pl benchmarks -am) >&2
    touch "$jar"
fi
java=${JAVA_HOME:+$JAVA_HOME/bin/}java
exec "$java" -cp "$jar" io.clusterwire.benchmarks.quick.QuickRun "$@"
