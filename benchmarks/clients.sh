#!/bin/sh
# Compares the client with Jedis and Lettuce on loopback: processor time, throughput and latency of GET.
# Usage: clients.sh [--short] SERVER, the path of valkey-server or redis-server.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
jar=$here/target/benchmarks.jar
if [ ! -f "$jar" ] || [ -n "$(find "$here/.." -path '*/src/main/*' -name '*.java' -newer "$jar" | head -n 1)" ]; then
    echo "clients.sh: building $jar first" >&2
    (cd "$here/.." && mvn -q -B package -Dquick -pl benchmarks -am) >&2
    touch "$jar"
fi
java=${JAVA_HOME:+$JAVA_HOME/bin/}java
exec "$java" -cp "$jar" io.clusterwire.benchmarks.clients.CompareClients "$@"
