# is_replaced REPLICA: whether the replica, or another one that it follows, has the slots of $old. Sets $successor.
is_replaced() {
    successor=$1
    if ! is_primary "$1"; then
        [ "$(field 4 "$me")" != "$old" ] || return 1
        successor=$(members "$(line_of "$(field 4 "$me")")" 'fail|fail[?]|slave')
    fi
    [ -n "$successor" ] && [ -n "$(owned "$(line_of "$successor")")" ] && [ -z "$(owned "$(line_of "$old")")" ]
}

# choose REPLICA...: sets $best to the replica of $old with the greatest offset, if possible one with keys.
choose() {
    best='' best_offset=-2 best_keys=0
    for replica in "$@"; do
        look "$replica"
        [ "$(field 4 "$me")" = "$old" ] || continue
        keyspace "$replica"
        ask "$replica" INFO replication
        offset=$(value slave_repl_offset)
        say "  $called has $keys keys, offset $offset"
        [ "$keys" != 0 ] || offset=-1
        [ "${offset:-0}" -le "$best_offset" ] || best=$replica best_offset=${offset:-0} best_keys=$keys
    done
}

# elect FORCE|TAKEOVER STRAY|- REPLICA...: checks the conditions, and starts one failover.
elect() {
    how=$1 stray=$2
    shift 2
    choose "$@"
    survey "${best:-$1}" "$old"
    is_replaced "$1" && return
    [ -n "$best" ] || stop "${1#*@} is no replica of $old any more. Collect and check again"
    require_down "$old"
    if [ -n "$(slots_of "$(owned "$(line_of "$old")")" in "$(owned "$own")")" ]; then
        within 10 is_replaced "$1" || stop "another node serves slots of $old. Collect and check again"
        return
    fi
    if [ "$best_keys" = 0 ]; then
        keys=unknown
        [ "$stray" = - ] || { look "$stray"; keyspace "$stray"; }
        [ "$keys" = 0 ] || stop "${best#*@} has no keys, and the old primary would delete its own. Start the old primary;" \
            "if the shard is really empty, send CLUSTER FAILOVER $how yourself"
        say "  neither the replica nor the former primary has keys: the slots will be empty"
        look "$best"
    fi
    # An election is safer, and possible if a majority of the voters replies and knows the old primary.
    votes=$(say "$own" | awk '$9 ~ /^[0-9]/ { n++ } END { print n + 0 }')
    voters=$(say "$view" | awk '$9 ~ /^[0-9]/ { n++ } END { print n + 0 }')
    if [ $((2 * votes)) -le "$voters" ]; then
        [ "$how" = TAKEOVER ] || stop "only $votes of $voters voters reply. Collect and check again"
    elif ! say "$seen" | grep -qx unknown; then
        how=FORCE
    fi
    offer "$best" CLUSTER FAILOVER "$how"
    refusal=$reply
    [ "$reply" = OK ] || is_replaced "$best" || stop "${best#*@} refused CLUSTER FAILOVER: $refusal"
}

# promote OLD-ID|- FORCE|TAKEOVER STRAY|- REPLICA...: replaces a primary that is down. STRAY is that primary under its new id.
promote() {
    old=$1 attempts=0
    shift
    if [ "$old" = - ] && ! is_primary "$3"; then # The other nodes have forgotten it.
        old=$(field 4 "$me")
    fi
    # Voters ignore a second request within two node timeouts.
    until within $((attempts > 0 ? 10 : 0)) is_replaced "$3"; do
        attempts=$((attempts + 1))
        [ "$attempts" -le 8 ] || stop "no replica was elected. Read the log of ${best#*@}"
        elect "$@"
    done
    await_known "$successor"
}
