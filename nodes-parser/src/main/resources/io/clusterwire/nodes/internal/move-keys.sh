# Moves keys of a slot in the server, where no byte of a key is special, and returns how many are left. The server is blocked meanwhile, so one
# call ends after 500 keys or 4 MB, and before it has sent half of ARGV[5] bytes.
migrate="if redis.replicate_commands then redis.replicate_commands() end
local keys, room, bytes = redis.call('CLUSTER', 'GETKEYSINSLOT', ARGV[1], 500), tonumber(ARGV[5]), 0
if #keys > 0 then
    local words = {'MIGRATE', ARGV[2], ARGV[3], '', ARGV[4], 5000}
    if ARGV[7] ~= '' and ARGV[6] ~= '' then
        words[7], words[8], words[9] = 'AUTH2', ARGV[6], ARGV[7]
    elseif ARGV[7] ~= '' then
        words[7], words[8] = 'AUTH', ARGV[7]
    end
    words[#words + 1] = 'KEYS'
    for i, key in ipairs(keys) do
        bytes = bytes + (tonumber(redis.pcall('MEMORY', 'USAGE', key)) or 40000)
        local full = room and 2 * bytes > room
        if full and i == 1 then return 'FULL' end
        if full or (bytes > 4000000 and i > 1) then break end
        words[#words + 1] = key
    end
    redis.call(unpack(words))
end
return redis.call('CLUSTER', 'COUNTKEYSINSLOT', ARGV[1])"

# move_keys SOURCE TARGET SLOT DATABASE OWNER: if memory is tight, it reads the free memory of the target before each batch.
move_keys() {
    left='' destination=${2#*@} room=any
    while [ "$left" != 0 ]; do
        [ "$tight" = no ] || { inspect "$2"; room=$((free - limit / 200)); }
        offer "$1" -x -n "$4" EVAL "$migrate" 0 "$3" "${destination%:*}" "${destination##*:}" "$4" "$room" "${MIGRATE_USER-$user}"
        case $reply in
            *BUSYKEY*) resolve_duplicates "$@"; left=''; continue ;;
            FULL) no_room "$2" "$destination has only $(megabytes "$free") of memory left. All keys can be read, and the slot stays open" ;;
            *OOM*) stop "$reply. Raise maxmemory at $destination, and run the script again" ;;
            *NOAUTH* | *WRONGPASS*) stop "$reply. Set REDISCLI_AUTH here: the source needs it to reach the target" ;;
            *CLUSTERDOWN*) stop "$reply. Collect and check again" ;;
            *IOERR*) stop "$reply. Check that ${1#*@} reaches $destination, and run the script again" ;;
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
        move_keys "$1" "$2" "$3" "$database" "$1"
    done
    # The source first: it refuses while it has keys. The target would not, and the source would delete them.
    send "$1" CLUSTER SETSLOT "$3" NODE "${2%%@*}"
    send "$2" CLUSTER SETSLOT "$3" NODE "${2%%@*}"
}

has_no_stranded_keys() {
    stranded_slots "$1"
    [ -z "$filled" ]
}

# prepare_move SOURCE TARGET SLOTS: the preflight for slots that the source owns.
prepare_move() {
    require_service "$1" "$2"
    require_room "$1" "$2" "$3"
    look "$1"
    [ -z "$(slots_of "$(owned "$me")" outside "$3")" ] || return 0
    # With its last slot the source becomes a replica, and drops all keys. Redis deletes those of an earlier move in the background.
    within 5 has_no_stranded_keys "$1" \
        || postpone "${1#*@} would become a replica, and lose its stranded keys of slots $filled. Collect and check again"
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
        [ -z "$filled" ] || stop "${1#*@} does not own the slot, but has keys in it. Collect and check again"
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
    look "$1"
    leaving=$(slots_of "$open" in "$(owned "$me")")
    # After a failover of the source, a Redis target still lists the former primary for the slots that it imports, and can be down for that.
    look "$2"
    for slot in $(each_slot "$(slots_of "$leaving" outside "$(owned "$(line_of "$1")"),$(owned "$me")")"); do
        send "$2" CLUSTER SETSLOT "$slot" NODE "${1%%@*}"
    done
    [ -z "$leaving" ] || prepare_move "$1" "$2" "$leaving"
    for slot in $(each_slot "$open"); do
        finish_slot "$1" "$2" "$slot"
    done
    settle "$1" "$2" "$open"
}
