# Moves keys of a slot in the server, where no byte of a key is special, and returns how many are left.
migrate="local keys = redis.call('CLUSTER', 'GETKEYSINSLOT', ARGV[1], 100)
if #keys > 0 then
    local words = {'MIGRATE', ARGV[2], ARGV[3], '', ARGV[4], 5000}
    if ARGV[6] ~= '' and ARGV[5] ~= '' then
        words[7], words[8], words[9] = 'AUTH2', ARGV[5], ARGV[6]
    elseif ARGV[6] ~= '' then
        words[7], words[8] = 'AUTH', ARGV[6]
    end
    words[#words + 1] = 'KEYS'
    for _, key in ipairs(keys) do words[#words + 1] = key end
    if redis.replicate_commands then redis.replicate_commands() end
    redis.call(unpack(words))
end
return redis.call('CLUSTER', 'COUNTKEYSINSLOT', ARGV[1])"

# move_keys SOURCE TARGET SLOT DATABASE
move_keys() {
    left='' destination=${2#*@}
    while [ "$left" != 0 ]; do
        offer "$1" -x -n "$4" EVAL "$migrate" 0 "$3" "${destination%:*}" "${destination##*:}" "$4" "${MIGRATE_USER-$user}"
        case $reply in
            *BUSYKEY*) stop "$reply. Both nodes have a key of this name: delete the wrong one, and run the script again" ;;
            *NOAUTH* | *WRONGPASS*) stop "$reply. Set REDISCLI_AUTH here: the source needs it to reach the target" ;;
            '' | *[!0-9]*) stop "$reply" ;;
        esac
        [ -z "$left" ] || [ "$reply" -lt "$left" ] || stop "$reply keys do not move"
        left=$reply
    done
}

# move_slot SOURCE TARGET SLOT: moves a slot that the source owns, key by key.
move_slot() {
    place="slot $3"
    send "$2" CLUSTER SETSLOT "$3" IMPORTING "${1%%@*}"
    send "$1" CLUSTER SETSLOT "$3" MIGRATING "${2%%@*}"
    keyspace "$1"
    for database in $(databases); do
        move_keys "$1" "$2" "$3" "$database"
    done
    # The source first: it refuses while it has keys. The target would not, and the source would delete them.
    send "$1" CLUSTER SETSLOT "$3" NODE "${2%%@*}"
    send "$2" CLUSTER SETSLOT "$3" NODE "${2%%@*}"
}

# finish_slot SOURCE TARGET SLOT: continues a move from wherever it was interrupted.
finish_slot() {
    place="slot $3"
    look "$1"
    if [ -n "$(slots_of "$3" in "$(owned "$me")")" ]; then
        peer=$(say "$me" | sed -n "s/.*\[$3->-\([^]]*\)].*/\1/p")
        case ${2%%@*} in
            "${peer:-${2%%@*}}" | "$(field 4 "$(line_of "$peer")")") move_slot "$@" ;;
            *) stop "${1#*@} moves it to another node, $peer. Collect and check again" ;;
        esac
    elif flagged master "$me"; then
        filled_slots "$1" "$3"
        [ -z "$filled" ] || stop "${1#*@} does not own the slot, but has keys in it"
        send "$1" CLUSTER SETSLOT "$3" NODE "${2%%@*}"
        send "$2" CLUSTER SETSLOT "$3" NODE "${2%%@*}"
    else # A source becomes a replica of the target with its last slot.
        [ "$(field 4 "$me")" = "${2%%@*}" ] || stop "${1#*@} is a replica now. Collect and check again"
        send "$2" CLUSTER SETSLOT "$3" NODE "${2%%@*}"
    fi
}

# is_unmarked REPLICA PRIMARY SLOTS: whether a synchronised replica has no mark for the slots; if it has, its primary removes it.
is_unmarked() {
    call "$1" INFO replication && [ "$(value master_link_status)" = up ] || return 1
    look "$1"
    stale=$(slots_of "$3" in "$(marked "$me")")
    look "$2"
    for slot in $(each_slot "$(slots_of "$stale" outside "$(marked "$me")")"); do
        send "$2" CLUSTER SETSLOT "$slot" STABLE
    done
    [ -z "$stale" ]
}

# settle SOURCE TARGET SLOTS: ends a move. A Valkey source that became a replica can have copied the mark of its last slot.
settle() {
    await_known "$2" "$3"
    look "$1"
    [ "$(field 4 "$me")" = "${2%%@*}" ] || return 0
    for copy in $(members "$(say "$view" | awk -v a="${1%%@*}" -v b="${2%%@*}" '$4 "" == a || $4 "" == b')" 'fail|fail[?]'); do
        within 15 is_unmarked "$copy" "$2" "$3" || say "  replica ${copy#*@} is still copying, or keeps a mark: check again later"
    done
}

# finish_move SOURCE TARGET SLOTS: finishes the move of those slots that one of the nodes has marked.
finish_move() {
    look "$1"
    open=
    flagged slave "$me" || open=$(marked "$me")
    look "$2"
    flagged master "$me" || stop "${2#*@} is a replica now. Collect and check again"
    open=$(slots_of "$3" in "$open,$(marked "$me")")
    [ -n "$open" ] || return 0
    no_third_party "$open" "$2" "$1"
    for slot in $(each_slot "$open"); do
        finish_slot "$1" "$2" "$slot"
    done
    settle "$1" "$2" "$open"
}
