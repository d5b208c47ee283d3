# The nodes that gave a view, as NUMBER/CALLS/VISIT/ID@ADDRESS. The variable states_NUMBER has their slot_states. CALLS
# is the result of count_move_calls. The variable name_VISIT has the address in the dump, which can contain a slash.
# $last_states has the newest slot_states. $loading has the nodes that were loading at their view, as VISIT/ID@ADDRESS.
watched='' state_count=0 visit_count=0 last_states='' loading=''

# slot_states LISTING: the id of each member, with its slots and its MIGRATING and IMPORTING states.
slot_states() {
    say "$1" | awk '
        NF >= 8 && $3 !~ /handshake/ { line = $1; for (i = 9; i <= NF; i++) line = line " " $i; print line }' | sort
}

# count_move_calls ADDRESS STATES: sets $calls to the number of commands with which tools have moved slots at a node.
# It is empty if the node has no open slots, or does not report it.
count_move_calls() {
    calls=''
    case $2 in
        *\[*) call_unless_hung "$1" INFO commandstats || return 0 ;;
        *) return 0 ;;
    esac
    calls=$(say "$reply" | awk -F '[=,]' '
        /^cmdstat_(migrate|restore-asking|cluster[|](setslot|getkeysinslot)):/ { n += $2 }
        /^cmdstat_/ { reported = 1 }
        END { if (reported) printf "%.0f", n }')
}

# is_loading ADDRESS LISTING: whether a node still reads its data files after its start. It has no links until then, and
# lists what its nodes.conf says.
is_loading() {
    say "$2" | awk '$3 !~ /myself/ && $8 == "connected" { linked = 1 } END { exit linked }' &&
        (call_unless_hung "$1" INFO persistence && [ "$(value loading)" = 1 ])
}

# watch_node ID@ADDRESS LISTING NAME: remembers what a node reports now. Nodes that report the same share one variable.
watch_node() {
    visit_count=$((visit_count + 1))
    eval "name_$visit_count=\$3"
    if is_loading "$1" "$2"; then
        loading="$loading $visit_count/$1"
        return
    fi
    states=$(slot_states "$2")
    if [ "$state_count" = 0 ] || [ "$states" != "$last_states" ]; then
        state_count=$((state_count + 1)) last_states=$states
        eval "states_$state_count=\$states"
    fi
    count_move_calls "$1" "$states"
    watched="$watched $state_count/$calls/$visit_count/$1"
}

# add_changes VISIT/ID@ADDRESS FIELDS: adds the record of a node to $changes. Each field begins with a line break.
add_changes() {
    eval "shown_as=\$name_${1%%/*}"
    changes="$changes$shown_as> INFO changes
# Changes$2
"
}

# ask_again ID@ADDRESS STATES-BEFORE: sets $states to the slot_states of a node. Otherwise it notes the reason, and
# fails with 1 if the node is gone or loading, or with 2 if a load balancer has chosen another member.
ask_again() {
    probe "$1" changes myself CLUSTER NODES || return 1
    if ! is_view_of "${1%%@*}"; then
        note not_checked_changes 'another node has answered'
        members "$reply" handshake | cut -d @ -f 1 | grep -qxF -e "${1%%@*}" || return 1
        [ "$(sole_address "$reply" "${1%%@*}")" != "${1#*@}" ] || return 1
        return 2
    fi
    states=$(slot_states "$reply")
    if [ "$states" = "${1%%@*}" ] && [ "$states" != "$2" ]; then
        note not_checked_changes 'the node has been reset'
        return 1
    fi
    if is_loading "$1" "$reply"; then
        note not_checked_changes LOADING
        return 1
    fi
}

# compare_node NUMBER/CALLS/VISIT/ID@ADDRESS: asks a node again, and records what has changed there. If the node is
# gone, it is added to $silent as FIELD/VISIT/ID@ADDRESS, where FIELD has the reason.
compare_node() {
    node=${1#*/*/} calls_before=${1#*/} states_before=''
    calls_before=${calls_before%%/*}
    eval "states_before=\$states_${1%%/*}"
    probes=''
    ask_again "${node#*/}" "$states_before"
    case $? in
        1) silent="$silent ${probes#?}/$node"; return ;;
        2) add_changes "$node" "$probes"; return ;;
    esac
    last_states=$states fields=slots_changed:
    if [ "$last_states" != "$states_before" ]; then
        fields=$(printf '%s\n-\n%s\n' "$states_before" "$last_states" | awk "$changed_slots_awk")
    fi
    probes="
$fields"
    [ "$fields" = slots_changed: ] || changing=yes
    count_move_calls "$node" "$last_states"
    [ -z "$calls" ] || has_open_slots=yes
    if [ -n "$calls_before" ] && [ -n "$calls" ] && [ "$calls" != "$calls_before" ]; then
        note migration_running 1
        changing=yes
    fi
    add_changes "$node" "$probes"
}

# add_silence FIELD/VISIT/ID@ADDRESS: records a node that is gone, with the slots that it still owns.
add_silence() {
    id=${1#*/*/}
    left=$(say "$last_states" | awk -v id="${id%%@*}" '
        $1 "" == id { for (i = 2; i <= NF; i++) if ($i ~ /^[0-9]/) printf "%s%s", n++ ? "," : "", $i }')
    add_changes "${1#*/}" "
${1%%/*}
slots_unanswered:$left"
}

# compare_nodes: asks all nodes again. If one has gone meanwhile, it repeats that: only a listing from after the end of
# a node shows which slots the node had at its end.
compare_nodes() {
    for _ in 1 2; do
        silent_before=$silent changes='' silent=''
        for each in $watched; do
            compare_node "$each"
        done
        [ "$silent" != "$silent_before" ] || break
    done
    for each in $silent; do
        add_silence "$each"
    done
}

# record_changes: the views were read one after the other. This prints what has changed at each node since its view.
record_changes() {
    changing=no has_open_slots=no silent=''
    # A probe can take too long at a healthy node. One more question shows whether the node hangs.
    : >"$hung"
    compare_nodes
    # A tool that moves the open slots can be between two of its commands.
    for _ in 1 2; do
        [ "$has_open_slots:$changing" != yes:no ] || compare_nodes
    done
    # A slot that is half opened or half handed over must have time to change.
    if [ "$changing" = yes ]; then
        sleep 1
        compare_nodes
    fi
    for each in $loading; do
        add_silence "not_checked_changes:LOADING/$each"
    done
    printf %s "$changes"
}
