#!/usr/bin/env bash
# Prints the CPU time of the example proxy for each request, and that of the three primaries behind it.
# Usage: proxy.sh JAR SERVER [JVMS [SECONDS [PORT]]], by default 3 JVMs, 5 seconds for each load, and the ports 7301 to
# 7304. The server's -cli and -benchmark programs must be beside it. Needs Linux.
set -euo pipefail
jar=${1:-} server=${2:-} jvms=${3:-3} seconds=${4:-5} first=${5:-7301}
cli=${server%-server}-cli benchmark=${server%-server}-benchmark
if [[ ! -f $jar || ! -x $server || ! -x $cli || ! -x $benchmark || ! -r /proc/self/stat || $# -gt 5 ||
    ! "$jvms $seconds $first" =~ ^[1-9][0-9]*\ [1-9][0-9]*\ [1-9][0-9]*$ ]]; then
    echo "usage: proxy.sh JAR SERVER [JVMS [SECONDS [PORT]]]" >&2
    echo "example: proxy.sh examples/target/clusterwire-examples.jar /usr/bin/valkey-server" >&2
    exit 64
fi
# shellcheck source=benchmarks/three-primaries.sh
source "$(dirname "$0")/three-primaries.sh"
servers=("${pids[@]}") proxy_port=$((first + 3)) key=key:__rand_int__ ticks_per_second=$(getconf CLK_TCK)

names=('GET, pipeline 16' 'SET, pipeline 16' 'GET, pipeline 1' 'MGET of 10')
loads=("-P 16 GET $key" "-P 16 SET $key value" "GET $key" "MGET $key $key $key $key $key $key $key $key $key $key")

# ticks PID...: prints the user and system time of processes, with all their threads.
ticks() {
    for pid; do cat "/proc/$pid/stat"; done | awk '{ sub(/.*\) /, ""); sum += $12 + $13 } END { print sum }'
}

# send REQUESTS LOAD: prints the requests for each second. The benchmark fails at an error reply.
send() {
    # shellcheck disable=SC2086 # the words of a load
    "$benchmark" -p "$proxy_port" -c 50 -r 100000 --csv -n "$1" $2 | awk -F'"' 'END { printf "%d\n", $4 }'
}

# send_for SECONDS INDEX: sends a load for about that time, and sets requests to their number.
send_for() {
    requests=$(((rates[$2] * $1 / 800 + 1) * 800)) # whole pipelines of all clients
    rates[$2]=$(send "$requests" "${loads[$2]}")
}

for ((jvm = 1; jvm <= jvms; jvm++)); do
    : >"$work/log"
    "${JAVA_HOME:+$JAVA_HOME/bin/}java" -jar "$jar" proxy "--port=$proxy_port" "127.0.0.1:$first" >"$work/log" &
    proxy=$! pids=("${servers[@]}" "$!") rates=(20000 20000 20000 10000)
    until grep -q listens "$work/log"; do # Another program on this port is left alone.
        kill -0 "$proxy"
        sleep 0.1
    done
    ((jvm > 1)) || send 500000 "${loads[1]}" >/dev/null # stores almost all keys
    for _ in 1 2 3; do # The compiler sees all loads before the first measurement.
        for i in "${!loads[@]}"; do send_for 1 "$i"; done
    done
    for i in "${!loads[@]}"; do
        ours=$(ticks "$proxy") theirs=$(ticks "${servers[@]}")
        send_for "$seconds" "$i"
        echo "$(($(ticks "$proxy") - ours)) $(($(ticks "${servers[@]}") - theirs)) $requests" >>"$work/load$i"
    done
    kill "$proxy"
    wait "$proxy" || true
    pids=("${servers[@]}")
done

# summary FILE COLUMN: prints the median and the range of the JVMs, in microseconds for each request.
summary() {
    awk -v column="$2" -v hertz="$ticks_per_second" '{ print $column * 1e6 / hertz / $3 }' "$1" | sort -g |
        awk '{ v[NR] = $1 } END { printf "%.1f (%.1f to %.1f)", (v[int((NR + 1) / 2)] + v[int(NR / 2) + 1]) / 2, v[1], v[NR] }'
}

echo "CPU µs for each request of 50 clients: median and range of $jvms JVMs"
echo
echo '| Load | Proxy | Servers |'
echo '|---|---:|---:|'
for i in "${!loads[@]}"; do
    echo "| ${names[i]} | $(summary "$work/load$i" 1) | $(summary "$work/load$i" 2) |"
done
