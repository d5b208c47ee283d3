# send_back HOLDER SLOT: moves the keys of a slot to its owner. The holder can use them only while it imports the slot.
send_back() {
    find_owner "$1" "$2"
    if [ -n "$(slots_of "$2" in "$(marked "$me")")" ]; then
        peer=$(line_of "$(say "$me" | sed -n "s/.*\[$2->-\([^]]*\)].*/\1/p")")
        if ! flagged 'fail|fail[?]|noaddr' "$peer" || [ -n "$(owned "$peer")" ]; then
            waiting="$waiting $2"
            return
        fi
        say "  ${owner#*@} moves slot $2 to a node that is down and has been replaced: cancelling that"
        send "$owner" CLUSTER SETSLOT "$2" STABLE
    fi
    require_service "$1" "$owner"
    send "$1" CLUSTER SETSLOT "$2" IMPORTING "${owner%%@*}"
    require_room "$1" "$owner" "$2"
    tight=no
    keyspace "$1"
    for database in $(databases); do
        move_keys "$1" "$owner" "$2" "$database" "$owner"
    done
    send "$1" CLUSTER SETSLOT "$2" STABLE
}

# gather HOLDER: moves keys that a primary has in slots of other primaries to these owners.
gather() {
    is_primary "$1" || stop "${1#*@} is a replica now. Collect and check again"
    await "an atomic migration ends" is_idle "$1" "$1"
    stranded_slots "$1"
    [ -z "$filled" ] || say "  ${1#*@} has keys in slots $filled, which it does not own"
    look "$1"
    waiting=
    # An interrupted run leaves a slot IMPORTING.
    for slot in $(each_slot "$(slots_of "$filled,$(marked "$me")" outside "$(owned "$me")")"); do
        send_back "$1" "$slot"
    done
    [ -z "$waiting" ] || postpone "the keys of slots$waiting stay, because these slots are being moved. Collect and check again"
}
