# can NODE COMMAND: whether the node has the command, and permits it. The command is sent with arguments that the node
# rejects after it has checked the name and the ACL permissions, or with which it only reads. Dry runs call this, so a
# command that is not listed is never sent: DEL rehearsal would delete a key.
can() {
    case $2 in
        ASKING | EXEC | MULTI | TIME | 'CLUSTER GETSLOTMIGRATIONS' | 'CLUSTER MYID') probe='' ;;
        'CLUSTER MIGRATION') probe='STATUS ALL' ;;
        DUMP | PTTL | SCAN | SELECT | 'CONFIG GET' | 'MEMORY USAGE' | 'CLUSTER COUNTKEYSINSLOT' | 'CLUSTER KEYSLOT' | \
            'CLUSTER ADDSLOTS' | 'CLUSTER DELSLOTS' | 'CLUSTER FAILOVER' | 'CLUSTER FORGET' | 'CLUSTER REPLICATE' | \
            'CLUSTER SET-CONFIG-EPOCH') probe=rehearsal ;;
        EVAL | 'CONFIG SET' | 'CLUSTER GETKEYSINSLOT' | 'CLUSTER MEET' | 'CLUSTER SETSLOT') probe='rehearsal rehearsal' ;;
        RESTORE) probe='rehearsal rehearsal rehearsal' ;;
        'CLUSTER MIGRATESLOTS') probe='rehearsal rehearsal rehearsal rehearsal' ;;
        MIGRATE) probe='rehearsal 1 rehearsal 0 rehearsal' ;;
        'CLUSTER BUMPEPOCH') # It has no argument, so it is queued in a transaction that never runs.
            can "$1" MULTI && [ "$reply" = OK ] || return 0
            ask "$1" - "MULTI
$2" 0
            reply=$(say "$reply" | sed 1d)
            ! is_refused
            return
            ;;
        *) stop "this script has no harmless way to rehearse $2" ;;
    esac
    # shellcheck disable=SC2086 # the words of a command
    ask "$1" $2 $probe
    ! is_refused
}

# rehearse NODE COMMAND...: each command that the node refuses is an obstacle. Fails if there is one.
rehearse() {
    rehearsed=$1 refused=0
    shift
    for command in "$@"; do
        can "$rehearsed" "$command" && continue
        obstacle "$called refuses $command: $reply"
        refused=1
    done
    other_way=${other_way:-"
  The keys stay where they are. Grant these commands, or use another --user in --cli. SAVE keeps a copy of a node's keys."}
    return "$refused"
}

# require_writable NODE: a node that cannot write to its disk also refuses PING. INFO has the number of good replicas
# only if the node needs some.
require_writable() {
    ask "$1" PING
    ! is_refused || not_checked "whether $called can write to its disk: $reply"
    case $reply in
        MISCONF*) obstacle "$called refuses writes: $reply" ;;
    esac
    ask "$1" INFO replication
    good=$(value min_slaves_good_slaves)
    [ -n "$good" ] || return 0
    ask "$1" CONFIG GET min-replicas-to-write
    wanted=$(say "$reply" | grep -x '[0-9][0-9]*')
    [ "$good" -ge "${wanted:-1}" ] || obstacle "$called refuses writes: NOREPLICAS, with $good good replicas"
}

# The seconds without an acknowledgement from which a replica counts as silent.
silent_lag=3

has_no_silent_replica() {
    ask "$1" INFO replication
    silent=$(say "$reply" | awk -F '[=,]' -v lag="$silent_lag" '/state=online/ && $10 >= lag { print $2 ":" $4; exit }')
    [ -z "$silent" ]
}

# require_acknowledgements NODE: from 8.0 on, Valkey refuses CLUSTER SETSLOT until its replicas have acknowledged it.
require_acknowledgements() {
    inspect "$1"
    [ "$server" = Valkey ] && is_at_least 8 0 || return 0
    within "$silent_lag" has_no_silent_replica "$1" \
        || obstacle "replica $silent does not acknowledge, so ${1#*@} refuses CLUSTER SETSLOT. Restart or stop that replica"
}

# has_run_msetex NODE: since its start, or since CONFIG RESETSTAT. A replica counts the calls that it has copied.
has_run_msetex() {
    ask "$1" INFO commandstats
    say "$reply" | grep -q '^cmdstat_msetex:calls=[1-9]'
}

# require_redirections SOURCE: Valkey 9.1.0 to 9.1.4 executes MSETEX without MOVED or ASK, also in a slot that has left.
require_redirections() {
    inspect "$1"
    case $server$version in
        Valkey9.1.[0-4]) ;;
        *) return 0 ;;
    esac
    [ -z "$(value clusterwire_like)" ] && has_run_msetex "$1" || return 0
    obstacle "${1#*@} has run MSETEX, whose writes any move loses on Valkey $version." \
        "Upgrade to 9.1.5, or replace MSETEX in all clients and then send CONFIG RESETSTAT to that node"
}

# require_functions SOURCE TARGET: MIGRATE moves no function libraries, and FCALL follows its keys.
require_functions() {
    [ "${IGNORE_FUNCTIONS-}" != 1 ] || return 0
    functions=''
    for node in "$@"; do
        ask "$node" FUNCTION LIST
        case $node:$reply in
            *:NOPERM* | "$1:ERR"*) not_checked "function libraries: $called: ${reply%%, with args*}"; return ;;
        esac
        present=$(say "$reply" | awk "$functions_awk")
        functions=${functions:-$present}
        [ -n "$functions" ] || return 0
    done
    missing=$(say "$functions" | grep -vxF -e "$present" | tr '\n' ' ' | cut -c 1-200)
    [ -z "$missing" ] || obstacle "${2#*@} lacks these functions of ${1#*@}: ${missing% }. IGNORE_FUNCTIONS=1 goes on. To copy them:
      $(cli_text_at "$1") -D '' FUNCTION DUMP | $(cli_text_at "$2") -X dump FUNCTION RESTORE dump REPLACE"
}

# cli_text_at NODE: the start of a command line for the operator.
cli_text_at() {
    at=${1#*@}
    say "$cli_text -h ${at%:*} -p ${at##*:}"
}
