# is_copy REPLICA: after a survey, whether it is synchronised with a primary that has replied.
is_copy() {
    look "$1"
    field 1 "$own" | grep -qxF -e "$(field 4 "$me")" && is_synced "$1" "$(field 4 "$me")"
}

# find_holders SLOTS: after a survey, finds the primaries with keys in slots that nobody serves. Sets $shares as SLOTS=NODE..., $held, and $heir to one of them.
find_holders() {
    held='' copied='' shares='' holders=''
    for holder in $live; do
        if chosen keep "$holder"; then holders="$holder $holders"; else holders="$holders $holder"; fi
    done
    for holder in $holders; do
        filled_slots "$holder" "$1"
        [ "$hidden" = 0 ] || require_no_obstacle
        [ "$hidden" = 0 ] || is_copy "$holder" \
            || stop "replica ${holder#*@} hides $hidden keys, which may be the last of these slots: restore its link (check masterauth), or promote it"
        [ -n "$filled" ] || continue
        if is_primary "$holder"; then
            twice=$(slots_of "$filled" in "$held")
            [ -z "$twice" ] || chosen keep "${holders%% *}" || stop "${holder#*@} and another primary have keys in slots $twice." \
                "Add --keep HOST:PORT for the one that is to own them; the next check then moves the keys of the other"
            filled=$(slots_of "$filled" outside "$held")
            heir=$holder held=$held,$filled shares="$shares $filled=$holder"
        else
            copied=$copied,$filled
        fi
    done
    copied=$(slots_of "$copied" outside "$held")
    [ -z "$copied" ] || stop "only a replica has the keys of slots $copied: promote it"
}

# assign PRIMARY SLOTS: gives slots without an owner to the primaries that have their keys; to this one if there are no keys.
assign() {
    survey "$1" -
    unowned=$(slots_of "$2" outside "$(owned "$own")")
    [ -n "$unowned" ] || return 0
    for id in $(say "$view" | awk '$3 !~ /handshake/ { print $1 }'); do
        case $gone$live in
            *" $id@"*) ;;
            yes*) ! flagged master "$(line_of "$id")" || require_witness "$id" ;;
            *) stop "node $id does not reply, and may have the keys. Start it, or add --gone if it will never return.
  $start_caution: first promote a replica that has newer data" ;;
        esac
    done
    others=$(say "$view" | awk -v ids="$live" '!index(ids, " " $1 "@") && $8 == "connected" && $3 !~ /fail($|[,?])/')
    [ -z "$(slots_of "$unowned" in "$(owned "$others")")" ] || stop "a slot has an owner now. Collect and check again"
    heir=$1
    rehearse "$1" 'CLUSTER ADDSLOTS'
    find_holders "$unowned"
    for share in $shares; do
        rehearse "${share#*=}" 'CLUSTER ADDSLOTS'
    done
    for share in "$(slots_of "$unowned" outside "$held")=$heir" $shares; do
        add_slots "${share#*=}" "${share%%=*}"
        await_known "${share#*=}" "${share%%=*}"
    done
}

# take NODE OTHER SLOTS: the mark makes the node take a new epoch, which all nodes accept.
take() {
    for group in $(groups_of "$group_slots" "$3"); do
        permit "send to ${1#*@}: CLUSTER SETSLOT ${group%%,*} IMPORTING ${2%%@*}"
        ask_all "$1" 0 "$(for_slots "$group" 'CLUSTER SETSLOT' "IMPORTING ${2%%@*}")" \
            $((group_slots / slots_per_second))
        # With the mark of an interrupted run, Valkey takes the slot by itself.
        refusal=$(say "$reply" | sed '/^OK$/d; /already the owner/d; s/^(error) //' | head -n 1)
        [ -z "$refusal" ] || stop "${1#*@} refused CLUSTER SETSLOT: $refusal"
        mark_slots "$1" "$group" "NODE ${1%%@*}"
    done
    await_known "$1" "$3"
}

# claim NODE NODE SLOTS: gives slots that each node ascribes to the other to the one that has the keys.
claim() {
    look "$2"
    unowned=$(slots_of "$3" outside "$(owned "$me")")
    look "$1"
    unowned=$(slots_of "$unowned" outside "$(owned "$me")")
    [ -n "$unowned" ] || return 0
    no_third_party "$unowned" "$1" "$2"
    rehearse "$1" 'CLUSTER SETSLOT'
    rehearse "$2" 'CLUSTER SETSLOT'
    filled_slots "$2" "$unowned"
    held=$filled
    filled_slots "$1" "$held"
    if chosen keep "$1"; then
        held=$(slots_of "$held" outside "$filled")
    elif [ -n "$filled" ] && ! chosen keep "$2"; then
        stop "both nodes have keys in slots $filled. Add --keep HOST:PORT for the one that is to own them; the next check then moves the keys of the other"
    fi
    take "$2" "$1" "$held"
    take "$1" "$2" "$(slots_of "$unowned" outside "$held")"
}
