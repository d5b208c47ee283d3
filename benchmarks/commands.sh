#!/usr/bin/env bash
# Measures two commands of a clusterwire.jar on generated input, with their output discarded.
# Usage: commands.sh JAR [RUNS [HEAP]], by default 5 runs and 512m.
set -euo pipefail
jar=${1:-} runs=${2:-5} heap=${3:-512m}
if [[ ! -f $jar || ! $runs =~ ^[1-9][0-9]*$ || $# -gt 3 ]]; then
    echo "usage: commands.sh JAR [RUNS [HEAP]], for example: commands.sh cli/target/clusterwire.jar 5 512m" >&2
    exit 64
fi
export LC_ALL=C
java=${JAVA_HOME:+$JAVA_HOME/bin/}java
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT

# Every fourth key has a tag.
keys() {
    awk 'BEGIN { for (i = 0; i < 10000000; i++) printf (i % 4 ? "user:%d:profile\n" : "{user%d}.cart\n"), i }'
}

# 500 primaries and their replicas, as "redis-cli --cluster call" prints them. Each view has its own order and times.
views() {
    awk -v n=1000 -v p=500 'BEGIN {
        srand(1)
        for (i = 0; i < n; i++) {
            for (j = 0; j < 10; j++) id[i] = id[i] sprintf("%04x", int(rand() * 65535))
            address[i] = "10.0." int(i / 250) "." (i % 250 + 1) ":6379"
            role[i] = i < p ? "master -" : "slave " id[i - p]
            slots[i] = i < p ? " " int(16384 * i / p) "-" (int(16384 * (i + 1) / p) - 1) : ""
            order[i] = i
        }
        for (me = 0; me < n; me++) {
            printf "%s: ", address[me]
            for (left = n; left > 0; left--) {
                j = int(rand() * left) % left
                i = order[j]; order[j] = order[left - 1]; order[left - 1] = i
                printf "%s %s@16379 %s%s 0 176000000%04d %d connected%s\n",
                    id[i], address[i], (i == me ? "myself," : ""), role[i], i * me % 9999, i % p + 1, slots[i]
            }
            print ""
        }
    }'
}

median_and_range() {
    sort -n | awk '{ t[NR] = $1 } END { printf "%.2f s (%.2f to %.2f)", (t[int((NR + 1) / 2)] + t[int(NR / 2) + 1]) / 2, t[1], t[NR] }'
}

# Usage: measure GENERATOR ARGUMENT...
measure() {
    local run TIMEFORMAT='%U %S %R'
    "$1" > "$work/input"
    shift
    for ((run = 0; run < runs; run++)); do
        if ! { time "$java" "-Xmx$heap" -jar "$jar" "$@" < "$work/input" > /dev/null 2>&3; } 3>&2 2>&1; then
            echo "commands.sh: clusterwire $* failed" >&2
            exit 1
        fi
    done > "$work/times"
    printf '%-12s processor %s, wall %s\n' "$*" \
        "$(awk '{ print $1 + $2 }' "$work/times" | median_and_range)" "$(awk '{ print $3 }' "$work/times" | median_and_range)"
}

measure keys slot
measure views nodes check
