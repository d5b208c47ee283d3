# is_ready REPLICA PRIMARY: the failover of an interrupted run can end at any moment.
is_ready() {
    is_synced "$1" "$2" || is_primary "$1"
}

# fail_over REPLICA PRIMARY: exchanges their roles without losing a write.
fail_over() {
    attempts=0
    until within $((attempts > 0 ? 15 : 0)) is_primary "$1"; do
        attempts=$((attempts + 1))
        [ "$attempts" -le 3 ] || stop "${1#*@} was not elected. Read its log"
        [ "$(field 4 "$me")" = "${2%%@*}" ] || stop "${1#*@} is no replica of ${2#*@}"
        marks=$(marked "$me")
        is_primary "$2" || is_primary "$1" || stop "${2#*@} is no primary any more. Collect and check again"
        [ -z "$marks$(marked "$me")" ] || stop "the shard has open slots. Collect and check again"
        rehearse "$1" 'CLUSTER FAILOVER'
        inspect "$1"
        if [ "$server" = Valkey ] && is_primary "$2"; then
            stranded_slots "$2"
            [ -z "$filled" ] || stop "${2#*@} has stranded keys in slots $filled, which Valkey deletes at a failover. Collect and check again"
        fi
        await "${1#*@} has a copy of ${2#*@}" is_ready "$1" "$2"
        await_known "$1"
        offer "$1" CLUSTER FAILOVER
        refusal=$reply
        [ "$reply" = OK ] || is_primary "$1" || stop "${1#*@} refused CLUSTER FAILOVER: $refusal"
    done
    await_sync "$2" "$1"
    await_known "$1"
}
