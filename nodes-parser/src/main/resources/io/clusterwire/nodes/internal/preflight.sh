# The preflight: what nodes hold now, and whether a step can move or discard it.

# inspect NODE: sets $server and $version; $keys, and $counts as DATABASE=KEYS,...; in bytes $data (at most), $limit, $free and $backlog (the
# room that its replication backlog can still take); $evicted; and $history, the points of replication that it has reached, as ID=OFFSET,...
inspect() {
    ask "$1" INFO
    facts=$(say "$reply" | awk -F '[:=,]' '
        /^db[0-9]+:/ { keys += $3; counts = counts substr($1, 3) "=" $3 "," }
        { f[$1] = $2 }
        END {
            if (!("used_memory" in f) || f["loading"] == 1) exit 1
            valkey = "valkey_version" in f
            version = f[valkey ? "valkey_version" : "redis_version"] ""
            limit = f["maxmemory"] > 0 ? f["maxmemory"] : f["total_system_memory"] > 0 ? f["total_system_memory"] : 2 ^ 52
            used = f["used_memory"] - f["mem_not_counted_for_evict"]
            printf "%s %s %.0f %s ", valkey ? "Valkey" : "Redis", (version == "" ? 0 : version), keys, counts ","
            printf "%.0f %.0f %.0f ", used - f["used_memory_startup"], limit, (limit > used ? limit - used : 0)
            printf "%.0f %.0f ", f["repl_backlog_active"] * (f["repl_backlog_size"] - f["repl_backlog_histlen"]), f["evicted_keys"]
            printf "%s=%.0f,%s=%.0f", f["master_replid"], f["master_repl_offset"], f["master_replid2"], f["second_repl_offset"] - 1
        }') || case $reply in
        *loading:1*) stop "$called is loading its data. Run the script again when it has finished" ;;
        *) stop "$called: $reply" ;;
    esac
    # shellcheck disable=SC2034 # not every script needs all
    read -r server version keys counts data limit free backlog evicted history <<EOF
$facts
EOF
}

megabytes() {
    awk -v bytes="$1" 'BEGIN { printf "%.1f MB", bytes / 1048576 }'
}

# one_line LUA: a script without double quotes and backslashes, as a word of a line that the command line client reads.
one_line() {
    printf '"%s"' "$(printf %s "$1" | tr '\n' ' ')"
}

# lua NODE DATABASE LUA WORDS: runs a script that can also use the keys of slots which the node imports.
lua() {
    ask "$1" - "$2" "ASKING
EVAL $(one_line "$3") 0 $4"
    case $reply in
        OK*) reply=$(say "$reply" | sed 1d) ;;
        *) stop "$called: ${reply:-no reply}" ;;
    esac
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

# filled_slots NODE SLOTS: sets $filled to those of the slots in which the node has keys. Redis hides the keys of slots that a node
# neither owns nor imports, except from INFO. A replica cannot tell their slots: $hidden is their number there, and otherwise 0.
filled_slots() {
    filled='' hidden=0
    [ -n "$2" ] || return 0
    keyspace "$1"
    for database in $(databases); do
        list_filled "$1" "$database" visible
    done
    if [ "$hidden" != 0 ] && look "$1" && flagged master "$me"; then
        permit "find the slots of $hidden hidden keys at $called, with marks that it removes at once"
        list_filled "$1" 0 all
    fi
    filled=$(slots_of "$2" in "$filled")
}

# list_filled NODE DATABASE visible|all: adds to $filled, and sets $hidden. No client sees the marks, and no interruption leaves one.
# A slot that cannot be marked counts as filled while keys are missing. Valkey hides nothing, and can crash on SETSLOT in a script.
list_filled() {
    ask "$1" -n "$2" EVAL "local filled, shown, unsure = {}, {}, {}
        local hidden = tonumber(redis.call('INFO', 'keyspace'):match('db$2:keys=(%d+)') or 0)
        local function count(slot)
            local n = redis.call('CLUSTER', 'COUNTKEYSINSLOT', slot)
            if n > 0 then filled[#filled + 1], shown[slot], hidden = slot, true, hidden - n end
        end
        for slot = 0, 16383 do count(slot) end
        if redis.call('INFO', 'server'):find('valkey_version:') then hidden = 0 end
        if hidden > 0 and ARGV[1] == 'all' then
            local id, marks = redis.call('CLUSTER', 'MYID'), {}
            local slots = redis.call('CLUSTER', 'NODES'):match(' myself,%C* connected(%C*)')
            for slot, way in slots:gmatch('(%d+)%-([<>])') do marks[tonumber(slot)] = way end
            for first, last in slots:gmatch(' (%d+)%-?(%d*)') do
                for slot = tonumber(first), tonumber(last) or tonumber(first) do shown[slot] = true end
            end
            for slot = 0, 16383 do
                if hidden > 0 and not shown[slot] and marks[slot] ~= '<' then
                    if marks[slot] or redis.pcall('CLUSTER', 'SETSLOT', slot, 'IMPORTING', id).err then
                        unsure[#unsure + 1] = slot
                    else
                        count(slot)
                        redis.call('CLUSTER', 'SETSLOT', slot, 'STABLE')
                    end
                end
            end
            if hidden > 0 then filled[#filled + 1], hidden = table.concat(unsure, ','), 0 end
        end
        return hidden .. ',' .. table.concat(filled, ',')" 0 "$3"
    case $reply in
        '' | *[!0-9,]*) stop "$called: $reply" ;;
    esac
    hidden=${reply%%,*} filled=$filled,${reply#*,}
}

# measure NODE SLOTS: sets $bytes to the memory that its keys in these slots use, in all databases. Each call reads about 10000 keys.
# A key that cannot be measured counts as an average one.
measure() {
    inspect "$1"
    bytes=0 average=$((data / (keys + 1)))
    keyspace "$1"
    for database in $(databases); do
        next=0
        while [ "$next" -lt 16384 ]; do
            lua "$1" "$database" "local bytes, work = 0, 0
                for first, last in ARGV[1]:gmatch('(%d+)%-?(%d*)') do
                    for slot = math.max(tonumber(first), tonumber(ARGV[2])), tonumber(last) or tonumber(first) do
                        if work > 10000 then return string.format('%.0f,%d', bytes, slot) end
                        local count, sum = redis.call('CLUSTER', 'COUNTKEYSINSLOT', slot), 0
                        local keys = redis.call('CLUSTER', 'GETKEYSINSLOT', slot, 10000)
                        for _, key in ipairs(keys) do sum = sum + (tonumber(redis.pcall('MEMORY', 'USAGE', key)) or ARGV[3]) end
                        if #keys > 0 then bytes, work = bytes + sum * count / #keys, work + #keys end
                    end
                end
                return string.format('%.0f,16384', bytes)" "$2 $next $average"
            case $reply in
                '' | *[!0-9,]*) stop "$called: $reply" ;;
            esac
            bytes=$((bytes + ${reply%,*})) next=${reply#*,}
        done
    done
}

# no_room NODE TEXT: stops because a node lacks memory, unless the operator accepts that.
no_room() {
    [ "${ALLOW_EVICTION-}" = 1 ] || stop "$2. Raise maxmemory at ${1#*@}, or send fewer keys there. ALLOW_EVICTION=1 goes on, and lets it evict or refuse keys"
    say "  warning: $2"
}

# require_free NODE BYTES: after inspecting the node, stops unless it can store that much more.
require_free() {
    needed=$(($2 + $2 / 8 + ($2 < backlog ? $2 : backlog)))
    [ "$needed" -le "$free" ] || no_room "$1" \
        "the keys need about $(megabytes "$needed") of memory, and ${1#*@} has $(megabytes "$free") of $(megabytes "$limit") free"
}

# require_databases NODE COUNTS: stops unless the node has the databases in $counts of another node.
require_databases() {
    highest=$(say "$2" | tr , '\n' | sed -n 's/=.*//p' | sort -n | tail -n 1)
    [ "${highest:-0}" != 0 ] || return 0
    ask "$1" SELECT "$highest"
    [ "$reply" = OK ] || stop "$called has no database $highest: $reply. Restart it with a greater cluster-databases"
}

# require_room SOURCE TARGET SLOTS: stops unless the target can store the keys of the slots. $tight says whether that is close.
require_room() {
    inspect "$1"
    source_data=$data source_counts=$counts tight=no
    inspect "$2"
    require_databases "$2" "$source_counts"
    [ $((source_data + source_data / 8 + backlog)) -gt "$free" ] || return 0
    measure "$1" "$3"
    inspect "$2"
    require_free "$2" "$bytes"
    # shellcheck disable=SC2034 # for scripts that move keys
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

# stranded_slots NODE: sets $filled to the slots in which a primary has keys although it does not own them.
stranded_slots() {
    look "$1"
    filled_slots "$1" "$(slots_of 0-16383 outside "$(owned "$me")")"
}
