# ask_for_slots NODE DATABASE SLOTS COMMAND [ARGUMENTS]: sends a command for each slot, and stops at an error.
ask_for_slots() {
    ask_all "$1" "$2" "$(for_slots "$3" "$4" "${5-}")"
    case $reply in
        '(error)'* | *'
(error)'*) stop "$called refused $4: $(first_error)" ;;
    esac
}

# slots_in LINES: the slots at the start of the lines.
slots_in() {
    say "$1" | awk 'NF && !seen[$1]++ { printf "%s,", $1 }'
}

# count_keys NODE DATABASE SLOTS: sets $counted to lines of SLOT COUNT, for the slots that have keys.
count_keys() {
    ask_for_slots "$1" "$2" "$3" 'CLUSTER COUNTKEYSINSLOT'
    counted=$({ each_slot "$3"; say "$reply"; } | awk 'NF == 1 { slot[++n] = $1; next } { i++ } $2 > 0 { print slot[i], $2 }')
}

# list_keys NODE DATABASE SLOTS COUNT: sets $listing to lines of SLOT "KEY", with at most that many keys of each slot.
list_keys() {
    listing=''
    [ -n "$3" ] || return 0
    ask_for_slots "$1" "$2" "$3" 'CLUSTER GETKEYSINSLOT' "$4"
    listing=$({ each_slot "$3" | tr '\n' ' '; say; say "$reply"; } | awk "$listed_keys_awk")
}

# From this many keys on, a script measures them: the command line client waits for each reply before it sends more.
many_keys=200

# size_keys NODE DATABASE [ASKING]: sets $sized to the keys of $listing as SLOT BYTES "KEY". A key that cannot be
# measured counts as an $average one. Each EVAL gets 500 keys, which fit into the arguments of a program.
size_keys() {
    sized=''
    [ -n "$listing" ] || return 0
    if { ! passes_input "$1" || [ "$(say "$listing" | grep -c '')" -ge "$many_keys" ]; } && can "$1" EVAL; then
        ask_all "$1" "$2" "$(say "$listing" | start="${3:+$3$newline}EVAL $(one_word "$sizes_lua") 0" \
            awk '{ printf "%s %s", (NR % 500 == 1) ? (NR > 1 ? "\n" : "") ENVIRON["start"] : "", $2 }')"
        reply=$(say "$reply" | sed -n 's/^ *[0-9]*) //p')
    else
        ask_all "$1" "$2" "$(say "$listing" | awk -v asking="${3-}" '{ if (asking) print asking; print "MEMORY USAGE", $2 }')"
        [ -z "${3-}" ] || reply=$(say "$reply" | sed -n 'n; p')
    fi
    sized=$(printf '%s\n' "$reply" "$listing" | awk -v average="$average" "$sized_keys_awk")
}

# one_word LUA: a script without double quotes and backslashes, as a word for ask_all.
one_word() {
    printf '"%s"' "$(printf %s "$1" | tr '\n' ' ' | sed 's/ /\\x20/g')"
}

# hides_keys NODE: whether the node leaves the keys of slots that it neither owns nor imports out of all counts but INFO.
hides_keys() {
    inspect "$1"
    [ "$server" = Redis ] && is_at_least 8 0
}

# filled_slots NODE SLOTS: sets $filled to those of the slots in which the node has keys. $hidden is the number of keys
# whose slots it cannot find: those that a replica hides, and in the dry run of a plan those of a primary.
filled_slots() {
    filled='' hidden=0
    [ -n "$2" ] || return 0
    keyspace "$1"
    [ "$keys" != 0 ] || return 0
    filled_databases=$(databases)
    if can "$1" EVAL; then
        for database in $filled_databases; do
            list_filled "$1" "$database" visible
        done
    elif hides_keys "$1"; then
        count_hidden "$1"
    else
        for database in $filled_databases; do
            count_keys "$1" "$database" "$2"
            filled=$filled,$(slots_in "$counted")
        done
    fi
    if [ "$hidden" != 0 ] && look "$1" && flagged master "$me"; then
        find_hidden "$1"
    fi
    filled=$(slots_of "$2" in "$filled")
}

find_hidden() {
    if ! rehearse "$1" EVAL 'CLUSTER SETSLOT' 'CLUSTER MYID'; then
        obstacle "${1#*@} hides $hidden stranded keys, and only a Lua script finds their slots. To find them by hand, send" \
            "CLUSTER SETSLOT with IMPORTING for a slot that it does not own, and then CLUSTER COUNTKEYSINSLOT"
    elif [ "$allowed:$can_skip" = no:no ]; then
        not_checked "the slots of $hidden hidden keys at ${1#*@}. The script finds them before its first move"
    else
        [ "$allowed" = yes ] || permit "find the slots of $hidden hidden keys at ${1#*@}, with marks that it removes at once"
        list_filled "$1" 0 all
    fi
}

# list_filled NODE DATABASE visible|all: adds to $filled, and sets $hidden.
list_filled() {
    ask "$1" -n "$2" EVAL "$filled_slots_lua" 0 "$3" "$2"
    case $reply in
        '' | *[!0-9,]*) stop "$called cannot count its keys: $reply" ;;
    esac
    hidden=${reply%%,*} filled=$filled,${reply#*,}
}

# count_visible NODE: as count_keys for all slots. From Redis 8.2 on, one command counts those of the node's shard.
count_visible() {
    ask "$1" CLUSTER SLOT-STATS SLOTSRANGE 0 16383
    if is_refused; then
        count_keys "$1" 0 0-16383
        return
    fi
    shard_counts=$(say "$reply" | awk '$0 == "key-count" { getline; if ($0 > 0) print slot, $0 } { slot = $0 }') counted=''
    look "$1"
    imported=$(slots_of "$(marked "$me")" outside "$(owned "$me")")
    [ -z "$imported" ] || count_keys "$1" 0 "$imported"
    counted=$(printf '%s\n' "$shard_counts" "$counted")
}

# count_hidden NODE: as list_filled, without Lua. Clients can write during the count, so it is trusted only if it repeats.
count_hidden() {
    for _ in 1 2 3; do
        keyspace "$1"
        before=$keys
        count_visible "$1"
        keyspace "$1"
        filled=$(slots_in "$counted")
        hidden=$(((before < keys ? before : keys) - $(say "$counted" | awk '{ n += $2 } END { printf "%.0f", n }')))
        [ "$hidden" -gt 0 ] && continue
        hidden=0
        [ "$before" = "$keys" ] || not_checked "hidden keys at ${1#*@}: clients write, and an exact count needs EVAL"
        return
    done
}

# stranded_slots NODE: sets $filled to the slots in which a primary has keys although it does not own them.
stranded_slots() {
    look "$1"
    filled_slots "$1" "$(slots_of 0-16383 outside "$(owned "$me")")"
}
