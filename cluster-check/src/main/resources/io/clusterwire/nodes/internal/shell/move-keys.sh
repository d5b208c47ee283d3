# The most slots that are open at a time, and the keys that such a group should have. Clients are redirected meanwhile.
group_slots=100

group_keys=5000

# The slots that a node is given one more second for: it saves its nodes.conf for each, or waits for its replicas.
slots_per_second=4

# mark_slots NODE SLOTS STATE [EARLIER-STATE]: if the node refuses a slot, sends them one by one, which retries or stops.
# Sends: CLUSTER SETSLOT
mark_slots() {
    [ -n "$2" ] || return 0
    permit "send to ${1#*@}: $(for_slots "$2" 'CLUSTER SETSLOT' "$3" | head -n 1)"
    lines=$(for_slots "$2" 'CLUSTER SETSLOT' "$3" | awk -v earlier="${4-}" 'earlier { print $1, $2, $3, earlier } 1')
    ask_all "$1" 0 "$lines" $((($(count_of "$2") + group_slots) / slots_per_second))
    say "$reply" | grep -qvx OK || return 0
    look "$1"
    [ "$3" != "NODE $(field 4 "$me")" ] || return 0 # With its last slot, a source becomes a replica of the target.
    for slot in $(each_slot "$2"); do
        place="slot $slot"
        # shellcheck disable=SC2086 # the state and a node
        send "$1" CLUSTER SETSLOT "$slot" $3
    done
}

# start_progress SLOTS: starts to count that many slots.
start_progress() {
    total_slots=$1 moved_slots=0 started=$(date +%s) reported=0
}

progress_seconds=5

# report_progress SLOTS: adds slots that have moved, and prints the remaining time now and then.
report_progress() {
    moved_slots=$((moved_slots + $(count_of "$1"))) now=$(date +%s)
    [ "$moved_slots" -lt "$total_slots" ] && [ $((now - reported)) -ge "$progress_seconds" ] || return 0
    reported=$now
    say "  $moved_slots of $total_slots slots moved, about $(((now - started + 1) * (total_slots - moved_slots) / moved_slots)) s left"
}

# move_each_key SOURCE TARGET SLOTS: moves slots that the source owns with MIGRATE, in groups.
move_each_key() {
    inspect "$2"
    importer_advice="If a replica replaces it, collect, check and repair before you start it."
    [ "$server" = Redis ] || importer_advice="$importer_advice$newline  $restart_advice"
    look "$1"
    keyspace "$1"
    size=$((group_keys * $(count_of "$(owned "$me")") / (keys + 1) + 1)) importer=$2
    passes_input "$1" || size=$((size < 10 ? size : 10)) # Each slot costs a call, and require_drained must be recent.
    for group in $(groups_of $((size < group_slots ? size : group_slots)) "$3"); do
        name_place "$group"
        mark_slots "$2" "$group" "IMPORTING ${1%%@*}"
        mark_slots "$1" "$group" "MIGRATING ${2%%@*}"
        name_place "$group"
        move_keys "$1" "$2" "$group" "$1"
        require_drained "$1" "$2" "$group"
        hand_over "$1" "$2" "$group"
        report_progress "$group"
    done
    importer=''
}

name_place() {
    place=$(slots_of "$1" in "$1")
    case $place in
        *[,-]*) place="slots $place" ;;
        *) place="slot $place" ;;
    esac
}

has_no_stranded_keys() {
    stranded_slots "$1"
    [ -z "$filled" ]
}

# require_no_stranded_keys SOURCE SLOTS: with its last slot the source becomes a replica, and drops all keys.
require_no_stranded_keys() {
    look "$1"
    [ -z "$(slots_of "$(owned "$me")" outside "$2")" ] || return 0
    # Redis deletes the keys of an earlier move in the background.
    within 5 has_no_stranded_keys "$1" \
        || postpone "${1#*@} would become a replica, and lose its stranded keys of slots $filled. Collect and check again"
}

# rehearse_each_key SOURCE TARGET SLOTS: checks all that move_each_key needs, except memory.
rehearse_each_key() {
    require_redirections "$1"
    rehearse_migration "$@"
    rehearse "$2" 'CLUSTER SETSLOT'
    require_functions "$1" "$2"
}

# find_open SOURCE TARGET SLOTS: finds the slots that one of the nodes has marked. Sets $open to them, $leaving to those
# that the source still owns, and $released to the others. Stops if their move cannot be finished.
find_open() {
    look "$1"
    open='' leaving='' released=''
    flagged slave "$me" || open=$(marked "$me")
    look "$2"
    flagged master "$me" || stop "${2#*@} is a replica now. Collect and check again"
    open=$(slots_of "$3" in "$open,$(marked "$me")")
    [ -n "$open" ] || return 0
    no_third_party "$open" "$2" "$1"
    look "$1"
    leaving=$(slots_of "$open" in "$(owned "$me")") released=$(slots_of "$open" outside "$(owned "$me")")
    # After a failover of the target, the mark names its former primary.
    for peer in $(say "$me" | tr ' ' '\n' | sed -n 's/.*->-\(.*\)]/\1/p' | sort -u); do
        [ "$peer" = "${2%%@*}" ] || [ "$(field 4 "$(line_of "$peer")")" = "${2%%@*}" ] && continue
        elsewhere=$(slots_of "$leaving" in "$(migrating_to "$peer")")
        [ -z "$elsewhere" ] || stop "${1#*@} moves slots $elsewhere to another node, $peer. Collect and check again"
    done
    if flagged master "$me"; then
        filled_slots "$1" "$released"
        [ -z "$filled" ] || stop "${1#*@} does not own slot $filled, but has keys in it. Collect and check again"
        rehearse "$1" 'CLUSTER SETSLOT'
    else
        [ "$(field 4 "$me")" = "${2%%@*}" ] || stop "${1#*@} is a replica now. Collect and check again"
    fi
    rehearse "$2" 'CLUSTER SETSLOT'
}

# is_unmarked REPLICA PRIMARY SLOTS: whether a synchronised replica has no mark for the slots; if it has, its primary removes it.
is_unmarked() {
    call "$1" INFO replication && [ "$(value master_link_status)" = up ] || return 1
    look "$1"
    stale=$(slots_of "$3" in "$(marked "$me")")
    look "$2"
    mark_slots "$2" "$(slots_of "$stale" outside "$(marked "$me")")" STABLE
    [ -z "$stale" ]
}

# settle SOURCE TARGET SLOTS: ends a move. A Valkey source that became a replica can have copied the mark of its last slot.
settle() {
    await_known "$2" "$3"
    look "$1"
    [ "$(field 4 "$me")" = "${2%%@*}" ] || return 0
    for copy in $(members_at "$1" "$(say "$view" | awk -v a="${1%%@*}" -v b="${2%%@*}" '$4 "" == a || $4 "" == b')" 'fail|fail[?]'); do
        within 15 is_unmarked "$copy" "$2" "$3" || say "  replica ${copy#*@} is still copying, or keeps a mark: check again later"
    done
}

# accept_moved NODE SLOTS: for slots whose move is open. A Clusterwire node that has replaced their target cannot tell
# the moved keys from stale ones, and would refuse these slots.
accept_moved() {
    [ -n "$2" ] || return 0
    ask "$1" INFO server
    # shellcheck disable=SC2046 # a word for each slot
    [ -z "$(value clusterwire_like)" ] || offer "$1" CLUSTER KEPTKEYS ACCEPT $(each_slot "$2")
}

# require_no_revival SOURCE TARGET SLOTS: without MIGRATING at the source, clients cannot delete the keys at the target.
# With --allow outage, a repair must not bring such keys back.
require_no_revival() {
    [ "${allow-}" = outage ] || return 0
    look "$1"
    filled_slots "$2" "$(slots_of "$3" outside "$(marked "$me")")"
    [ -z "$filled" ] || stop "it needs --allow data-loss: ${2#*@} has keys of slots $filled, which ${1#*@} does not" \
        "migrate. Keys that clients have deleted since would reappear"
}

# finish_move SOURCE TARGET SLOTS: finishes the move of those slots that one of the nodes has marked.
finish_move() {
    find_open "$@"
    [ -n "$open" ] || return 0
    if [ -n "$leaving" ]; then
        require_no_revival "$1" "$2" "$leaving"
        rehearse_each_key "$1" "$2" "$leaving"
        require_room "$1" "$2" "$leaving"
        require_no_stranded_keys "$1" "$leaving"
    fi
    accept_moved "$2" "$open"
    for group in $(groups_of "$group_slots" "$released"); do
        hand_over "$1" "$2" "$group"
    done
    if [ -n "$leaving" ]; then
        # After a failover of the source, a Redis target still lists the former primary for the slots that it imports,
        # and can be down for that.
        look "$2"
        mark_slots "$2" "$(slots_of "$leaving" outside "$(owned "$(line_of "$1")"),$(owned "$me")")" "NODE ${1%%@*}"
        require_service "$1" "$2"
        [ -n "${total_slots-}" ] || start_progress "$(count_of "$leaving")"
        move_each_key "$1" "$2" "$leaving"
    fi
    settle "$1" "$2" "$open"
}
