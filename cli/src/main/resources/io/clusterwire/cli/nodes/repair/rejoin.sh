has_no_slots() {
    look "$1"
    [ -z "$(owned "$me")" ]
}

# ensure_claims_lose STRAY: the stray node claims the slots of its old keys. Where a claim wins, the owner deletes the current keys.
ensure_claims_lose() {
    claimed=$(owned "$me")
    [ "$(field 7 "$me")" = 0 ] || stop "${1#*@} claims slots with epoch $(field 7 "$me"), and could take them from their owner"
    keyspace "$1"
    stray_keys=$keys
    keyspace "$owner"
    say "  the $stray_keys keys of ${1#*@} are replaced by the $keys keys of ${owner#*@}"
    [ "$stray_keys" = 0 ] || [ "$keys" != 0 ] || stop "${1#*@} has the only keys of the shard. Save its data files first"
    survey "$owner" - 'fail|fail[?]|slave'
    claimed=$(slots_of "$claimed" outside "$(owned "$(say "$own" | grep -v "^${1%%@*} ")")")
    [ -z "$claimed" ] || stop "${1#*@} may have the only keys of slots $claimed, which nobody serves"
    # Of two primaries with the same epoch, one takes the greatest: that must not be the stray node.
    for primary in $live; do
        if [ "${primary%%@*}" != "${1%%@*}" ] && is_primary "$primary" && [ "$(field 7 "$me")" = 0 ]; then
            send "$primary" CLUSTER BUMPEPOCH
        fi
    done
}

# rejoin STRAY MEMBER SLOT: makes a node that lost its nodes.conf a replica of the owner of the slot.
rejoin() {
    find_owner "$2" "$3"
    [ "${owner%%@*}" != "${1%%@*}" ] || return 0
    require_no_other_cluster "$1" "$owner"
    has_no_slots "$1" || ensure_claims_lose "$1"
    join_cluster "$1" "$owner"
    await "${1#*@} has given up its slots" has_no_slots "$1"
    if [ "$(field 4 "$me")" != "${owner%%@*}" ]; then
        flagged master "$me" || [ -n "${stray_keys-}" ] || stop "${1#*@} is a replica in another shard now. Collect and check again"
        send "$1" CLUSTER REPLICATE "${owner%%@*}"
    fi
    await_sync "$1" "$owner"
}
