# add_slots NODE SLOTS
add_slots() {
    [ -n "$2" ] || return 0
    # shellcheck disable=SC2046 # one word for each slot
    send "$1" CLUSTER ADDSLOTS $(each_slot "$2")
}
