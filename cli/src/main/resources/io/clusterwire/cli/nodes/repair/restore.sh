# follow REPLICA PRIMARY OLD-ID: a replica stays with a primary that has lost its slots if cluster-allow-replica-migration is off.
follow() {
    await "${1#*@} knows ${2#*@}" knows "$1" "$2"
    [ "$(field 4 "$me")" != "$3" ] || send "$1" CLUSTER REPLICATE "${2%%@*}"
}

# prefers_replica STRAY REPLICA...: whether the operator has decided against the copy of the stray node.
prefers_replica() {
    [ $# -gt 1 ] && ! chosen keep "$1" || return 1
    chosen merge "$1" || chosen discard "$1" && return
    shift
    for replica in "$@"; do
        chosen keep "$replica" && return
    done
    return 1
}

# restore STRAY MEMBER OLD-ID SLOTS: gives a primary that lost its nodes.conf its former slots. The replicas of its former id will copy it.
restore() {
    look "$2"
    followers=$(members_at "$2" "$(say "$view" | awk -v id="$3" '$4 "" == id')" 'fail|fail[?]')
    require_no_other_cluster "$1" "$2"
    # shellcheck disable=SC2086 # one word for each replica
    if [ "$view" != "$me" ]; then # An interrupted run has sent the MEET.
        [ -z "$(slots_of "$4" outside "$(owned "$me")")" ] || stop "${1#*@} has joined the cluster without its slots. Collect and check again"
    elif prefers_replica "$1" $followers; then
        promote "$3" TAKEOVER "$1" $followers
        say "  a replica has the slots now. The next check brings ${1#*@} back; give its script the same options"
        return
    else
        reclaim "$@"
    fi
    join_cluster "$1" "$2"
    await_known "$1" "$4"
    for replica in $followers; do
        follow "$replica" "$1" "$3"
    done
}

# More elections than can take place before the node has joined.
epoch_lead=10

# reclaim STRAY MEMBER OLD-ID SLOTS: prepares a node that is still alone, so that its claim to exactly these slots wins.
reclaim() {
    rehearse "$1" 'CLUSTER ADDSLOTS' 'CLUSTER DELSLOTS' 'CLUSTER SET-CONFIG-EPOCH' 'CLUSTER MEET'
    find_ip "$2" "$1"
    for replica in $followers; do
        rehearse "$replica" 'CLUSTER REPLICATE'
    done
    survey "$2" "$3"
    require_down "$3"
    [ "$needs_gone" = no ] || require_witness "$3"
    changed=$(slots_of "$4" outside "$(owned "$(line_of "$3")")")$(slots_of "$4" in "$(owned "$own")")
    [ -z "$changed" ] || stop "the slots have another owner now. Collect and check again"
    old_epoch=$(field 7 "$seen" | sort -n | tail -n 1)
    keyspace "$1"
    say "  $called has $keys keys"
    say "  discards: whatever else node $3 had in slots $4"
    for replica in $followers; do
        require_dispensable "$replica" "$1" "To keep the keys of both, add --merge ${1#*@}: ${replica#*@} is promoted, and gets the keys that it lacks.
  To keep only the copy of ${replica#*@}, add --keep ${replica#*@}"
    done
    ask "$2" CLUSTER INFO
    epoch=$(value cluster_current_epoch)
    [ -n "$epoch" ] || stop "$called: $reply"
    look "$1"
    foreign=$(slots_of "$(owned "$me")" outside "$4")
    if [ -n "$foreign" ]; then # Their owner would lose them, and delete its keys.
        say "  $called also has keys in slots $foreign of other shards. They stay there, and the next check reports them"
        # shellcheck disable=SC2046 # one word for each slot
        send "$1" CLUSTER DELSLOTS $(each_slot "$foreign")
    fi
    add_slots "$1" "$(slots_of "$4" outside "$(owned "$me")")"
    # With a smaller epoch than its former id, or than a replica that is elected meanwhile, it would lose the slots and delete their keys.
    [ "$(field 7 "$me")" -gt "$old_epoch" ] || send "$1" CLUSTER SET-CONFIG-EPOCH $((epoch + epoch_lead))
}
