# inspect NODE: sets $server and $version; $keys, and $counts as DATABASE=KEYS,...; in bytes $data (at most), $limit, $free and $backlog (the
# room that its replication backlog can still take); $evicted; and $history, the points of replication that it has reached, as ID=OFFSET,...
inspect() {
    ask "$1" INFO
    facts=$(say "$reply" | awk -F '[:=,]' "$inspect_awk") || case $reply in
        *loading:1*) stop "$called is loading its data. Run the script again when it has finished" ;;
        *) stop "$called: $reply" ;;
    esac
    read -r server version keys counts data limit free backlog evicted history <<EOF
$facts
EOF
}

megabytes() {
    awk -v bytes="$1" 'BEGIN { printf "%.1f MB", bytes / 1048576 }'
}

# is_at_least MAJOR MINOR: after inspecting a node, whether it runs this release or a later one.
is_at_least() {
    say "$version" | awk -F . -v major="$1" -v minor="$2" '{ exit $1 < major || ($1 == major && $2 < minor) }'
}

# keyspace NODE: sets $keys to the number of its keys in all databases.
keyspace() {
    ask "$1" INFO keyspace
    case $reply in
        '# Keyspace'*) ;;
        *) stop "$called: $reply" ;;
    esac
    keys=$(say "$reply" | awk -F '[=,]' '/^db/ { n += $2 } END { printf "%.0f", n }')
}

# databases: after keyspace, those that have keys.
databases() {
    [ "$keys" = 0 ] || say "$reply" | sed -n 's/^db\([0-9]*\):.*/\1/p'
}

# The keys that are measured for one move, and the least number in each slot.
measured_keys=50000

least_samples=10

# measure NODE SLOTS: sets $bytes to an estimate of the memory that its keys in these slots use, in all databases.
measure() {
    bytes=0 samples=$((measured_keys / $(count_of "$2") + least_samples))
    rehearse "$1" 'CLUSTER COUNTKEYSINSLOT' 'CLUSTER GETKEYSINSLOT' || return 0
    keyspace "$1"
    for database in $(databases); do
        count_keys "$1" "$database" "$2"
        list_keys "$1" "$database" "$(slots_in "$counted")" "$samples"
        size_keys "$1" "$database"
        bytes=$((bytes + $(printf '%s\n' "$counted" "$sized" | awk "$estimate_awk")))
    done
}

# no_room NODE TEXT: lack of memory is an obstacle, unless the operator accepts it.
no_room() {
    if [ "${ALLOW_EVICTION-}" = 1 ]; then
        say "  warning: $2"
    else
        obstacle "$2. Raise maxmemory at ${1#*@}, or send fewer keys there. ALLOW_EVICTION=1 goes on, and lets it evict or refuse keys"
    fi
}

# A key can need this part of its size more at the target: one eighth.
overhead_divisor=8

# require_free NODE BYTES: after inspecting the node, checks that it can store that much more.
require_free() {
    needed=$(($2 + $2 / overhead_divisor + ($2 < backlog ? $2 : backlog)))
    [ "$needed" -le "$free" ] || no_room "$1" \
        "the keys need about $(megabytes "$needed") of memory, and ${1#*@} has $(megabytes "$free") of $(megabytes "$limit") free"
}

# require_databases NODE COUNTS: checks that the node has the databases in $counts of another node.
require_databases() {
    highest=$(say "$2" | tr , '\n' | sed -n 's/=.*//p' | sort -n | tail -n 1)
    [ "${highest:-0}" != 0 ] || return 0
    rehearse "$1" SELECT || return 0
    ask "$1" SELECT "$highest"
    [ "$reply" = OK ] || obstacle "$called has no database $highest: $reply. Restart it with a greater cluster-databases." \
        "If it is a primary with keys, first let a replica replace it: see 'Restart a node' in the operator's handbook"
}

# require_room SOURCE TARGET SLOTS [MOVES BYTES]: checks that the target can store the keys of the slots. $tight says
# whether that is close. A plan has several moves, and has promised the target some bytes before this one.
require_room() {
    inspect "$1"
    source_data=$data source_counts=$counts average=$((data / (keys + 1))) tight=no bytes=0
    inspect "$2"
    require_databases "$2" "$source_counts"
    [ $((${4:-1} * (source_data + source_data / overhead_divisor) + ${5:-0} + backlog)) -gt "$free" ] || return 0
    measure "$1" "$3"
    inspect "$2"
    require_free "$2" $((bytes + ${5:-0}))
    [ $((2 * needed)) -le "$free" ] || [ "${ALLOW_EVICTION-}" = 1 ] || tight=yes
}

is_serving() {
    call "$1" CLUSTER INFO && [ "$(value cluster_state)" = ok ]
}

# require_service NODE...: nodes refuse to send or receive keys while the cluster is down.
require_service() {
    for node in "$@"; do
        patience=0
        [ "$allowed" = no ] || patience=8
        within "$patience" is_serving "$node" \
            || postpone "${node#*@} refuses all keys (cluster_state:fail). Repair that first. Collect and check again"
    done
}

# is_idle SOURCE TARGET: whether no atomic migration runs. Sets $migrations to what the servers report.
is_idle() {
    ask "$1" CLUSTER GETSLOTMIGRATIONS
    case $reply in
        ERR*) ask "$2" CLUSTER MIGRATION STATUS ALL ;;
    esac
    migrations=$reply
    say "$migrations" | awk '$0 == "state" { getline; if ($0 !~ /^(success|completed|failed|cancell?ed)$/) exit 1 }'
}
