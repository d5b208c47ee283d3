# shellcheck shell=bash disable=SC2154 # the caller sets server, cli and first
# Sourced by benchmarks: starts three primaries of $server on the ports from $first, and ends them at exit.
# Sets ports, and work to a temporary folder.
export LC_ALL=C
unset REDISCLI_AUTH VALKEYCLI_AUTH
work=$(mktemp -d) pids=()
trap 'kill "${pids[@]}"; wait; rm -r "$work"' EXIT

# await PORT COMMAND TEXT
await() {
    for _ in {1..300}; do
        # shellcheck disable=SC2086 # the words of a command
        [[ $("$cli" -p "$1" $2 2>&1) != *"$3"* ]] || return 0
        sleep 0.1
    done
    echo "port $1 does not report $3" >&2
    exit 1
}

# Redis 8.12 needs a setting for a bus without TLS, which other servers refuse. Without a port, a server ends at once.
protection=cluster-bus-port-protected-mode settings=(--bind 127.0.0.1 --cluster-enabled yes --save '')
if [[ $("$server" "${settings[@]}" --port 0 --dir "$work" 2>&1) == *"$protection"* ]]; then
    settings+=("--$protection" no)
fi

ports=("$first" $((first + 1)) $((first + 2)))
for port in "${ports[@]}"; do
    mkdir "$work/$port"
    "$server" "${settings[@]}" --port "$port" --dir "$work/$port" >/dev/null &
    pids+=($!)
    await "$port" 'INFO server' "process_id:$!" # Another server on this port is left alone.
done
"$cli" --cluster create "${ports[@]/#/127.0.0.1:}" --cluster-yes >/dev/null
for port in "${ports[@]}"; do
    await "$port" 'CLUSTER INFO' cluster_state:ok
done
