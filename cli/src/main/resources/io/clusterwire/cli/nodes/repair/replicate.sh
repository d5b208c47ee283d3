# require_other_copy REPLICA SLOT: stops unless the replica is in the shard of the slot, whose primary has the keys too.
require_other_copy() {
    find_owner "$1" "$2"
    if [ "$owner" = "$primary" ]; then # It follows another replica of its shard.
        is_synced "$1" "$followed" \
            || require_dispensable "$1" "$owner" "To keep them, SAVE at ${1#*@} and copy its data files"
        return
    fi
    [ "$followed" = "${owner%%@*}" ] || stop "${1#*@} is in another shard now. Collect and check again"
    if is_synced "$1" "$owner"; then
        keyspace "$1"
        say "  discards: the $keys keys of $called, which are a current copy of ${owner#*@}"
    else
        require_dispensable "$1" "$owner" "To keep them, promote it: CLUSTER FAILOVER TAKEOVER at ${1#*@}, which discards the keys of ${owner#*@}"
    fi
    ask "$owner" INFO replication
    [ "$(say "$reply" | grep -c state=online)" -gt 1 ] || say "  $called has no second copy until a later step gives it a replica"
}

# replicate NODE SLOT FORMER-SLOT|-: makes a node a replica of the owner of the slot. It is in the shard of the former slot, or empty.
replicate() {
    find_owner "$1" "$2"
    primary=$owner
    [ "$primary" != "$1" ] || return 0 # A later step has promoted it.
    look "$1"
    followed=$(field 4 "$me")
    if [ "$followed" != "${primary%%@*}" ]; then
        if flagged master "$me"; then
            [ -z "$(owned "$me")$(marked "$me")" ] || stop "${1#*@} owns or imports slots now. Collect and check again"
            keyspace "$1"
            [ "$keys" = 0 ] || postpone "$called has $keys keys, which a replica would lose. Collect and check again"
        elif [ "$3" = - ] || { [ "$3" = "$2" ] && flagged master "$(line_of "$followed")"; }; then
            stop "${1#*@} is in another shard now. Collect and check again"
        else
            require_other_copy "$1" "$3"
        fi
        rehearse "$1" 'CLUSTER REPLICATE'
        require_room_for_copy "$1" "$primary"
        send "$1" CLUSTER REPLICATE "${primary%%@*}"
    fi
    await_sync "$1" "$primary"
}
