# add_slots NODE SLOTS: gives the node slots that no running node claims. Its own view can still list a former owner.
add_slots() {
    [ -n "$2" ] || return 0
    look "$1"
    listed=$(slots_of "$2" in "$(owned "$view")")
    # shellcheck disable=SC2046 # one word for each slot
    [ -z "$listed" ] || send "$1" CLUSTER DELSLOTS $(each_slot "$listed")
    # shellcheck disable=SC2046
    send "$1" CLUSTER ADDSLOTS $(each_slot "$2")
}
