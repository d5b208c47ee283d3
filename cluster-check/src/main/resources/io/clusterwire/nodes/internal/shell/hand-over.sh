# require_drained SOURCE TARGET SLOTS: a target accepts a slot at any time, and the source then deletes its keys of it.
# So the source must have none, and must be a primary that sends all new keys to the target.
require_drained() {
    keyspace "$1"
    for database in $(databases); do
        list_keys "$1" "$database" "$3" 1
        [ -z "$listing" ] || stop "${1#*@} has new keys in slot ${listing%% *}, and keeps the slot. Run the script again"
    done
    look "$1"
    flagged master "$me" || stop "${1#*@} is a replica now. Collect and check again"
    closed=$(slots_of "$3" outside "$(slots_of "$(migrating_to "$2")" in "$(owned "$me")")")
    [ -z "$closed" ] || stop "${1#*@} no longer moves slots $closed to ${2#*@}. Collect and check again"
}

# hand_over SOURCE TARGET SLOTS: gives slots to the target. The target comes first, as the documentation of CLUSTER
# SETSLOT requires, so that a crash leaves no slot without an owner.
hand_over() {
    # A Valkey replica that gets a slot, and only then reads the announcement of the previous slot, gives the slot back.
    # A failover would delete its keys. Repeating IMPORTING makes the target wait for its replicas between two slots.
    inspect "$2"
    mark_slots "$2" "$3" "NODE ${2%%@*}" "$([ "$server" = Redis ] || say "IMPORTING ${1%%@*}")"
    look "$2" # A node announces its slots after its reply. If it crashed before that, the source must keep them.
    look "$1"
    flagged slave "$me" || mark_slots "$1" "$(slots_of "$3" in "$(owned "$me"),$(marked "$me")")" "NODE ${2%%@*}"
}
