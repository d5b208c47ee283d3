queue=''
queued=' '
collected=' '

enqueue() {
    case $queued in
        *" $1 "*) ;;
        *) queued="$queued$1 " queue="$queue $1" ;;
    esac
}

# record ADDRESS PATTERN WORD...: prints a command and its reply, which must match the pattern.
record() {
    recorded=$1 pattern=$2
    shift 2
    if call "$recorded" "$@" && say "$reply" | grep -q "$pattern"; then
        case $* in
            *memory) reply=$(say "$reply" | grep -E '^(used_memory(_startup)?|maxmemory(_policy)?|mem_(not_counted_for_evict|clients_normal|replication_backlog)):') ;;
        esac
        printf '%s> %s\n%s\n' "$recorded" "$*" "$reply"
    else
        say "[WARNING] $recorded did not answer $*: $reply"
    fi
}

# The number of keys in slots that a primary neither owns nor imports. INFO also counts the keys that Redis hides.
count_stranded="local slots, own, stranded = redis.call('CLUSTER', 'NODES'):match(' myself,%C* connected(%C*)'), {}, 0
for slot in slots:gmatch('(%d+)%-<') do own[tonumber(slot)] = true end
for first, last in slots:gmatch(' (%d+)%-?(%d*)') do
    for slot = tonumber(first), tonumber(last) or tonumber(first) do own[slot] = true end
end
for database, keys in redis.call('INFO', 'keyspace'):gmatch('db(%d+):keys=(%d+)') do
    redis.call('SELECT', database)
    stranded = stranded + keys
    for slot in pairs(own) do stranded = stranded - redis.call('CLUSTER', 'COUNTKEYSINSLOT', slot) end
end
return string.format('stranded_keys:%.0f', stranded)"

record_stranded() {
    call "$1" EVAL_RO "$count_stranded" 0
    case $reply in
        *nknown\ command*) call "$1" EVAL "$count_stranded" 0 ;;
    esac
    case $reply in
        stranded_keys:*) printf '%s> EVAL_RO\n%s\n' "$1" "$reply" ;;
        *) say "$1 did not count its stranded keys: $reply" >&2 ;;
    esac
}

visit() {
    id=
    call "$1" CLUSTER NODES && id=$(say "$reply" | awk '$3 ~ /myself/ { print $1 }')
    if [ -z "$id" ]; then
        printf 'Could not connect to node at %s: %s\n\n' "$1" "$reply"
        say "$1 did not answer: $reply" >&2
        return
    fi
    case $collected in
        *" $id "*) return ;;
    esac
    collected="$collected$id "
    printf '%s> CLUSTER NODES\n%s\n' "$1" "$reply"
    for member in $(members "$reply" 'myself|handshake'); do
        enqueue "${member#*@}"
    done
    record "$1" '^cluster_state:' CLUSTER INFO
    record "$1" '^role:' INFO replication
    # Only its replicas still have the address of a primary that lost its nodes.conf.
    role=$(value role) primary=$(value master_host):$(value master_port)
    case $primary in
        ?*:[1-9]*) enqueue "$primary" ;;
    esac
    record "$1" '^[0-9][0-9]*$' DBSIZE
    record "$1" '^# Keyspace' INFO keyspace
    case $role:$reply in
        master:*keys=*) record_stranded "$1" ;;
    esac
    record "$1" '^used_memory:' INFO memory
    if call "$1" CONFIG GET availability-zone; then
        case $reply in
            availability-zone?*) printf '%s> CONFIG GET availability-zone\n%s\n' "$1" "$reply" ;;
        esac
    fi
    say
}

# collect HEADING ADDRESS...: visits these nodes, and all that they list.
collect() {
    say "$1"
    shift
    for address in "$@"; do
        case $address in
            \[*\]:*) enqueue "$(say "$address" | tr -d '][')" ;;
            *:*) enqueue "$address" ;;
            *) enqueue "$address:6379" ;;
        esac
    done
    if [ -z "$queue" ]; then
        say "usage: sh collect.sh HOST:PORT... > dump.txt" >&2
        exit 64
    fi
    while [ -n "$queue" ]; do
        batch=$queue queue=
        for address in $batch; do
            visit "$address"
        done
    done
    [ "$collected" != ' ' ]
}
