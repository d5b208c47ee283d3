# require_other_copy REPLICA SLOT: stops unless the replica is in the shard of the slot, whose primary has the keys too.
require_other_copy() {
    keyspace "$1"
    replica_keys=$keys
    find_owner "$1" "$2"
    [ "$owner" != "$primary" ] || return 0
    [ "$followed" = "${owner%%@*}" ] || stop "${1#*@} is in another shard now. Collect and check again"
    keyspace "$owner"
    [ "$keys" != 0 ] || [ "$replica_keys" = 0 ] || stop "${1#*@} has the only keys of its shard"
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
        if flagged master "$me"; then # The server refuses if it has keys.
            [ -z "$(owned "$me")$(marked "$me")" ] || stop "${1#*@} owns or imports slots now. Collect and check again"
        elif [ "$3" = - ] || { [ "$3" = "$2" ] && flagged master "$(line_of "$followed")"; }; then
            stop "${1#*@} is in another shard now. Collect and check again"
        else
            require_other_copy "$1" "$3"
        fi
        send "$1" CLUSTER REPLICATE "${primary%%@*}"
    fi
    await_sync "$1" "$primary"
}
