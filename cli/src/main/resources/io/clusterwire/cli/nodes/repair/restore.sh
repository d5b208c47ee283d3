# restore STRAY MEMBER OLD-ID SLOTS: gives a primary that lost its nodes.conf, and has no replica, its former slots.
restore() {
    require_no_other_cluster "$1" "$2"
    if [ "$view" = "$me" ]; then # Otherwise an interrupted run has sent the MEET.
        survey "$2" "$3"
        require_down "$3"
        changed=$(slots_of "$4" outside "$(owned "$(line_of "$3")")")$(slots_of "$4" in "$(owned "$own")")
        [ -z "$changed" ] || stop "the slots have another owner now. Collect and check again"
        old_epoch=$(field 7 "$seen" | sort -n | tail -n 1)
        for replica in $(members "$(say "$view" | awk -v id="$3" '$4 "" == id')" 'fail|fail[?]'); do
            keyspace "$replica"
            [ "$keys" = 0 ] || stop "replica $called has $keys keys. Collect and check again"
        done
        ask "$2" CLUSTER INFO
        epoch=$(value cluster_current_epoch)
        [ -n "$epoch" ] || stop "$called: $reply"
        keyspace "$1"
        say "  $called has $keys keys"
        look "$1"
        foreign=$(slots_of "$(owned "$me")" outside "$4")
        [ -z "$foreign" ] || stop "$called also claims slots $foreign, whose owner would delete its keys"
        add_slots "$1" "$(slots_of "$4" outside "$(owned "$me")")"
        # With a smaller epoch than its former id it would lose the slots, and delete their keys.
        [ "$(field 7 "$me")" -gt "$old_epoch" ] || send "$1" CLUSTER SET-CONFIG-EPOCH $((epoch + 1))
    elif [ -n "$(slots_of "$4" outside "$(owned "$me")")" ]; then
        stop "${1#*@} has joined the cluster without its slots. Collect and check again"
    fi
    join_cluster "$1" "$2"
    await_known "$1" "$4"
}
