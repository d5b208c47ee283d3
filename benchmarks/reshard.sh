#!/usr/bin/env bash
# Moves 1000 slots with five keys each, key by key: with the script of a plan, and with --cluster reshard.
# Usage: reshard.sh JAR SERVER [RUNS [PORT]], by default 3 runs on the ports 7301 to 7303. The server's command line
# program must be beside it.
set -euo pipefail
jar=${1:-} server=${2:-} runs=${3:-3} first=${4:-7301}
cli=${server%-server}-cli
if [[ ! -f $jar || ! -x $server || ! -x $cli || ! $runs$first =~ ^[1-9][0-9]*$ || $# -gt 4 ]]; then
    echo "usage: reshard.sh JAR SERVER [RUNS [PORT]], for example: reshard.sh cli/target/clusterwire.jar /usr/bin/valkey-server" >&2
    exit 64
fi
# shellcheck source=benchmarks/three-primaries.sh
source "$(dirname "$0")/three-primaries.sh"

clusterwire() {
    "${JAVA_HOME:+$JAVA_HOME/bin/}java" -jar "$jar" "$@"
}

source=$("$cli" -p "${ports[0]}" CLUSTER MYID) target=$("$cli" -p "${ports[1]}" CLUSTER MYID)
clusterwire slot --tag-for 0-999 | awk '{ for (i = 0; i < 5; i++) print "SET {" $2 "}" i, "value" }' | "$cli" -p "$first" >/dev/null

# Both programs take the lowest slots of the source.
plan() {
    clusterwire nodes collect "127.0.0.1:$first" --cli "$cli" | sh |
        clusterwire nodes plan --from "$1" --to "$2" --slots 1000 --format commands --cli "$cli" 2>/dev/null >"$work/move.sh"
}

# timed COMMAND...: prints its seconds, checks that the keys have arrived, and moves them back.
timed() {
    local TIMEFORMAT=%R
    { time "$@" >"$work/log" 2>&1; } 2>&1
    [[ $("$cli" -p "${ports[1]}" DBSIZE) == 5000 ]] || { cat "$work/log" >&2; exit 1; }
    for _ in {1..100}; do
        ! "$cli" --cluster check "127.0.0.1:$first" >/dev/null || break
        sleep 0.2
    done
    plan "$target" "$source"
    sh "$work/move.sh" >/dev/null
}

for ((run = 1; run <= runs; run++)); do
    plan "$source" "$target"
    ours=$(timed env KEY_BY_KEY=1 sh "$work/move.sh")
    theirs=$(timed "$cli" --cluster reshard "127.0.0.1:$first" --cluster-from "$source" --cluster-to "$target" --cluster-slots 1000 --cluster-yes)
    awk -v ours="$ours" -v theirs="$theirs" 'BEGIN { printf "script %.1f s, --cluster reshard %.1f s, ratio %.2f\n", ours, theirs, ours / theirs }'
done
