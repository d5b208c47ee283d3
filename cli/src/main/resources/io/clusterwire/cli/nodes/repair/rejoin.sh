has_no_slots() {
    look "$1"
    [ -z "$(owned "$me")" ]
}

# ensure_claims_lose STRAY: the stray node claims the slots of its old keys. Where a claim wins, the owner deletes the current keys.
ensure_claims_lose() {
    claimed=$(owned "$me")
    [ "$(field 7 "$me")" = 0 ] || stop "${1#*@} claims slots with epoch $(field 7 "$me"), and could take them from their owner." \
        "SAVE its keys, restart it without its nodes.conf, and collect and check again"
    stray_keys=yes
    look "$owner"
    foreign=$(slots_of "$claimed" outside "$(owned "$me")")
    survey "$owner" - 'fail|fail[?]|slave'
    claimed=$(slots_of "$claimed" outside "$(owned "$(say "$own" | awk -v id="${1%%@*}" '$1 "" != id')")")
    [ -z "$claimed" ] || postpone "${1#*@} may have the only keys of slots $claimed, which nobody serves. Collect and check again"
    # Of two primaries with the same epoch, one takes the greatest: that must not be the stray node.
    colliding=''
    for primary in $live; do
        if [ "${primary%%@*}" != "${1%%@*}" ] && is_primary "$primary" && [ "$(field 7 "$me")" = 0 ]; then
            colliding="$colliding $primary"
            rehearse "$primary" 'CLUSTER BUMPEPOCH'
        fi
    done
    if chosen keep "$1"; then
        merge_keys "$1" "$owner" REPLACE
    elif chosen merge "$1"; then
        merge_keys "$1" "$owner"
    else
        merging="To keep the keys that only ${1#*@} has, add --merge ${1#*@}: it copies them into the cluster."
        [ -z "$foreign" ] || chosen discard "$1" || stop "${1#*@} has keys in slots $foreign of other shards, and this step would discard them." \
            "They are left from an interrupted move, or older than a reshard.
  $merging
  To give them up, add --discard ${1#*@}"
        require_dispensable "$1" "$owner" "$merging
  To keep its values too, in place of those in the cluster, add --keep ${1#*@}"
    fi
    for primary in $colliding; do
        send "$primary" CLUSTER BUMPEPOCH
    done
}

# require_known_cluster MEMBER: stops if the member may have left the cluster of the dump. A node keeps its id in another
# cluster. Each line of $known_peers has the ids of a member and of one of its peers. $known_nodes has all ids.
require_known_cluster() {
    look "$1"
    former_peers=$(say "${known_peers-}" | awk -v id="${1%%@*}" '$1 "" == id { print $2 }')
    [ -z "$former_peers" ] || [ "$(unlisted_nodes "$former_peers" "$view")" != "$former_peers" ] \
        || stop "${1#*@} lists no other node of the dump, and can be in another cluster now. Collect and check again"
    slot_owners=$(say "$view" | awk '$9 ~ /^[0-9]/')
    [ -n "${known_nodes-}" ] && [ -n "$slot_owners" ] || return 0
    [ "$(unlisted_nodes "$slot_owners" "$known_nodes")" != "$slot_owners" ] \
        || stop "${1#*@} can be in another cluster now: there, no node of the dump owns a slot. Collect and check again"
}

# rejoin STRAY MEMBER SLOT: makes a node that lost its nodes.conf a replica of the owner of the slot.
rejoin() {
    require_known_cluster "$2"
    find_owner "$2" "$3"
    [ "${owner%%@*}" != "${1%%@*}" ] || return 0
    require_no_other_cluster "$1" "$owner"
    rehearse "$1" 'CLUSTER MEET' 'CLUSTER REPLICATE'
    find_ip "$owner" "$1"
    require_room_for_copy "$1" "$owner"
    has_no_slots "$1" || ensure_claims_lose "$1"
    join_cluster "$1" "$owner"
    await "${1#*@} has given up its slots" has_no_slots "$1"
    if [ "$(field 4 "$me")" != "${owner%%@*}" ]; then
        flagged master "$me" || [ -n "${stray_keys-}" ] || stop "${1#*@} is a replica in another shard now. Collect and check again"
        send "$1" CLUSTER REPLICATE "${owner%%@*}"
    fi
    await_sync "$1" "$owner"
}
