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
        printf '%s> %s\n%s\n' "$recorded" "$*" "$reply"
    else
        say "[WARNING] $recorded did not answer $*: $reply"
    fi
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
    primary=$(value master_host):$(value master_port)
    case $primary in
        ?*:[1-9]*) enqueue "$primary" ;;
    esac
    record "$1" '^[0-9][0-9]*$' DBSIZE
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
