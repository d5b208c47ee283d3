# fail_over REPLICA PRIMARY: exchanges their roles without losing a write.
fail_over() {
    attempts=0
    until within $((attempts > 0 ? 15 : 0)) is_primary "$1"; do
        attempts=$((attempts + 1))
        [ "$attempts" -le 3 ] || stop "${1#*@} was not elected. Read its log"
        [ "$(field 4 "$me")" = "${2%%@*}" ] || stop "${1#*@} is no replica of ${2#*@}"
        marks=$(marked "$me")
        is_primary "$2" || stop "${2#*@} is no primary any more. Collect and check again"
        [ -z "$marks$(marked "$me")" ] || stop "the shard has open slots. Collect and check again"
        await_sync "$1" "$2"
        send "$1" CLUSTER FAILOVER
    done
    await_sync "$2" "$1"
    await_known "$1"
}
