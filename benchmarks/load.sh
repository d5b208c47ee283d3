#!/usr/bin/env bash
# Loads three million SETs into three primaries: with the example `load`, and with --pipe at all primaries at once.
# Usage: load.sh JAR SERVER [RUNS [PORT]], by default 3 runs on the ports 7301 to 7303. The server's command line
# program must be beside it.
set -euo pipefail
jar=${1:-} server=${2:-} runs=${3:-3} first=${4:-7301} keys=3000000
cli=${server%-server}-cli
if [[ ! -f $jar || ! -x $server || ! -x $cli || ! $runs$first =~ ^[1-9][0-9]*$ || $# -gt 4 ]]; then
    echo "usage: load.sh JAR SERVER [RUNS [PORT]]" >&2
    echo "example: load.sh examples/target/clusterwire-examples.jar /usr/bin/valkey-server" >&2
    exit 64
fi
# shellcheck source=benchmarks/three-primaries.sh
source "$(dirname "$0")/three-primaries.sh"

awk -v keys=$keys 'BEGIN {
    for (i = 0; i < keys; i++) printf "*3\r\n$3\r\nSET\r\n$11\r\nkey:%07d\r\n$16\r\nvalue:%010d\r\n", i, i
}' >"$work/commands"

load() {
    "${JAVA_HOME:+$JAVA_HOME/bin/}java" -jar "$jar" load "127.0.0.1:$first" "$work/commands"
}

# Each primary replies MOVED to two thirds of the commands, so each program prints errors and fails.
pipe() (
    for port in "${ports[@]}"; do
        "$cli" -p "$port" --pipe <"$work/commands" >/dev/null 2>&1 &
    done
    wait
)

# timed COMMAND: prints its seconds, checks that the keys have arrived, and deletes them.
timed() {
    local TIMEFORMAT=%R found=0
    { time "$1" >"$work/log" 2>&1; } 2>&1 || { cat "$work/log" >&2; exit 1; }
    for port in "${ports[@]}"; do
        found=$((found + $("$cli" -p "$port" DBSIZE)))
        "$cli" -p "$port" FLUSHALL SYNC >/dev/null
    done
    ((found == keys)) || { echo "$1 stored $found of $keys keys" >&2; exit 1; }
}

for ((run = 1; run <= runs; run++)); do
    ours=$(timed load)
    theirs=$(timed pipe)
    awk -v ours="$ours" -v theirs="$theirs" \
        'BEGIN { printf "load %.1f s, --pipe %.1f s, %.2f times as fast\n", ours, theirs, theirs / ours }'
done
