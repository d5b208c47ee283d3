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
    [ "$owner" = "$rehearsed_owner" ] || rehearse_gathering "$1" "$2"
    look "$1"
    was_open=$(slots_of "$2" in "$(marked "$me")")
    send "$1" CLUSTER SETSLOT "$2" IMPORTING "${owner%%@*}"
    require_room "$1" "$owner" "$2" # Redis shows the keys only now.
    [ -z "$obstacles" ] || [ -n "$was_open" ] || ask "$1" CLUSTER SETSLOT "$2" STABLE
    require_no_obstacle
    move_keys "$1" "$owner" "$2" "$owner"
    send "$1" CLUSTER SETSLOT "$2" STABLE
}

# rehearse_gathering HOLDER SLOTS: checks that $owner can get the keys of these slots.
rehearse_gathering() {
    rehearsed_owner=$owner
    rehearse_migration "$1" "$owner" "$2"
    require_room "$1" "$owner" "$2"
}

# gather HOLDER: moves keys that a primary has in slots of other primaries to these owners.
gather() {
    is_primary "$1" || stop "${1#*@} is a replica now. Collect and check again"
    await "an atomic migration ends" is_idle "$1" "$1"
    rehearse "$1" 'CLUSTER SETSLOT' 'CLUSTER GETKEYSINSLOT' MIGRATE ASKING
    # A dry run ends before it knows the owners of hidden keys.
    if [ "$allowed" = no ] && hides_keys "$1" && look "$1"; then
        set_login "$1"
        for owner in $(members "$(say "$view" | awk 'NF > 8')" 'myself|fail|fail[?]'); do
            require_login "$owner"
        done
    fi
    stranded_slots "$1"
    [ -z "$filled" ] || say "  ${1#*@} has keys in slots $filled, which it does not own"
    look "$1"
    # An interrupted run leaves a slot IMPORTING.
    stranded=$(slots_of "$filled,$(marked "$me")" outside "$(owned "$me")") waiting='' rehearsed_owner='' holder_view=$view
    [ "$hidden" = 0 ] || require_no_obstacle
    for owner in $(members "$holder_view" 'myself|slave|fail|fail[?]|noaddr|handshake'); do
        share=$(slots_of "$stranded" in "$(owned "$(say "$holder_view" | grep "^${owner%%@*} ")")")
        [ -z "$share" ] || rehearse_gathering "$1" "$share"
    done
    for slot in $(each_slot "$stranded"); do
        send_back "$1" "$slot"
    done
    [ -z "$waiting" ] || postpone "the keys of slots$waiting stay, because these slots are being moved. Collect and check again"
}
