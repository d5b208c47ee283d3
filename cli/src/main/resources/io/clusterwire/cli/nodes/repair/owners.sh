# is_copy REPLICA: after a survey, whether it is synchronised with a primary that has replied.
is_copy() {
    look "$1"
    field 1 "$own" | grep -qxF -e "$(field 4 "$me")" && is_synced "$1" "$(field 4 "$me")"
}

# assign PRIMARY SLOTS: gives slots without an owner to the primaries that have their keys; to this one if there are no keys.
assign() {
    survey "$1" -
    free=$(slots_of "$2" outside "$(owned "$own")")
    [ -n "$free" ] || return 0
    for id in $(say "$view" | awk '$3 !~ /handshake/ { print $1 }'); do
        case $gone$live in
            yes* | *" $id@"*) ;;
            *) stop "node $id does not reply, and may have the keys. Start it, or add --gone if it will never return" ;;
        esac
    done
    heir=$1 held='' copied='' shares=''
    for holder in $live; do
        filled_slots "$holder" "$free"
        [ "$hidden" = 0 ] || is_copy "$holder" \
            || stop "replica ${holder#*@} hides $hidden keys, which may be the last of these slots: restore its link, or promote it"
        [ -n "$filled" ] || continue
        if is_primary "$holder"; then
            twice=$(slots_of "$filled" in "$held")
            [ -z "$twice" ] || stop "${holder#*@} and another primary have keys in slots $twice"
            heir=$holder held=$held,$filled shares="$shares $filled=$holder"
        else
            copied=$copied,$filled
        fi
    done
    copied=$(slots_of "$copied" outside "$held")
    [ -z "$copied" ] || stop "only a replica has the keys of slots $copied: promote it"
    for share in "$(slots_of "$free" outside "$held")=$heir" $shares; do
        add_slots "${share#*=}" "${share%%=*}"
        await_known "${share#*=}" "${share%%=*}"
    done
}

# take NODE OTHER SLOTS: the mark makes the node take a new epoch, which all nodes accept.
take() {
    for slot in $(each_slot "$3"); do
        offer "$1" CLUSTER SETSLOT "$slot" IMPORTING "${2%%@*}"
        case $reply in
            OK | *'already the owner'*) ;; # With the mark of an interrupted run, Valkey takes the slot by itself.
            *) stop "$called refused CLUSTER SETSLOT: $reply" ;;
        esac
        send "$1" CLUSTER SETSLOT "$slot" NODE "${1%%@*}"
    done
    await_known "$1" "$3"
}

# claim NODE NODE SLOTS: gives slots that each node ascribes to the other to the one that has the keys.
claim() {
    look "$2"
    free=$(slots_of "$3" outside "$(owned "$me")")
    look "$1"
    free=$(slots_of "$free" outside "$(owned "$me")")
    [ -n "$free" ] || return 0
    no_third_party "$free" "$1" "$2"
    filled_slots "$2" "$free"
    held=$filled
    filled_slots "$1" "$held"
    [ -z "$filled" ] || stop "both nodes have keys in slots $filled"
    take "$2" "$1" "$held"
    take "$1" "$2" "$(slots_of "$free" outside "$held")"
}
