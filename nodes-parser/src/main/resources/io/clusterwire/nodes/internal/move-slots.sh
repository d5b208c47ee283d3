owns() {
    look "$1"
    [ -z "$(slots_of "$2" outside "$(owned "$me")")" ]
}

# has_atomic_migration: after inspecting a node, whether it is Valkey 9.0, Redis 8.4 or later.
has_atomic_migration() {
    say "$version" | awk -F . -v server="$server" '{ exit $1 * 100 + $2 < (server == "Valkey" ? 900 : 804) }'
}

# judge_atomic_migration: sets $why to the reason for moving key by key; empty if atomic migration is known to be safe.
judge_atomic_migration() {
    why=
    inspect "$target"
    has_atomic_migration || why="${target#*@} runs $server $version, which has no atomic migration"
    target_server=$server evicted_before=$evicted
    inspect "$source"
    has_atomic_migration || why="${source#*@} runs $server $version, which has no atomic migration"
    if [ "${KEY_BY_KEY-}" = 1 ]; then
        why="KEY_BY_KEY=1"
    elif [ -n "$why" ]; then
        return
    elif [ "$server" != "$target_server" ]; then
        why="$server and $target_server have different kinds of atomic migration"
    elif [ "$tight" = yes ]; then
        why="${target#*@} has little free memory, which is checked before each batch"
    elif ask "$source" SELECT 1 && [ "$reply" = OK ]; then
        why="${source#*@} has several databases, and atomic migration can put writes into the wrong one (Valkey 9.1.0)"
    fi
}

move_each_slot() {
    for slot in $(each_slot "$1"); do
        move_slot "$source" "$target" "$slot"
    done
    place="slots $planned"
}

# move_rest SLOTS: moves slots that the source owns, in the way that the preflight allows.
move_rest() {
    prepare_move "$source" "$target" "$1"
    judge_atomic_migration
    # Atomic migration deletes keys that the target already has (Redis 8.8), or crashes the target (Valkey 9.1.0).
    filled_slots "$target" "$1"
    occupied=$filled vacant=$(slots_of "$1" outside "$filled")
    if [ -n "$occupied" ]; then
        say "  key by key for slots $occupied: ${target#*@} has stranded keys there, which become readable again"
        move_each_slot "$occupied"
        [ -z "$vacant" ] || await_known "$target" "$occupied"
    fi
    if [ -n "$vacant" ] && { [ -n "$why" ] || ! move_atomically "$vacant"; }; then
        say "  key by key: ${why:-the server has no command for atomic migration}"
        move_each_slot "$vacant"
    fi
    inspect "$target"
    [ "$evicted" -le "$evicted_before" ] || no_room "$target" "${target#*@} has evicted $((evicted - evicted_before)) keys for lack of memory during this move"
}

# move_atomically SLOTS: moves whole slots; fails if the server lacks the command or the password for it.
move_atomically() {
    moving=$1
    set --
    for range in $(say "$moving" | tr , ' '); do
        set -- "$@" "${range%-*}" "${range#*-}"
    done
    offer "$source" CLUSTER MIGRATESLOTS SLOTSRANGE "$@" NODE "${target%%@*}"
    case $reply in
        *nknown\ subcommand*) offer "$target" CLUSTER MIGRATION IMPORT "$@" ;;
    esac
    case $reply in
        *nknown\ subcommand*) return 1 ;;
        *\ * | '') stop "$reply" ;;
    esac
    await "the migration ends" is_idle "$source" "$target"
    within 5 owns "$target" "$moving" && return
    reason=$(say "$migrations" | awk '/^(message|last_error)$/ { getline; if (NF) { print; exit } }')
    case $migrations in
        *last_error*) reason="$reason (${target#*@} retries until CLUSTER MIGRATION CANCEL ALL)" ;;
        *) # Valkey has rolled the migration back. MIGRATE uses the password of this script instead of masterauth.
            case $reason in
                *AUTH*) why="atomic migration failed, check masterauth at ${source#*@}: $reason"; return 1 ;;
            esac
            ;;
    esac
    stop "the migration failed: ${reason%.}. KEY_BY_KEY=1 moves the slots with MIGRATE instead"
}

# move SOURCE-HOST PORT ID TARGET-HOST PORT ID FIRST LAST...: moves those slots of the ranges that have not arrived yet.
move() {
    source=$3@$1:$2 target=$6@$4:$5
    shift 6
    planned=$(printf '%s-%s,' "$@")
    planned=${planned%,}
    place="slots $planned"
    say "${source#*@} -> ${target#*@}: $place"
    look "$source"
    look "$target"
    flagged master "$me" || stop "${target#*@} is a replica now. Collect and plan again"
    await "an earlier migration ends" is_idle "$source" "$target"
    finish_move "$source" "$target" "$planned"
    place="slots $planned"
    look "$target"
    rest=$(slots_of "$planned" outside "$(owned "$me")")
    if [ -n "$rest" ]; then
        owns "$source" "$rest" || stop "${source#*@} does not own all of $rest. Collect and plan again"
        no_third_party "$rest" "$target" "$source"
        move_rest "$rest"
    fi
    settle "$source" "$target" "$planned"
    say "  done"
}

[ $# = 0 ] || stop "found the argument $1 (expected: none; this script moves the slots at once)"
